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

export function findFaultEffects(
  span: FaultSpan,
  spans: RunSpans,
  actions: readonly Action[],
  { all: transfers, lateUs }: Pick<Transfers, 'all' | 'lateUs'>,
  names: readonly string[],
): FaultEffects {
  const { fault, targets, links, startRow, startEvent, startUs, endEvent, endUs } = span;
  const { takesDown = false } = getFaultDefinition(fault.action.kind);
  const { type } = fault.action as Partial<Message>;
  const crashes = actions.filter(
    (action) =>
      takesDown &&
      action.end.event >= startEvent &&
      action.trigger.event <= (endEvent ?? Infinity) &&
      targets.includes(names[action.trigger.node]!) &&
      isCrash(action),
  );
  const isLostByIt = ({ trigger }: Action): boolean =>
    Kind.DROP_REASONS[trigger.a] === 'node down'
      ? takesDown &&
        targets.includes(names[trigger.peer]!) &&
        trigger.event >= startEvent &&
        trigger.event <= (endEvent ?? Infinity)
      : findDroppingFaults(spans, trigger).includes(span);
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
    const isHit = ({ irregular, trigger: { timeUs } }: Action): boolean =>
      isAimedAt && timeUs >= startUs && (irregular !== undefined || timeUs - sentUs > lateUs);
    const effect = receipts.find(isHit) ?? drops.find(isLostByIt);
    return effect === undefined || effect.row > actions.at(-1)!.row
      ? []
      : [[transfer, effect] as const];
  });
  const isTold = fault.action.kind === 'message' && messages.length === 1;
  return {
    start: isTold ? undefined : actions.find(({ row }) => row === startRow),
    crashes,
    connect: actions.find((action) => isLostConnect(action) && isLostByIt(action)),
    messages,
  };
}
