import {
  ABSENT,
  canonicalJson,
  FAIL,
  History,
  isSameJson,
  NameTable,
  NO_KEY,
  NULL_VALUE,
  OK,
  parseKeyedValue,
} from '../../history/index.ts';
import { isPair } from '../../util/index.ts';
import { CheckError } from '../check-error.ts';

/**
 * Operations that take an argument. All others are queries, which are invoked with `[key nil]` if
 * keys are independent.
 */
const WITH_ARGUMENT: readonly string[] = [
  'write',
  'put',
  'w',
  'set',
  'cas',
  'append',
  'txn',
  'enqueue',
  'push',
  'add',
  'insert',
  'remove',
  'delete',
  'contains',
];

export const READS: readonly string[] = ['read', 'get', 'r'];

/**
 * The evidence that one operation gives for independent keys. A compare-and-set gives only a hint.
 */
type Sign = 'keyed' | 'hint' | 'plain' | 'either';

/**
 * Whether values are `[key value]` pairs of independent objects, with the operations that show it.
 */
export type PairDetection =
  | { readonly kind: 'plain' }
  | { readonly kind: 'keyed'; readonly shownBy: number }
  | { readonly kind: 'ambiguous'; readonly operations: readonly number[] };

/**
 * Distinguishes `[key value]` pairs from values that happen to be pairs. Queries decide it: a read
 * is invoked with nil if there is one object, and with `[key nil]` if there are many. A
 * compare-and-set with `[key [from to]]` or `[key from to]` also indicates keys.
 */
export function detectPairs(history: History): PairDetection {
  const first: Partial<Record<Sign, number | undefined>> = {};
  let request = -1;
  let index = 0;
  for (; index < history.length && first.plain === undefined; index++) {
    const sign = classifyValue(history, index);
    first[sign] ??= index;
    if (request < 0 && sign === 'either' && isEffectiveQuery(history, index)) request = index;
  }
  // After one plain value, only a keyed value can change the outcome, by making it ambiguous.
  first.keyed ??= findFirstKeyed(history, index);
  const { keyed, hint, plain } = first;
  if (keyed !== undefined)
    return plain === undefined
      ? { kind: 'keyed', shownBy: keyed }
      : { kind: 'ambiguous', operations: [keyed, plain] };
  if (plain !== undefined) return { kind: 'plain' };
  if (hint !== undefined) return { kind: 'keyed', shownBy: hint };
  // Without any query, both interpretations give the same verdict.
  return request < 0 ? { kind: 'plain' } : { kind: 'ambiguous', operations: [request] };
}

/**
 * Finds the first keyed query at or after `from`. It skips writes, integers and nulls without
 * decoding them.
 */
function findFirstKeyed(history: History, from: number): number | undefined {
  const { functions, f, input } = history.columns;
  const mayShow = functions.map((name) => !WITH_ARGUMENT.includes(name));
  for (let index = from; index < input.length; index++)
    if (input[index]! > ABSENT && mayShow[f[index]!]! && classifyValue(history, index) === 'keyed')
      return index;
  return undefined;
}

/** Whether the operation is a query whose result can affect the verdict. */
function isEffectiveQuery(history: History, index: number): boolean {
  const { columns } = history;
  const isRead = READS.includes(columns.functions[columns.f[index]!]!);
  const status = columns.status[index];
  const isSilent = status === FAIL || (isRead && status !== OK);
  return !isSilent && !takesArgument(history, index);
}

function takesArgument({ columns }: History, index: number): boolean {
  return WITH_ARGUMENT.includes(columns.functions[columns.f[index]!]!);
}

function classifyValue(history: History, index: number): Sign {
  const { columns, values } = history;
  const code = columns.input[index]!;
  if ((code & 1) === 0 || code === NULL_VALUE || code === ABSENT) return 'plain';
  const pair = values.decode(code);
  const isCas = columns.functions[columns.f[index]!] === 'cas';
  if (isCas && Array.isArray(pair) && pair.length === 3) return 'hint';
  if (!isPair(pair) || isKafkaList(columns.functions[columns.f[index]!]!, pair)) return 'plain';
  const result = values.decode(columns.output[index]!);
  const [key, value] = pair;
  if (columns.status[index] === OK && isPair(result) && !isSameJson(result[0], key)) return 'plain';
  if (!takesArgument(history, index)) {
    if (value === null) return 'keyed';
    // With independent keys the result repeats the key. A result of another shape, such as a map,
    // indicates plain values.
    const isOther = columns.status[index] === OK && result !== undefined && !isPair(result);
    return isOther && result !== null ? 'plain' : 'either';
  }
  if (!isCas) return 'either';
  if (!isPair(value)) return 'plain';
  return isPair(key) || key === null ? 'either' : 'hint';
}

/**
 * Whether the value is a Kafka list of keys or micro-operations, which may happen to have two
 * items.
 */
function isKafkaList(f: string, [first]: readonly unknown[]): boolean {
  if (f === 'assign' || f === 'subscribe') return true;
  return Array.isArray(first) && (first[0] === 'send' || first[0] === 'poll');
}

/** Moves the key of each `[key value]` pair or keyed map into the operation's key. */
export function splitPairs(history: History): History {
  const { columns, values, dialect } = history;
  const key = new Int32Array(history.length).fill(NO_KEY);
  const input = Int32Array.from(columns.input);
  const output = Int32Array.from(columns.output);
  const keys = new NameTable<number>();
  for (let index = 0; index < history.length; index++) {
    const f = columns.functions[columns.f[index]!]!;
    const result = parseKeyedValue(values.decode(columns.output[index]!), f);
    // A read may name its key only in its result.
    const request =
      parseKeyedValue(values.decode(columns.input[index]!), f) ??
      (result !== undefined && READS.includes(f) ? { key: result.key, value: null } : undefined);
    if (request === undefined) continue;
    key[index] = keys.index(values.intern(request.key));
    input[index] = values.intern(request.value);
    if (result !== undefined && isSameJson(result.key, request.key))
      output[index] = values.intern(result.value);
  }
  return new History(
    { ...columns, key, input, output, keys: keys.names.map((code) => values.decode(code)) },
    dialect,
  );
}

/** Throws a CheckError that names the option with which the user can resolve the ambiguity. */
export function throwAmbiguousPairs(history: History, operations: readonly number[]): never {
  const labels = operations.map((index) => {
    const { f, input, status } = history.operation(index);
    return `#${index} (${f} ${canonicalJson(input ?? null)}${status === 'fail' ? ', failed' : ''})`;
  });
  const line = history.columns.invokeLine[operations[0]!]!;
  throw new CheckError(
    { file: history.columns.file, line: line > 0 ? line : undefined },
    operations.length > 1
      ? `the value of ${labels[0]!} is a [key value] pair, but that of ${labels[1]!} is not`
      : `the value of ${labels[0]!} is ambiguous: it may be a [key value] pair or a single value`,
    'an option that says how to interpret pairs',
    'Pass --independent if values are [key value] pairs of independent objects, or --no-independent if a pair is a single value ' +
      '(in the library: independent: true or false).',
  );
}
