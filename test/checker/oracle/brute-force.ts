import { canonicalJson } from '../../../src/history/canonical-json.ts';
import type { History, Operation } from '../../../src/history/history.ts';

/**
 * The oracle's transition function: the state after an operation, or undefined if it is impossible.
 * It is written independently of the models.
 */
export type OracleStep = (state: unknown, op: Operation) => unknown;

/** Whether an operation `must` have taken effect, `may` have, or is ignored (`nothing`). */
export type OracleRole = (op: Operation) => 'must' | 'may' | 'nothing';

/** Whether `a` must come before `b`. */
export type Precedes = (a: Operation, b: Operation) => boolean;

/** The real-time order that linearizability requires. */
const inRealTime: Precedes = (a, b) => a.complete < b.invoke;
/** The program order that sequential consistency requires. */
export const inClientOrder: Precedes = (a, b) => a.process === b.process && a.invoke < b.invoke;

/**
 * Tries every order of a small history, one object at a time, with no caching or pruning. It is
 * practical for up to about 8 operations per object.
 */
export function bruteForce(
  history: Pick<History, 'operations'>,
  initial: unknown,
  step: OracleStep,
  role: OracleRole,
  precedes = inRealTime,
): boolean {
  const objects = new Map<string, Operation[]>();
  for (const op of history.operations()) {
    if (role(op) === 'nothing') continue;
    const key = canonicalJson(op.key ?? null);
    objects.set(key, [...(objects.get(key) ?? []), op]);
  }
  return [...objects.values()].every((ops) => someOrder(ops, initial, step, role, precedes));
}

function someOrder(
  left: readonly Operation[],
  state: unknown,
  step: OracleStep,
  role: OracleRole,
  precedes: Precedes,
): boolean {
  if (left.every((op) => role(op) === 'may')) return true;
  return left.some((op) => {
    if (left.some((other) => other !== op && role(other) === 'must' && precedes(other, op)))
      return false;
    const after = step(state, op);
    if (after === undefined) return false;
    const rest = left.filter((other) => other !== op);
    return someOrder(rest, after, step, role, precedes);
  });
}
