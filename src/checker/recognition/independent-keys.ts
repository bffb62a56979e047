import { canonicalJson } from '../../history/canonical-json.ts';
import { FAIL, History, NO_KEY, OK } from '../../history/history.ts';
import { keyedValue } from '../../history/keyed-value.ts';
import { NameTable } from '../../history/name-table.ts';
import { ABSENT, NULL_VALUE } from '../../history/value-table.ts';
import { CheckError } from '../check-error.ts';

/** Operations that carry an argument. All others ask for something, and among independent keys they still name theirs: `[key nil]`. */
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

/** What one operation's value says about the whole history; a compare-and-set only hints. */
type Sign = 'keyed' | 'hint' | 'plain' | 'either';

/** Whether the values of a history are `[key value]` pairs of independent objects, and the operation that shows it. */
export type PairReading =
  | { readonly kind: 'plain' }
  | { readonly kind: 'keyed'; readonly shownBy: number }
  | { readonly kind: 'ambiguous'; readonly operations: readonly number[] };

/**
 * Tells `[key value]` pairs from values that happen to be pairs. Who asks without an argument decides: a read is invoked with
 * nil when there is one object, and with `[key nil]` when there are many. So does a compare-and-set: `[key [from to]]`.
 */
export function readPairs(history: History): PairReading {
  const first: Partial<Record<Sign, number | undefined>> = {};
  let asked = -1;
  let index = 0;
  for (; index < history.length && first.plain === undefined; index++) {
    const sign = signOf(history, index);
    first[sign] ??= index;
    if (asked < 0 && sign === 'either' && asks(history, index)) asked = index;
  }
  // After one plain value nothing counts but a keyed one.
  first.keyed ??= firstKeyed(history, index);
  const { keyed, hint, plain } = first;
  if (keyed !== undefined)
    return plain === undefined
      ? { kind: 'keyed', shownBy: keyed }
      : { kind: 'ambiguous', operations: [keyed, plain] };
  if (plain !== undefined) return { kind: 'plain' };
  if (hint !== undefined) return { kind: 'keyed', shownBy: hint };
  // Where nothing was asked, both readings give the same verdict.
  return asked < 0 ? { kind: 'plain' } : { kind: 'ambiguous', operations: [asked] };
}

/** Only who takes no argument can show it, and only with a value from the table. */
function firstKeyed(history: History, from: number): number | undefined {
  const { functions, f, input } = history.columns;
  const mayShow = functions.map((name) => !WITH_ARGUMENT.includes(name));
  for (let index = from; index < input.length; index++)
    if (input[index]! > ABSENT && mayShow[f[index]!]! && signOf(history, index) === 'keyed')
      return index;
  return undefined;
}

/** Whether it asked for something, and its answer may count. */
function asks(history: History, index: number): boolean {
  const { columns } = history;
  const isRead = READS.includes(columns.functions[columns.f[index]!]!);
  const status = columns.status[index];
  const isSilent = status === FAIL || (isRead && status !== OK);
  return !isSilent && !takesArgument(history, index);
}

function takesArgument({ columns }: History, index: number): boolean {
  return WITH_ARGUMENT.includes(columns.functions[columns.f[index]!]!);
}

function signOf(history: History, index: number): Sign {
  const { columns, values } = history;
  const code = columns.input[index]!;
  if ((code & 1) === 0 || code === NULL_VALUE || code === ABSENT) return 'plain';
  const pair = values.decode(code);
  if (!isPair(pair) || isKafkaList(columns.functions[columns.f[index]!]!, pair)) return 'plain';
  const answer = values.decode(columns.output[index]!);
  const [key, value] = pair;
  if (columns.status[index] === OK && isPair(answer) && !same(answer[0], key)) return 'plain';
  if (!takesArgument(history, index)) {
    if (value === null) return 'keyed';
    // Among independent keys the answer names the key again; here it is something else, such as the map of both.
    const isOther = columns.status[index] === OK && answer !== undefined && !isPair(answer);
    return isOther && answer !== null ? 'plain' : 'either';
  }
  if (columns.functions[columns.f[index]!] !== 'cas') return 'either';
  if (!isPair(value)) return 'plain';
  return isPair(key) || key === null ? 'either' : 'hint';
}

/** A Kafka operation carries a list of keys or of steps, which may happen to have two items. */
function isKafkaList(f: string, [first]: readonly unknown[]): boolean {
  if (f === 'assign' || f === 'subscribe') return true;
  return Array.isArray(first) && (first[0] === 'send' || first[0] === 'poll');
}

/** The history with the key that each value names, in a pair or a map, as the operation's key. */
export function splitPairs(history: History): History {
  const { columns, values, dialect } = history;
  const key = new Int32Array(history.length).fill(NO_KEY);
  const input = Int32Array.from(columns.input);
  const output = Int32Array.from(columns.output);
  const keys = new NameTable<number>();
  for (let index = 0; index < history.length; index++) {
    const asked = keyedValue(values.decode(columns.input[index]!));
    if (asked === undefined) continue;
    key[index] = keys.index(values.intern(asked.key));
    input[index] = values.intern(asked.value);
    const answer = keyedValue(values.decode(columns.output[index]!));
    if (answer !== undefined && same(answer.key, asked.key))
      output[index] = values.intern(answer.value);
  }
  return new History(
    { ...columns, key, input, output, keys: keys.names.map((code) => values.decode(code)) },
    dialect,
  );
}

/** @throws CheckError naming the option that settles it. */
export function refuseAmbiguousPairs(history: History, operations: readonly number[]): never {
  const told = operations.map((index) => {
    const { f, input, status } = history.operation(index);
    return `#${index} (${f} ${canonicalJson(input ?? null)}${status === 'fail' ? ', failed' : ''})`;
  });
  const line = history.columns.invokeLine[operations[0]!]!;
  throw new CheckError(
    { file: history.columns.file, line: line > 0 ? line : undefined },
    operations.length > 1
      ? `${told[0]!} names a key as its value's first half, ${told[1]!} does not`
      : `the value of ${told[0]!} may be a key and its value, or one value that is a pair`,
    'to be told which',
    'Say --independent when values are [key value] pairs of independent objects, --no-independent when a pair is one value ' +
      '(in the library: independent: true or false).',
  );
}

const isPair = (value: unknown): value is readonly [unknown, unknown] =>
  Array.isArray(value) && value.length === 2;

const same = (a: unknown, b: unknown): boolean => a === b || canonicalJson(a) === canonicalJson(b);
