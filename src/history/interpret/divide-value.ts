// Overview: Decides what parsed records mean, in the same way for every format. This file divides
// the single value of a row or a lone completion into an argument and a result, and
// transaction-values.ts recognizes transactions. whole-operations.ts and anonymous-processes.ts
// assign clients. Missing input is never invented: it becomes a `HistoryGap`. Whatever depends on
// the model is left to checker/recognition, which also undoes these decisions for a user's model.

import { isQuery } from '../formats/operation-text.ts';
import { parseKeyedValue } from '../keyed-value.ts';
import { classifySteps, isReadStep } from './transaction-values.ts';

/** Operations of workloads whose `value` is their result. */
const VALUE_IS_RESULT: readonly string[] = [
  'drain',
  'generate',
  'strong-read',
  'read-init',
  'leader',
  'inspect',
  'elect',
  'take',
  'receive',
  'recv',
  'consume',
];
/** Operations that require an argument. */
const REQUIRES_ARGUMENT: readonly string[] = [
  'write',
  'put',
  'w',
  'set',
  'cas',
  'append',
  'enqueue',
  'push',
  'transfer',
  'txn',
];
/** Operations whose result can extend their argument, with an offset or a fencing token. */
const VALUE_IS_BOTH: readonly string[] = ['txn', 'acquire', 'lock'];

const TAKES_ARGUMENT: readonly string[] = [
  ...REQUIRES_ARGUMENT,
  ...['add', 'insert', 'remove', 'delete', 'increment', 'inc', 'decrement', 'dec', 'broadcast'],
];

/** Whether the name shows that the only value of a record is an argument. */
export const takesArgument = (f: string): boolean => TAKES_ARGUMENT.includes(f);

/** Whether the operation exists for its result. `f` is in lower case, here and below. */
export function returnsValue(f: string): boolean {
  return (isQuery({ f }) && f !== 'contains') || VALUE_IS_RESULT.includes(f);
}

export const requiresArgument = (f: string): boolean => REQUIRES_ARGUMENT.includes(f);

/** A transaction holds both its argument and its result, whatever its name. */
export const isTransaction = (value: unknown): boolean => classifySteps(value) !== undefined;

/** Whether the only value of a record holds the result of the operation. */
export function holdsResult(f: string, value: unknown): boolean {
  if (returnsValue(f) || VALUE_IS_BOTH.includes(f)) return true;
  return Array.isArray(value) && (f === 'send' || isTransaction(value));
}

/**
 * Returns the argument that the only value of a record implies.
 * @param mayBeKeyed Whether a `[key value]` pair may name the object that a query reads.
 */
export function inferArgument(f: string, value: unknown, mayBeKeyed: boolean): unknown {
  const shape = classifySteps(value);
  if (shape === 'plain') return clearReads(value as unknown[]);
  if (shape === 'keyed') {
    const [key, steps] = value as [unknown, unknown[]];
    if (steps.length > 0) return [key, clearReads(steps)];
  }
  if (!returnsValue(f)) return value;
  return mayBeKeyed && parseKeyedValue(value) !== undefined ? value : undefined;
}

const clearReads = (steps: readonly unknown[]): unknown[] =>
  steps.map((step) => (isReadStep(step) ? [step[0], step[1], null] : step));
