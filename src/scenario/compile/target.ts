import type { Figure } from '../../protocols/index.ts';
import {
  matchesNodeName,
  TARGET_KEYWORDS,
  type ClusterLayout,
  type TargetSelector,
} from '../../sim/index.ts';
import { suggest, type Path } from '../../util/index.ts';
import type { RunSubject } from '../model/subject.ts';
import type { Problems } from '../spec/problems.ts';
import type { TargetEntry } from '../spec/schema.ts';
import { checkClusterTarget, parseClusterTarget } from './cluster-targets.ts';
import type { ProtocolRoles } from './protocol-roles.ts';
import { findRegion, type Regions } from './regions.ts';

/** The names that a scenario may refer to, and the limits of its run. */
export interface Names {
  readonly servers: readonly string[];
  readonly clients: readonly string[];
  /** The nodes that have finished before the first fault, such as jobs. They are not in `servers`. */
  readonly setupNodes: readonly string[];
  /** The nodes that run the user's own Node.js services. */
  readonly serviceNodes: readonly string[];
  readonly httpMocks: readonly string[];
  readonly admin?: RunSubject['admin'];
  readonly contract?: RunSubject['contract'];
  readonly clusters: readonly ClusterLayout[];
  /** The nodes that a partition splits: the servers, and clients that are ordinary nodes. */
  readonly linked: readonly string[];
  readonly roles: ProtocolRoles;
  readonly regions: Regions;
  readonly faultIds: readonly string[];
  /** The faults without `for` or `until`. They end at the heal, too late to trigger anything. */
  readonly lastingFaultIds: readonly string[];
  readonly stepIds: readonly string[];
  readonly marks: readonly string[];
  readonly messageTypes: readonly string[];
  /** The metrics of the protocol. */
  readonly figures: readonly string[];
  readonly metricUnits: ReadonlyMap<string, Figure['unit']>;
  readonly maxEvents: number;
  /** The end of the fault phase. */
  readonly endUs: number;
}

/** Compiles the fault target under `key`, and reports one that can never match a node. */
export function compileTarget(
  entry: TargetEntry,
  names: Names,
  problems: Problems,
  path: Path,
  key: string | number,
): TargetSelector {
  const { servers, clients } = names;
  const all = [...servers, ...clients];
  const targetPath = [...path, key];
  const job = [entry].flat().find((name) => names.setupNodes.includes(name));
  if (job !== undefined) {
    problems.add(
      targetPath,
      `${job} runs only during set-up, which ends before the first fault`,
      'choose a service that keeps running',
    );
    return { kind: 'nodes', names: [] };
  }
  if (Array.isArray(entry)) {
    for (const [index, name] of entry.entries())
      if (!all.includes(name) && findRoleNodes(name, names) === undefined)
        problems.add(
          [...targetPath, index],
          `unknown node "${name}"`,
          isResolvedLater(name, names)
            ? `a list takes only node names: use a separate fault for ${name}`
            : suggest(name, all),
        );
    return { kind: 'nodes', names: entry.flatMap((name) => findRoleNodes(name, names) ?? name) };
  }
  const fixed = findRoleNodes(entry, names);
  if (fixed !== undefined)
    return { kind: 'nodes', names: fixed, ...(!names.regions.has(entry) && { role: entry }) };
  const [, member] = /^region of (.+)$/.exec(entry) ?? [];
  if (member !== undefined)
    return toRegionTarget(compileTarget(member, names, problems, path, key), names, (...texts) => {
      problems.add(targetPath, ...texts);
    });
  if (names.roles.moving.includes(entry) && !all.includes(entry))
    return { kind: 'role', role: entry };
  const byRole = parseClusterTarget(entry);
  if (byRole !== null) {
    checkClusterTarget(byRole, names.clusters, problems, targetPath);
    return byRole;
  }
  const random = /^random (\d+)( clients?)?$/.exec(entry);
  if (random !== null) {
    const count = Number(random[1]);
    const [kind, pool, noun, suffix] =
      random[2] === undefined
        ? (['random', servers, 'servers', ''] as const)
        : (['random-clients', clients, 'clients', ' clients'] as const);
    if (count < 1 || count > pool.length)
      problems.add(
        targetPath,
        `"${entry}" is out of range: the scenario has ${pool.length} ${noun}`,
        pool.length === 0
          ? adviseAdding(noun)
          : `write random 1${suffix} to random ${pool.length}${suffix}`,
      );
    return { kind, count };
  }
  switch (entry) {
    case 'leader':
    case 'follower':
    case 'candidate':
      return { kind: 'role', role: entry };
    case 'minority':
      if (servers.length < 3)
        problems.add(
          targetPath,
          `a minority needs at least 3 servers, and there are ${servers.length}`,
          `list the servers by name, or ${adviseAdding('servers')}`,
        );
      return { kind: 'minority' };
    case 'followers':
      if (servers.length < 2)
        problems.add(targetPath, 'a single server has no followers', adviseAdding('servers'));
      return { kind: 'followers' };
    case 'clients':
      if (clients.length === 0)
        problems.add(targetPath, 'there are no clients', adviseAdding('clients'));
      return { kind: 'clients' };
    case 'servers':
    case 'majority':
      return { kind: entry };
    case 'all':
      return { kind: 'nodes', names: all, role: 'all' };
  }
  const replicas = servers.filter((name) => matchesNodeName(name, entry));
  if (names.serviceNodes.length > 0 && !all.includes(entry) && replicas.length > 0)
    return { kind: 'nodes', names: replicas };
  if (!all.includes(entry))
    problems.add(
      targetPath,
      `"${entry}" is neither a node nor a target keyword`,
      suggestTarget(entry, names, [
        ...TARGET_KEYWORDS,
        'random 1',
        ...names.clusters.map(({ name }) => `primary of ${name}`),
      ]),
    );
  return { kind: 'nodes', names: [entry] };
}

