import type { NodeId } from '../engine/env.ts';
import type { RandomStream } from '../engine/random.ts';
import { getQuorumShare, listNodesToSplit, resolveTarget, type FaultWorld } from './fault-world.ts';

/** The words that select one node of a partition's group when the fault starts. */
export const GROUP_ROLES: readonly string[] = [
  'leader',
  'follower',
  'candidate',
  'primary',
  'holder',
  'coordinator',
];

/** The words that select several nodes, in the order in which they take the remaining ones. */
export const GROUP_SETS: readonly string[] = [
  'minority',
  'majority',
  'followers',
  'servers',
  'clients',
  'rest',
];

/**
 * Returns the nodes of each group. Node names are assigned first, then roles, then sets, so that no
 * node is in two groups. Returns no group if a role has no node, because the partition would not be
 * the one that the scenario describes. `onObstacle` then gets the reason.
 */
export function resolveGroups(
  world: FaultWorld,
  groups: readonly (readonly string[])[],
  stream: RandomStream,
  onObstacle: (reason: string) => void,
): NodeId[][] {
  const ids = new Map(world.simulation.hosts.map(({ name, id }) => [name, id]));
  const members = groups.map((group) => group.flatMap((word) => ids.get(word) ?? []));
  const omitTaken = (nodes: readonly NodeId[]): NodeId[] =>
    nodes.filter((node) => !members.some((group) => group.includes(node)));
  for (const keyword of [...GROUP_ROLES, ...GROUP_SETS].filter((word) => !ids.has(word)))
    for (const [index, group] of groups.entries())
      for (let left = group.filter((word) => word === keyword).length; left > 0; left -= 1) {
        const own = members[index]!;
        if (GROUP_ROLES.includes(keyword)) {
          const candidates = listWithRole(world, keyword, stream);
          const [node] = omitTaken(candidates);
          if (node === undefined) {
            onObstacle(describeObstacle(world, keyword, candidates));
            return [];
          }
          own.push(node);
        } else if (keyword === 'minority' || keyword === 'majority') {
          const { quorum, count } = getQuorumShare(world, keyword);
          const missing = Math.max(0, count - own.filter((node) => quorum.includes(node)).length);
          own.push(...stream.shuffle(omitTaken(quorum)).slice(0, missing));
        } else own.push(...omitTaken(listSet(world, keyword, members.flat(), stream)));
      }
  const hasKeyword = (index: number): boolean => groups[index]!.some((word) => !ids.has(word));
  return members.map((group, index) => (hasKeyword(index) ? group.sort((a, b) => a - b) : group));
}

function describeObstacle(world: FaultWorld, role: string, [taken]: readonly NodeId[]): string {
  return taken === undefined
    ? `there was no ${role} when it was due`
    : `the ${role} was ${world.simulation.nameOf(taken)}, which already had a place in the groups. Use roles only, as in [[leader, minority], rest]`;
}

function listWithRole(world: FaultWorld, role: string, stream: RandomStream): readonly NodeId[] {
  return role === 'follower'
    ? world.servers.filter((node) => world.roleOf(node) === role)
    : resolveTarget(world, { kind: 'role', role }, stream);
}

function listSet(
  world: FaultWorld,
  keyword: string,
  taken: readonly NodeId[],
  stream: RandomStream,
): readonly NodeId[] {
  if (keyword !== 'rest')
    return resolveTarget(world, { kind: keyword as 'followers' | 'servers' | 'clients' }, stream);
  return listNodesToSplit(world, taken);
}
