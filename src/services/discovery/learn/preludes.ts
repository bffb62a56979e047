// Chooses the successful writes to send directly before a refused one. A checkout is refused after
// a cancellation, but not after the next reservation.

import type { Attempt } from './sender.ts';
import { isSuccess } from './solve.ts';
import { listFields, type Template } from './template.ts';

/** Returns the failed attempt that most likely lacked only some state. Later repairs spoil a valid request. */
export function chooseProbe(attempts: readonly Attempt[]): Attempt | undefined {
  const isInvalid = ({ outcome: { status } }: Attempt): boolean =>
    status === 400 || status === 422 || status! >= 500;
  return attempts
    .filter(({ outcome }) => outcome.crash === null && mayLackState(outcome.status))
    .sort(
      (one, other) =>
        Number(isInvalid(one)) - Number(isInvalid(other)) ||
        listFields(other.template).length - listFields(one.template).length,
    )[0];
}

/** Whether another write could cure a failure with this status. */
export function mayLackState(status: number | null): boolean {
  return status !== null && status !== 401 && status !== 429;
}

/** Whether the service got further with the same request. */
export function hasAdvanced({ outcome: before }: Attempt, now: Attempt): boolean {
  const { status, reads } = now.outcome;
  return isSuccess(now) || status !== before.status || reads.length > before.reads.length;
}

/** Counts the path segments that two routes share. */
export function rateSimilarity(one: Template, other: Template): number {
  return one.route.split('/').filter((segment) => other.route.split('/').includes(segment)).length;
}
