// Finds the actions in which a fault shows.

import { getFaultDefinition, Kind, Segment, type Message } from '../../sim/index.ts';
import { findDroppingFaults, type FaultSpan, type RunSpans } from '../trace/fault-spans.ts';
import { hasEffect, type Action } from './actions.ts';
import type { Transfer, Transfers } from './transfers.ts';

export interface FaultEffects {
  /** The start of the fault, unless the fate of one message says it all. */
  readonly start: Action | undefined;
  readonly crashes: readonly Action[];
  /** The first connection request that it lost. */
  readonly connect: Action | undefined;
  /** The messages that it lost, delayed or copied, each with the action that shows that. */
  readonly messages: readonly (readonly [Transfer, Action])[];
}

export function isLostConnect({ trigger: { kind, payload } }: Action): boolean {
  return kind === Kind.DROP && payload instanceof Segment && payload.type === 'tcp-syn';
}

function isCrash(action: Action): boolean {
  return hasEffect(action, ({ kind }) => kind === Kind.CRASH || kind === Kind.POWER_LOSS);
}

/** The few actions and messages in which any fault can show. */
interface Irregularities {
  readonly starts: ReadonlyMap<number, Action>;
  readonly crashes: readonly Action[];
  readonly connects: readonly Action[];
  readonly transfers: readonly Transfer[];
  readonly lateUs: number;
  readonly lastRow: number;
}

function isIrregular({ irregular, trigger }: Action, sentUs: number, lateUs: number): boolean {
  return irregular !== undefined || trigger.timeUs - sentUs > lateUs;
}

/** Call it once for all faults, because a long run has hundreds. */
export function findIrregularities(
  actions: readonly Action[],
  { all, lateUs }: Pick<Transfers, 'all' | 'lateUs'>,
): Irregularities {
  const starts = actions.filter(({ trigger }) => trigger.kind === Kind.FAULT_START);
  return {
    starts: new Map(starts.map((action) => [action.row, action])),
    crashes: actions.filter(isCrash),
    connects: actions.filter(isLostConnect),
    transfers: all.filter(
      ({ drops, receipts, sentUs }) =>
        drops.length > 0 || receipts.some((one) => isIrregular(one, sentUs, lateUs)),
    ),
    lateUs,
    lastRow: actions.at(-1)?.row ?? -1,
  };
}

export function findFaultEffects(
  span: FaultSpan,
  spans: RunSpans,
  irregularities: Irregularities,
  names: readonly string[],
): FaultEffects {
  const { starts, connects, transfers, lateUs, lastRow } = irregularities;
  const { fault, targets, links, startRow, startEvent, startUs, endEvent, endUs } = span;
  const { takesDown = false } = getFaultDefinition(fault.action.kind);
  const { type } = fault.action as Partial<Message>;
  const crashes = irregularities.crashes.filter(
    (action) =>
      takesDown &&
      action.end.event >= startEvent &&
      action.trigger.event <= (endEvent ?? Infinity) &&
      targets.includes(names[action.trigger.node]!),
  );
  const isLostByIt = ({ trigger }: Action): boolean =>
    trigger.event >= startEvent &&
    trigger.event <= (endEvent ?? Infinity) &&
    (Kind.DROP_REASONS[trigger.a] === 'node down'
      ? takesDown && targets.includes(names[trigger.peer]!)
      : findDroppingFaults(spans, trigger).includes(span));
  const messages = transfers.flatMap((transfer) => {
    const { channel, sentUs, drops, receipts } = transfer;
    const { from, to } = channel;
    const isAimedAt =
      !takesDown &&
      (type ?? channel.type) === channel.type &&
      sentUs <= (endUs ?? Infinity) &&
      (links.length === 0
        ? [from, to].some((node) => targets.includes(names[node]!))
        : links.some((link) => link[0] === from && link[1] === to));
    const isHit = (receipt: Action): boolean =>
      isAimedAt && receipt.trigger.timeUs >= startUs && isIrregular(receipt, sentUs, lateUs);
    const effect = receipts.find(isHit) ?? drops.find(isLostByIt);
    return effect === undefined || effect.row > lastRow ? [] : [[transfer, effect] as const];
  });
  const isTold = fault.action.kind === 'message' && messages.length === 1;
  return {
    start: isTold ? undefined : starts.get(startRow),
    crashes,
    connect: connects.find(isLostByIt),
    messages,
  };
}
