// The requirements for an adapter's replicas after the faults.

import type { Consistency } from '../../checker/index.ts';
import type { CoreRule } from '../../protocols/index.ts';
import { CONVERGENCE } from '../../scenario/model/consistency-levels.ts';
import { LINEARIZABLE } from '../../scenario/model/property-names.ts';
import type { AdapterSettings } from './options.ts';

export const UNTESTED_QUORUM =
  "Progress while a server stays down is not checked. If your code replicates its data to a majority, set `adapter.quorum` to 'majority'.";

/**
 * Requires a majority of the adapter's `servers`, and every other service.
 * @param services The names of the services' nodes, which come first in the topology.
 * @throws TypeError if the services are too few to have a minority.
 */
export function createMajorityRule(
  { programNodes, serviceNodes }: AdapterSettings,
  services: readonly string[],
  hasOwnServers: boolean,
): CoreRule {
  const members = hasOwnServers ? [] : programNodes.length > 0 ? programNodes : serviceNodes;
  if (!hasOwnServers && members.length < 3)
    throw new TypeError(
      `adapter.quorum: a majority of ${members.join(', ')} needs all of them. Use three servers, or remove the option.`,
    );
  const isMember = (id: number): boolean =>
    id >= services.length || members.includes(services[id]!);
  return {
    suffices: (_config, servers, core) =>
      servers.every((id) => isMember(id) || core.includes(id)) &&
      2 * core.filter(isMember).length > servers.filter(isMember).length,
    // Without pre-vote, a partly connected server may rightly depose every leader.
    disturbed: () => true,
    isSelectedAtHeal: true,
  };
}

/** Every level but linearizability also allows a store that never replicates. */
export function withConvergence(levels: readonly Consistency[]): readonly Consistency[] {
  return levels.includes(LINEARIZABLE) || levels.includes(CONVERGENCE)
    ? levels
    : [...levels, CONVERGENCE];
}
