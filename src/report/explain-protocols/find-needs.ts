// Finds by reruns which faults, operations and messages a failure needs.

import type { FaultSpan } from '../trace/fault-spans.ts';
import type { Omission, RerunEffect, Reruns } from './omissions.ts';
import type { Transfer } from './transfers.ts';

/**
 * Without something `required`, no check fails. Without something `involved`, the violation is a
 * different one, or the run passes only if its retries are left out too.
 */
export type Need = 'required' | 'involved' | 'none';

export interface OperationCandidate {
  readonly index: number;
  readonly client: number;
  readonly token: number;
}

export type Candidate = FaultSpan | OperationCandidate | Transfer;

/** Whatever the reruns did not reach has no entry. */
export type Needs = ReadonlyMap<Candidate, Need>;

const NEEDS: Readonly<Record<RerunEffect, Need>> = {
  same: 'none',
  varies: 'involved',
  changes: 'involved',
  passes: 'required',
};

/** A run that is not shrunk has enough operations to use up the reruns. */
const MAX_EARLY_OPERATIONS = 8;

export function findFaultNeeds(reruns: Reruns, faults: readonly FaultSpan[]): Needs {
  const needs = new Map<Candidate, Need>();
  const omit = (spans: readonly FaultSpan[]): RerunEffect | undefined =>
    reruns.test({ kind: 'faults', ids: spans.map(({ fault }) => fault.id) })?.effect;
  for (const span of faults.toReversed()) {
    const effect = omit([span]);
    if (effect !== undefined) needs.set(span, NEEDS[effect]);
  }
  // Either of two faults may be enough.
  const spare = faults.filter((span) => needs.get(span) === 'none');
  if (spare.length > 1 && omit(spare) !== 'same')
    for (const span of spare) needs.set(span, 'involved');
  return needs;
}

/** Tests the most informative candidates first, because the reruns may not reach them all. */
export function findWorkNeeds(
  reruns: Reruns,
  operations: readonly OperationCandidate[],
  transfers: readonly Transfer[],
  serverCount: number,
): Needs {
  const needs = new Map<Candidate, Need>();
  const test = (candidate: Candidate, omission: Omission, varies: Need): void => {
    const effect = needs.has(candidate) ? undefined : reruns.test(omission)?.effect;
    if (effect !== undefined) needs.set(candidate, effect === 'varies' ? varies : NEEDS[effect]);
  };
  const testOperations = (some: readonly OperationCandidate[]): void => {
    for (const one of some.toReversed()) test(one, { kind: 'operation', ...one }, 'involved');
  };
  const isOfClient = ({ channel }: Transfer): number =>
    Number(Math.max(channel.from, channel.to) >= serverCount);
  const channels = [...Map.groupBy(transfers, ({ channel }) => channel).values()].sort(
    (a, b) => isOfClient(a[0]!) - isOfClient(b[0]!) || a.length - b.length,
  );
  testOperations(operations.slice(-MAX_EARLY_OPERATIONS));
  const open = channels.flatMap((messages) => findLastNeeded(reruns, messages, needs));
  testOperations(operations);
  for (const transfer of open.sort((a, b) => isOfClient(a) - isOfClient(b) || b.row - a.row))
    test(transfer, { kind: 'message', transfer, withLater: false }, 'none');
  return needs;
}

/**
 * Bisects for the last message of a channel that the failure needs. A retry would stand in for a
 * single message, so each rerun omits the later ones too. Returns the messages that remain open.
 */
function findLastNeeded(
  reruns: Reruns,
  messages: readonly Transfer[],
  needs: Map<Candidate, Need>,
): readonly Transfer[] {
  // Invariant: the failure needs one of messages[low..], and none of messages[high..].
  let [low, high] = [-1, messages.length];
  let isRequired = false;
  while (high - low > 1) {
    // Most channels do not matter at all, which one rerun shows.
    const middle = low < 0 ? 0 : (low + high) >> 1;
    const rerun = reruns.test({ kind: 'message', transfer: messages[middle]!, withLater: true });
    if (rerun === undefined) return [];
    if (rerun.effect === 'same' || rerun.effect === 'varies') {
      for (const spare of messages.slice(middle, high)) needs.set(spare, 'none');
      high = middle;
    } else [low, isRequired] = [middle, rerun.effect === 'passes' && rerun.omittedMessages === 1];
  }
  const transfer = messages[low];
  if (transfer === undefined) return [];
  isRequired ||= reruns.test({ kind: 'message', transfer, withLater: false })?.effect === 'passes';
  needs.set(transfer, isRequired ? 'required' : 'involved');
  return messages.slice(0, low);
}
