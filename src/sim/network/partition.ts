import type { NodeId } from '../engine/env.ts';

type Cut = readonly [from: NodeId, to: NodeId];

/** The directed links a partition cuts. */
export type Cuts = readonly Cut[];

/** A fault begins or ceases to cut one direction between two nodes; several may cut the same. */
export interface CutChange {
  readonly timeUs: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly isCut: boolean;
}

/** Nobody in one group hears anybody in another; nodes in no group hear everyone. */
export function splitGroups(groups: readonly (readonly NodeId[])[]): Cuts {
  const cuts: Cut[] = [];
  for (let index = 0; index < groups.length; index += 1)
    for (let other = 0; other < groups.length; other += 1)
      if (index !== other) addProduct(cuts, groups[index]!, groups[other]!);
  return cuts;
}

/** Messages from `from` to `to` are lost, those the other way arrive. */
export function oneWay(from: readonly NodeId[], to: readonly NodeId[]): Cuts {
  return addProduct([], from, to);
}

/** Two halves that hear each other only through the bridge, the middle node of `nodes`. */
export function bridge(nodes: readonly NodeId[]): Cuts {
  const middle = Math.floor(nodes.length / 2);
  return splitGroups([nodes.slice(0, middle), nodes.slice(middle + 1)]);
}

/** Every node hears a majority, no two nodes the same one: neighbours on a ring (Jepsen's majorities-ring). */
export function majorityRing(nodes: readonly NodeId[]): Cuts {
  const count = nodes.length;
  // A majority is floor(count / 2) others and oneself; half of them on each side, rounded up.
  const limit = Math.ceil(Math.floor(count / 2) / 2);
  const cuts: Cut[] = [];
  for (let index = 0; index < count; index += 1)
    for (let other = 0; other < count; other += 1) {
      const gap = Math.abs(index - other);
      if (Math.min(gap, count - gap) > limit) cuts.push([nodes[index]!, nodes[other]!]);
    }
  return cuts;
}

/** Only the given undirected links work; all others between `nodes` are cut. */
export function onlyLinks(
  nodes: readonly NodeId[],
  kept: readonly (readonly [NodeId, NodeId])[],
): Cuts {
  const works = (from: NodeId, to: NodeId): boolean =>
    kept.some(([a, b]) => (a === from && b === to) || (a === to && b === from));
  return oneWay(nodes, nodes).filter(([from, to]) => from !== to && !works(from, to));
}

/** Loops: `flatMap` is slow, and every run has several partitions. */
function addProduct(cuts: Cut[], from: readonly NodeId[], to: readonly NodeId[]): Cut[] {
  for (let sender = 0; sender < from.length; sender += 1)
    for (let receiver = 0; receiver < to.length; receiver += 1)
      cuts.push([from[sender]!, to[receiver]!]);
  return cuts;
}
