// The nodes of a small run, in the groups that its faults select.

import {
  listProtocolRoles,
  omitSetupNodes,
  type Scenario,
  listLinkedNodes,
} from '../../scenario/index.ts';
import type { NodeId, TargetSelector } from '../../sim/index.ts';

export type Nodes = readonly NodeId[];

export interface SmallTopology {
  /** By node id. */
  readonly names: readonly string[];
  readonly servers: Nodes;
  readonly clients: Nodes;
  /** The nodes that a partition divides, without the resource of a lock, which talks only to clients. */
  readonly peers: Nodes;
  readonly quorum: Nodes;
  /** The servers that may lose their disks. Missing if the protocol does not say. */
  readonly expendable: Nodes | undefined;
  /** Whether it is small enough to try each partition, minority and majority. */
  readonly isGroupable: boolean;
}

/** Seven servers already have 35 majorities and 465 partitions. */
const MAX_GROUPED_PEERS = 5;

export function readTopology(scenario: Scenario): SmallTopology {
  const { subject, config, clients } = scenario;
  const names = [...scenario.servers, ...clients];
  const toIds = (some: readonly string[]): Nodes =>
    omitSetupNodes(subject, some).map((name) => names.indexOf(name));
  const { fixed, quorum } = listProtocolRoles(subject, config, scenario.servers);
  const linked = toIds(listLinkedNodes(subject, scenario.servers, clients));
  const peers = without(linked, toIds(fixed['resource'] ?? []));
  const expendable = subject.campaign?.expendableDisks?.(config as never, scenario.servers);
  return {
    names,
    servers: toIds(scenario.servers),
    clients: toIds(clients),
    peers,
    quorum: toIds(quorum),
    expendable: expendable && toIds(expendable),
    isGroupable: peers.length <= MAX_GROUPED_PEERS,
  };
}

export function toTarget(nodes: Nodes, names: readonly string[]): TargetSelector {
  return { kind: 'nodes', names: nodes.map((node) => names[node]!) };
}

export function without(nodes: Nodes, others: Nodes): Nodes {
  return nodes.filter((node) => !others.includes(node));
}

export function listSubsets(nodes: Nodes, size: number): Nodes[] {
  if (size === 0) return [[]];
  return nodes.flatMap((first, index) =>
    listSubsets(nodes.slice(index + 1), size - 1).map((rest) => [first, ...rest]),
  );
}
