import type { NodeId } from '../engine/env.ts';
import type { CutChange } from './partition.ts';

/** A period in which the servers are partitioned into groups that cannot reach each other. */
export interface PartitionPeriod {
  readonly startUs: number;
  readonly endUs: number;
  /** The side of each node, by node id. */
  readonly sides: readonly Side[];
}

/** `smaller` is any side except the largest. `both` is a client that can reach servers on both. */
type Side = 'larger' | 'smaller' | 'both';

/**
 * Finds the periods in which the servers were partitioned, and the side of each node. The sides are
 * the connected components over links that work in both directions. The larger side has the most
 * servers, and on a tie the first server. A client is on the side of the servers that it can reach,
 * or on a smaller side if it reaches none.
 */
export function findPartitionPeriods(
  changes: readonly CutChange[],
  servers: readonly NodeId[],
  nodes: number,
  endUs: number,
): PartitionPeriod[] {
  const spans: PartitionPeriod[] = [];
  const cuts = new Int32Array(nodes * nodes);
  for (const [at, { timeUs, from, to, isCut }] of changes.entries()) {
    cuts[from * nodes + to]! += isCut ? 1 : -1;
    const untilUs = Math.min(changes[at + 1]?.timeUs ?? endUs, endUs);
    if (untilUs <= timeUs) continue;
    const works = (a: NodeId, b: NodeId): boolean =>
      cuts[a * nodes + b] === 0 && cuts[b * nodes + a] === 0;
    const larger = findLargerSide(servers, works);
    if (larger.size === servers.length) continue;
    const sides = Array.from({ length: nodes }, (_, node): Side => {
      if (servers.includes(node)) return larger.has(node) ? 'larger' : 'smaller';
      const reached = servers.filter((server) => works(node, server));
      if (!reached.some((server) => larger.has(server))) return 'smaller';
      return reached.every((server) => larger.has(server)) ? 'larger' : 'both';
    });
    const last = spans.at(-1);
    const extendsLast =
      last?.endUs === timeUs && last.sides.every((side, node) => side === sides[node]);
    if (extendsLast) spans.pop();
    spans.push({ startUs: extendsLast ? last.startUs : timeUs, endUs: untilUs, sides });
  }
  return spans;
}

function findLargerSide(
  servers: readonly NodeId[],
  works: (a: NodeId, b: NodeId) => boolean,
): ReadonlySet<NodeId> {
  const unvisited = new Set(servers);
  let largest: ReadonlySet<NodeId> = new Set();
  for (const first of servers) {
    if (!unvisited.delete(first)) continue;
    const group = new Set([first]);
    // Iterating over a Set also visits the elements that are added during the iteration.
    for (const member of group)
      for (const other of unvisited)
        if (works(member, other)) {
          unvisited.delete(other);
          group.add(other);
        }
    if (group.size > largest.size) largest = group;
  }
  return largest;
}
