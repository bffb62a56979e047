import { isIP } from 'node:net';

import type { HostEntries, PublishedPort } from '../../sim/index.ts';
import { describeValue, isMapping, suggest } from '../../util/index.ts';
import { listMembers, listReplicaHosts, withSentinels } from '../lifecycle/clusters.ts';

/** An invalid entry of the `hosts` option. */
interface HostProblem {
  readonly key: string;
  readonly message: string;
  readonly fix: string;
}

const MAX_PORT = 65_535;
const HOST_AND_PORT = /^([\w.-]+)(?::(\d+))?$/;
const LOCAL_NAMES: readonly string[] = ['localhost', '127.0.0.1'];

/** Compiles the `hosts` option. The result also maps each service's name to its replicas. */
export function compileServiceHosts(
  hosts: unknown,
  services: Readonly<Record<string, object>>,
  report: (problem: HostProblem) => void = throwProblem,
): HostEntries {
  if (!isMapping(hosts))
    throw new TypeError(
      `hosts: expected an object such as { 'localhost:5432': 'db' }, got ${describeValue(hosts)}`,
    );
  const members = new Map([
    ...Object.entries(withSentinels(services)).map(
      ([name, source]) => [name, listMembers(name, source)] as const,
    ),
    ...listReplicaHosts(services),
  ]);
  const nodes = [...members.values()].flat().map((node) => [node, [node]] as const);
  const targets = new Map<string, readonly string[]>([...members, ...nodes]);
  const names = new Map<string, readonly string[]>(
    [...members].map(([name, all]) => [name.toLowerCase(), all]),
  );
  const taken = new Set([...targets.keys()].map((name) => name.toLowerCase()));
  const loopbackNames = new Set<string>();
  const published = new Map<number, PublishedPort>();

  const add = (key: string, value: unknown): readonly [message: string, fix: string] | null => {
    const [from, to] = [parseAddress(key.toLowerCase()), parseAddress(value)];
    if (from === null)
      return [
        `expected a host name, or localhost and a port from 1 to ${MAX_PORT}`,
        'write a key such as api.example.com or localhost:5432, without a scheme or a path',
      ];
    if (to === null)
      return [
        `expected the name of a service, got ${describeValue(value)}`,
        'write a value such as db or db:5432',
      ];
    const isLocal = LOCAL_NAMES.includes(from.host);
    const isLoopbackName = !isLocal && LOCAL_NAMES.includes(to.host);
    if (!isLoopbackName && !targets.has(to.host))
      return [`no service is named "${to.host}"`, suggest(to.host, [...members.keys()])];
    if (isLocal) {
      if (from.port === undefined)
        return [`${from.host} needs a port`, `write a key such as ${from.host}:5432`];
      if (published.has(from.port))
        return [`port ${from.port} is published twice`, 'remove one of the two entries'];
      published.set(from.port, { service: to.host, port: to.port ?? from.port });
      return null;
    }
    if (isIP(from.host) !== 0)
      return ['an IP address cannot lead to a service', 'connect to a host name instead'];
    if (from.port !== undefined || to.port !== undefined)
      return [
        'only ports on localhost can be forwarded',
        `write '${from.host}': '${to.host}', and make the service listen on the port that its callers use`,
      ];
    if (taken.has(from.host)) return [`the name "${from.host}" is already in use`, 'remove it'];
    taken.add(from.host);
    if (isLoopbackName) loopbackNames.add(from.host);
    else names.set(from.host, targets.get(to.host)!);
    return null;
  };

  for (const [key, value] of Object.entries(hosts)) {
    const problem = add(key, value);
    if (problem !== null) report({ key, message: problem[0], fix: problem[1] });
  }
  return { names, loopbackNames, published };
}

function parseAddress(text: unknown): { host: string; port: number | undefined } | null {
  const [, host, digits] = (typeof text === 'string' ? HOST_AND_PORT.exec(text) : null) ?? [];
  const port = digits === undefined ? undefined : Number(digits);
  if (host === undefined || port === 0 || (port ?? 0) > MAX_PORT) return null;
  return { host, port };
}

function throwProblem({ key, message, fix }: HostProblem): never {
  throw new TypeError(`hosts['${key}']: ${message}: ${fix}`);
}
