// Converts the faults of the search to those of an ordinary scenario.

import type { Scenario } from '../../scenario/index.ts';
import type { Fault, FaultAction } from '../../sim/index.ts';
import type { StepFaultKind } from './fault-menu.ts';
import { identifyMessage, INSTANT, type StepFault } from './step-faults.ts';
import { toTarget } from './topology.ts';

export type UnnamedFault = Omit<Fault, 'id'>;
type MessageAction = Extract<FaultAction, { readonly kind: 'message' }>;

/**
 * Returns the faults to add to those of the scenario.
 * @param originUs The length of the set-up, from before which arrival times count.
 */
export function toSchedule(
  faults: readonly StepFault[],
  { scenario, noise }: { readonly scenario: Scenario; readonly noise: readonly UnnamedFault[] },
  originUs: number,
): Fault[] {
  const names = [...scenario.servers, ...scenario.clients];
  const unnamed = [
    ...noise,
    ...listMessageActions(faults, names, originUs, scenario.durationUs).map(
      (action): UnnamedFault => ({
        start: { atUs: 0 },
        end: null,
        action,
      }),
    ),
    ...faults.flatMap((fault): UnnamedFault[] => {
      const { kind, atUs, endUs } = fault;
      const action = fault.action ?? toAction(fault, names);
      const forUs = INSTANT.includes(kind) ? 1 : endUs === undefined ? null : endUs - atUs;
      return action === undefined
        ? []
        : [{ start: { atUs }, end: forUs === null ? null : { forUs }, action }];
    }),
  ];
  const taken = [...scenario.faults, ...scenario.script].map(({ id }) => id);
  let number = 0;
  return unnamed.map((fault) => {
    do number += 1;
    while (taken.includes(`f${number}`));
    return { id: `f${number}`, ...fault };
  });
}

/** One action decides all the arrivals of a message, so the faults of a message share it. */
function listMessageActions(
  faults: readonly StepFault[],
  names: readonly string[],
  originUs: number,
  healUs: number,
): MessageAction[] {
  const actions = new Map<string, MessageAction>();
  for (const { kind, messages, atUs, endUs = healUs } of faults)
    for (const message of kind === 'held connection' ? [] : messages) {
      const { from, to, type, nth } = message;
      const isCopy = kind === 'copied message';
      const action = actions.get(identifyMessage(message)) ?? {
        kind: 'message',
        type,
        from: names[from]!,
        to: names[to]!,
        nth,
        arrivesUs: [],
        ...(isCopy && { isCopy }),
      };
      const addedUs = isCopy ? [atUs] : kind === 'late message' ? [endUs] : [];
      actions.set(identifyMessage(message), {
        ...action,
        arrivesUs: [...action.arrivesUs, ...addedUs.map((us) => originUs + us)],
      });
    }
  return [...actions.values()];
}

/** Returns nothing for the fault of one message. */
function toAction(
  { kind, step, messages, nthChange }: StepFault,
  names: readonly string[],
): FaultAction | undefined {
  const target = toTarget([step.node], names);
  if (kind === 'held connection')
    return { kind: 'clog', from: target, to: toTarget([messages[0]!.to], names) };
  if (nthChange !== undefined)
    return {
      kind: kind === 'power loss' ? 'power-loss-at-write' : 'kill-at-write',
      target,
      nth: nthChange,
    };
  const actions: Partial<Record<StepFaultKind, FaultAction>> = {
    'reset connection': { kind: 'reset-connections', target },
    kill: { kind: 'kill', target },
    pause: { kind: 'pause', target },
    'power loss': { kind: 'power-loss', target },
    'held fsync': { kind: 'stalled-disk', target },
    'failed fsync': { kind: 'failed-sync', target, failPpm: 1_000_000 },
  };
  return actions[kind];
}
