import {
  ABSENT,
  classifySteps,
  FAIL,
  History,
  isReadStep,
  NO_KEY,
  normalizeTransaction,
  NULL_VALUE,
  OK,
} from '../../history/index.ts';
import { READS } from './independent-keys.ts';

/**
 * Where operations carry their transactions: as the whole value, or as the second element of a
 * `[key value]` pair.
 */
export type TransactionShape = 'plain' | 'keyed' | undefined;

/**
 * Detects transactions by their value, a list of `[function, key, value]`. The name is not
 * reliable, because Jepsen workloads call single-key transactions `read` and `write`. Empty lists
 * alone are not evidence of transactions.
 */
export function detectTransactionShape(history: History): TransactionShape {
  const { values } = history;
  const named = isNamed(history);
  let shape: TransactionShape;
  for (let index = 0; index < history.length; index++) {
    const code = findSteps(history, index);
    const found =
      values.packedNumber(code) === undefined ? classifySteps(values.decode(code)) : 'plain';
    // A transaction with another shape is rejected later by the parser, which knows its line.
    if (found === undefined || (shape !== undefined && found !== 'empty' && found !== shape))
      return named || hasInvalidStep(history, index) ? 'plain' : undefined;
    if (found !== 'empty') shape = found;
  }
  return shape ?? (named ? 'plain' : undefined);
}

/** Returns an operation's argument or, if it has none, the steps that its outcome implies. */
function findSteps({ columns, values }: History, index: number): number {
  const [input, output] = [columns.input[index]!, columns.output[index]!];
  if (input !== ABSENT && input !== NULL_VALUE) return input;
  const isRead = READS.includes(columns.functions[columns.f[index]!]!);
  const status = columns.status[index];
  if (status !== OK) return isRead || status === FAIL ? values.intern([]) : input;
  const result = values.decode(output);
  return Array.isArray(result) && (!isRead || result.every(isReadStep)) ? output : input;
}

/** Whether an operation is a list of unrecognized steps in a history whose reads are steps. */
function hasInvalidStep({ columns, values }: History, index: number): boolean {
  const value = values.decode(columns.input[index]!);
  if (!Array.isArray(value) || !value.every((step) => Array.isArray(step))) return false;
  return columns.input.some((code) => {
    const steps = values.decode(code);
    return Array.isArray(steps) && steps.some((step) => isReadStep(step) && step[2] === null);
  });
}

/**
 * Renames all operations to `txn`. If objects are independent, the object's key becomes part of
 * each micro-operation's key.
 */
export function normalizeTransactions(history: History, shape: 'plain' | 'keyed'): History {
  const { columns, dialect, values } = history;
  const keyed = shape === 'keyed' || columns.keys.length > 0;
  const hasArguments = !columns.input.includes(ABSENT) && !columns.input.includes(NULL_VALUE);
  if (!keyed && hasArguments && isNamed(history)) return history;
  const shorten = (code: number): number =>
    values.packedNumber(code) === undefined
      ? values.intern(normalizeTransaction(values.decode(code)))
      : code;
  const input = columns.input.map((_, index) => shorten(findSteps(history, index)));
  const output = columns.output.map(shorten);
  const functions = columns.functions.map(() => 'txn');
  if (!keyed) return new History({ ...columns, functions, input, output }, dialect);
  const mergeKey = (code: number, index: number): number => {
    const value = values.decode(code);
    const keyIndex = columns.key[index]!;
    const found = classifySteps(value);
    if (found === 'keyed') return values.intern(withKey(...(value as [unknown, Steps])));
    if (found !== 'plain' || keyIndex === NO_KEY) return code;
    return values.intern(withKey(columns.keys[keyIndex], value as Steps));
  };
  return new History(
    {
      ...columns,
      functions,
      input: input.map(mergeKey),
      output: output.map(mergeKey),
      key: new Int32Array(history.length).fill(NO_KEY),
      keys: [],
    },
    dialect,
  );
}

type Steps = readonly (readonly [f: string, key: unknown, ...value: unknown[]])[];

const withKey = (outer: unknown, steps: Steps): unknown =>
  steps.map(([f, key, ...value]) => [f, [outer, key], ...value]);

const isNamed = ({ columns }: History): boolean =>
  columns.functions.every((f) => f === 'txn' || f === '');
