import type { Service } from '../project/index.ts';
import type { HostEntries } from '../../sim/index.ts';
import { listMembers } from '../lifecycle/clusters.ts';
import type { Responder } from '../activity/success-rules.ts';
import { findUpstream } from '../lifecycle/server-states.ts';
import type { ServiceOptions } from '../spec/service-options.ts';

/** Maps each replica and each gateway to the service whose `succeeded` applies to it. */
export function listResponders(
  services: NonNullable<ServiceOptions['services']>,
  hosts: HostEntries,
): Map<string, Responder> {
  const responders = new Map<string, Responder>();
  const upstreams = new Map<string, string>();
  const members = new Map(hosts.names);
  for (const [service, entry] of Object.entries(services)) {
    const source = (Array.isArray(entry) ? entry[0] : entry) as object;
    const host = findUpstream(source);
    for (const node of listMembers(service, entry))
      if (host !== undefined) upstreams.set(node, members.get(host)?.[0] ?? host);
      else if (typeof source !== 'function')
        responders.set(node, { service, succeeded: (source as Service).succeeded });
  }
  // The iteration reaches the entries that it adds, and so a gateway in front of another.
  for (const [node, responder] of responders)
    for (const [gateway, upstream] of upstreams)
      if (upstream.toLowerCase() === node.toLowerCase()) responders.set(gateway, responder);
  return responders;
}