function toRegionTarget(
  member: TargetSelector,
  names: Names,
  report: (message: string, fix: string) => void,
): TargetSelector {
  const { regions } = names;
  const listNodes = (region = ''): readonly string[] => findRoleNodes(region, names) ?? [];
  if (regions.size === 0)
    report('the scenario has no regions', 'place the servers under network.regions');
  else if (member.kind === 'role') {
    const lists = [...regions.keys()].map(listNodes).filter((nodes) => nodes.length > 0);
    return { kind: 'region', role: member.role, regions: lists };
  } else if (member.kind === 'nodes' && member.names.length === 1)
    return { kind: 'nodes', names: listNodes(findRegion(regions, member.names[0]!)) };
  else report('`region of` needs one node', 'write a role or a name, as in region of leader');
  return member;
}

export function suggestTarget(word: string, names: Names, keywords: readonly string[]): string {
  const { servers, clients, roles, regions } = names;
  const groups = [...Object.keys(roles.fixed), ...roles.moving, ...regions.keys()];
  const known = [...groups, ...servers, ...clients, ...keywords];
  const fix = suggest(word, [...new Set(known)]);
  if (word === 'holder') return `only lock protocols have a holder; ${fix}`;
  return word === 'coordinator' ? `only transaction protocols have a coordinator; ${fix}` : fix;
}

/** Returns the nodes of a region, or of a role that lasts the whole run. Undefined for other words. */
export function findRoleNodes(
  word: string,
  { servers, clients, roles, regions, setupNodes }: Names,
): readonly string[] | undefined {
  if (regions.has(word)) return regions.get(word)!.filter((name) => !setupNodes.includes(name));
  const isRole = Object.hasOwn(roles.fixed, word);
  return isRole && !servers.includes(word) && !clients.includes(word)
    ? roles.fixed[word]
    : undefined;
}

/** Replaces a role that one server has for the whole run with that server's name. */
export function toNodeName(word: string, names: Names): string {
  const nodes = findRoleNodes(word, names);
  return nodes?.length === 1 ? nodes[0]! : word;
}

/** Returns whether a word selects nodes only when a fault starts. */
export function isResolvedLater(word: string, { roles }: Names): boolean {
  return TARGET_KEYWORDS.includes(word) || roles.moving.includes(word);
}

/** Every entry point has its own way to add nodes, and only a protocol's scenario has a key. */
export function adviseAdding(nodes: 'servers' | 'clients'): string {
  return `add ${nodes} (topology.${nodes} in a protocol's scenario)`;
}
