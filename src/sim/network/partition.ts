import type { NodeId } from '../engine/env.ts';

type Cut = readonly [from: NodeId, to: NodeId];

/** The directed links that a partition cuts. */
export type Cuts = readonly Cut[];

/** The start or end of a cut on one directed link. Several faults may cut the same link. */
export interface CutChange {
  readonly timeUs: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly isCut: boolean;
}

/** Cuts all links between different groups. Nodes that are in no group stay connected to all. */
export function splitGroups(groups: readonly (readonly NodeId[])[]): Cuts {
  const cuts: Cut[] = [];
  for (let index = 0; index < groups.length; index += 1)
    for (let other = 0; other < groups.length; other += 1)
      if (index !== other) addProduct(cuts, groups[index]!, groups[other]!);
  return cuts;
}

/** Cuts the links from `from` to `to`, but not the reverse direction. */
export function oneWay(from: readonly NodeId[], to: readonly NodeId[]): Cuts {
  return addProduct([], from, to);
}

/** Splits the nodes into two halves that are connected only through the middle node. */
export function bridge(nodes: readonly NodeId[]): Cuts {
  const middle = Math.floor(nodes.length / 2);
  return splitGroups([nodes.slice(0, middle), nodes.slice(middle + 1)]);
}

/**
 * Connects each node only to its neighbors on a ring, so that each sees a different majority
 * (Jepsen's majorities-ring).
 */
export function majorityRing(nodes: readonly NodeId[]): Cuts {
  const count = nodes.length;
  // A majority is the node plus floor(count / 2) others. Take half of those on each side, rounded
  // up.
  const limit = Math.ceil(Math.floor(count / 2) / 2);
  const cuts: Cut[] = [];
  for (let index = 0; index < count; index += 1)
    for (let other = 0; other < count; other += 1) {
      const gap = Math.abs(index - other);
      if (Math.min(gap, count - gap) > limit) cuts.push([nodes[index]!, nodes[other]!]);
    }
  return cuts;
}

/** Cuts all links between `nodes` except the listed undirected ones. */
export function onlyLinks(
  nodes: readonly NodeId[],
  connected: readonly (readonly [NodeId, NodeId])[],
): Cuts {
  const works = (from: NodeId, to: NodeId): boolean =>
    connected.some(([a, b]) => (a === from && b === to) || (a === to && b === from));
  return oneWay(nodes, nodes).filter(([from, to]) => from !== to && !works(from, to));
}

/** Uses plain loops, because `flatMap` is slow and every run computes several partitions. */
function addProduct(cuts: Cut[], from: readonly NodeId[], to: readonly NodeId[]): Cut[] {
  for (let sender = 0; sender < from.length; sender += 1)
    for (let receiver = 0; receiver < to.length; receiver += 1)
      cuts.push([from[sender]!, to[receiver]!]);
  return cuts;
}
