// The ways to cut the links of a topology, and the moments at which a cut can start and end.

import { majorityRing, type FaultAction, type NodeId } from '../../sim/index.ts';
import type { Side } from './fault-menu.ts';
import type { Step } from './steps.ts';
import { listSubsets, toTarget, without, type Nodes, type SmallTopology } from './topology.ts';

export interface Cut {
  readonly kind: 'isolation' | 'one-way cut' | 'partition';
  readonly side: Side;
  readonly action: FaultAction;
  /** The cut links: `to` is in `receivers[from]`. */
  readonly receivers: readonly (readonly NodeId[])[];
}

/** Lists each set of cut links once, under the first kind that has it. */
export function listCuts(topology: SmallTopology, isAllowed: (cut: Cut) => boolean): Cut[] {
  const { names, servers, clients, peers, isGroupable } = topology;
  const all = [...servers, ...clients];
  const toNames = (nodes: Nodes): string[] => nodes.map((node) => names[node]!);
  const toReceivers = (isCut: (from: NodeId, to: NodeId) => boolean): Cut['receivers'] =>
    names.map((_, from) => all.filter((to) => to !== from && isCut(from, to)));

  const split = (kind: Cut['kind'], side: Side, one: Nodes, other: Nodes): Cut => ({
    kind,
    side,
    action: { kind: 'partition', groups: [toNames(one), toNames(other)] },
    receivers: toReceivers(
      (from, to) =>
        (one.includes(from) && other.includes(to)) || (other.includes(from) && one.includes(to)),
    ),
  });
  const isolate = (side: Side, node: NodeId, among: Nodes): Cut => ({
    ...split('isolation', side, [node], without(among, [node])),
    action: { kind: 'isolate', target: toTarget([node], names) },
  });
  const cutOneWay = (side: Side, senders: Nodes, receivers: Nodes): Cut => ({
    kind: 'one-way cut',
    side,
    action: { kind: 'one-way', from: toTarget(senders, names), to: toTarget(receivers, names) },
    receivers: toReceivers((from, to) => senders.includes(from) && receivers.includes(to)),
  });
  const cutEachWay = (side: Side, node: NodeId, others: Nodes): Cut[] =>
    [others, ...others.map((other) => [other])].flatMap((some) => [
      cutOneWay(side, [node], some),
      cutOneWay(side, some, [node]),
    ]);
  const formRing = (order: Nodes): Cut => {
    const cut = majorityRing(order);
    const isCut = (from: NodeId, to: NodeId): boolean =>
      cut.some(([a, b]) => a === from && b === to);
    const kept = listSubsets(peers, 2).filter(([a, b]) => !isCut(a!, b!));
    return {
      kind: 'partition',
      side: 'servers',
      action: { kind: 'links', kept: kept.map(([a, b]) => [names[a!]!, names[b!]!]) },
      receivers: toReceivers(isCut),
    };
  };

  const grouped = isGroupable ? peers : [];
  const cuts = [
    ...servers.map((node) => isolate('servers', node, peers)),
    ...clients.map((node) => isolate('clients', node, all)),
    ...servers.map((node) => split('isolation', 'clients', [node], without(all, [node]))),
    ...peers.flatMap((node) => cutEachWay('servers', node, without(peers, [node]))),
    ...servers.flatMap((node) => cutEachWay('clients', node, clients)),
    ...clients.flatMap((node) => cutEachWay('clients', node, servers)),
    ...listSplits(grouped).map(([one, other]) => split('partition', 'servers', one, other)),
    ...listOrders(grouped).map(formRing),
  ].filter(isAllowed);
  const seen = new Set<string>();
  return cuts.filter(({ receivers }) => {
    const key = receivers.join('|');
    return receivers.some(({ length }) => length > 0) && !seen.has(key) && seen.add(key);
  });
}

/** Lists the two halves of the nodes, and those of the rest if one node is a bridge. */
function listSplits(nodes: Nodes): (readonly [Nodes, Nodes])[] {
  return [nodes, ...nodes.map((bridge) => without(nodes, [bridge]))].flatMap((rest) =>
    listSubsets(rest, Math.floor(rest.length / 2)).map((one) => [one, without(rest, one)] as const),
  );
}

function listOrders(nodes: Nodes): Nodes[] {
  if (nodes.length < 2) return [nodes];
  return nodes.flatMap((first) =>
    listOrders(without(nodes, [first])).map((rest) => [first, ...rest]),
  );
}

/**
 * Lists the moments at which a cut can start, each with the first step that it prevents. A cut that
 * outlasts a message drops whatever has not arrived, so all starts between two arrivals across it
 * are like the earliest. Of several repeats in a row, only the first counts.
 * @param steps With the repeats.
 */
export function listCutStarts(
  steps: readonly Step[],
  { receivers }: Cut,
  sinceUs: number,
): { readonly step: Step; readonly atUs: number }[] {
  const arrivals = steps.filter(
    ({ node, heardFrom, timeUs }) =>
      timeUs >= sinceUs && heardFrom.some((from) => receivers[from]!.includes(node)),
  );
  return arrivals.flatMap((step, index) => {
    const previous = arrivals[index - 1];
    if (previous === undefined) return [{ step, atUs: sinceUs }];
    const isSame = previous.timeUs === step.timeUs || (previous.isRepeat && step.isRepeat);
    return isSame ? [] : [{ step, atUs: previous.timeUs + 1 }];
  });
}

export function sendsAcross({ node, sentTo }: Step, { receivers }: Cut): boolean {
  return sentTo.some((to) => receivers[node]!.includes(to));
}

/**
 * Moves each ending of a cut to just before the next message across it, and drops the duplicates.
 * Only such a message can tell that the cut has ended.
 * @param steps With the repeats.
 */
export function selectCutEndings(
  steps: readonly Step[],
  cut: Cut,
  timesUs: readonly number[],
): number[] {
  const sendsUs = steps.filter((step) => sendsAcross(step, cut)).map(({ timeUs }) => timeUs);
  const nextSendsUs = timesUs.flatMap((atUs) => sendsUs.find((sendUs) => sendUs > atUs) ?? []);
  return [...new Set(nextSendsUs)].map((sendUs) => sendUs - 1);
}
