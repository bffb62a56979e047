import { History, NO_KEY } from '../../history/history.ts';

/** Micro-operations by the names under which histories carry them. */
const MICRO: readonly string[] = ['r', 'read', 'w', 'write', 'append'];

/** How the operations of a history carry transactions: as their value, or as the second half of a `[key value]` pair. */
export type TransactionShape = 'plain' | 'keyed' | undefined;

/**
 * Whether the operations are transactions. Their value says so, a list of `[function, key, value]`, and not their name:
 * Jepsen's workloads call single-key ones `read` and `write`. An empty list may be a transaction; a history of nothing else is none.
 */
export function transactionShape(history: History): TransactionShape {
  const { columns, values } = history;
  const named = isNamed(history);
  let shape: TransactionShape;
  for (let index = 0; index < history.length; index++) {
    const code = columns.input[index]!;
    const found = values.packedNumber(code) === undefined ? shapeOf(values.decode(code)) : 'plain';
    // What is called a transaction and has another shape is refused where it is read, with its place.
    if (found === undefined || (shape !== undefined && found !== 'empty' && found !== shape))
      return named ? 'plain' : undefined;
    if (found !== 'empty') shape = found;
  }
  return shape ?? (named ? 'plain' : undefined);
}

/** The same operations, all under the name `txn`; the key of an independent object becomes part of each micro-operation's key. */
export function namedTransactions(history: History, shape: 'plain' | 'keyed'): History {
  const { columns, dialect, values } = history;
  const keyed = shape === 'keyed' || columns.keys.length > 0;
  if (!keyed && isNamed(history)) return history;
  const functions = columns.functions.map(() => 'txn');
  if (!keyed) return new History({ ...columns, functions }, dialect);
  const joined = (code: number, index: number): number => {
    const value = values.decode(code);
    const own = columns.key[index]!;
    const found = shapeOf(value);
    if (found === 'keyed') return values.intern(withKey(...(value as [unknown, Steps])));
    if (found !== 'plain' || own === NO_KEY) return code;
    return values.intern(withKey(columns.keys[own], value as Steps));
  };
  return new History(
    {
      ...columns,
      functions,
      input: columns.input.map(joined),
      output: columns.output.map(joined),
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

function shapeOf(value: unknown): 'plain' | 'keyed' | 'empty' | undefined {
  if (!Array.isArray(value)) return undefined;
  if (value.length === 0) return 'empty';
  if (value.every(isMicroOperation)) return 'plain';
  const [, steps] = value as unknown[];
  return value.length === 2 && Array.isArray(steps) && steps.every(isMicroOperation)
    ? 'keyed'
    : undefined;
}

function isMicroOperation(value: unknown): boolean {
  return (
    Array.isArray(value) &&
    (value.length === 2 || value.length === 3) &&
    typeof value[0] === 'string' &&
    MICRO.includes(value[0].replace(/^:/, '').toLowerCase())
  );
}
