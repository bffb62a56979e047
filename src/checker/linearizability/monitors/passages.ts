import { NEVER } from '../../../history/history.ts';
import type { History } from '../../../history/history.ts';
import { NULL_VALUE } from '../../../history/value-table.ts';

/** What a monitor found about one queue or stack; operation numbers are those of the object's task. */
export type ContainerFinding =
  | { readonly outcome: 'linearizable' }
  | {
      readonly outcome: 'violated';
      readonly operations: readonly number[];
      /** Present when they are a core already; whether without any one of them there would be an order. */
      readonly minimal?: boolean;
    }
  | { readonly outcome: 'not-judged'; readonly because: string };

/** One value's way through a queue or stack, by numbers of operations; -1: no such operation. */
export interface Passage {
  readonly put: number;
  readonly take: number;
}

/** The ways of all values through a queue or a stack. */
export interface Passages {
  readonly held: readonly Passage[];
  /** Takes that were told "empty". */
  readonly empties: readonly number[];
  /** Takes without answer: each took whatever was next, or nothing. */
  readonly unknown: readonly number[];
  /** Whether values repeat: then which put belongs to which take is a guess. */
  readonly guessed: boolean;
  /** Positions of an operation; `Infinity` for -1, and for the end of one without answer. */
  readonly begin: (i: number) => number;
  readonly end: (i: number) => number;
}

const PUTS: readonly string[] = ['enqueue', 'add', 'push'];

/**
 * Pairs what went in with what came out; a finding when that alone is impossible, or when the container was peeked into.
 * `lastFirst`: of equal values the latest is taken for the one that came out, as on a stack.
 */
export function passagesOf(
  history: History,
  ops: Int32Array,
  lastFirst: boolean,
): Passages | ContainerFinding {
  const { f, functions, input, output, invoke, complete } = history.columns;
  const isPut = functions.map((name) => PUTS.includes(name));
  const begin = (i: number): number => (i < 0 ? Infinity : invoke[ops[i]!]!);
  const end = (i: number): number => {
    const at = i < 0 ? NEVER : complete[ops[i]!]!;
    return at === NEVER ? Infinity : at;
  };
  const ways = new Map<number, { puts: number[]; takes: number[] }>();
  const wayOf = (value: number): { puts: number[]; takes: number[] } => {
    let way = ways.get(value);
    if (way === undefined) ways.set(value, (way = { puts: [], takes: [] }));
    return way;
  };
  const empties: number[] = [];
  const unknown: number[] = [];
  for (let i = 0; i < ops.length; i++) {
    const op = ops[i]!;
    if (isPut[f[op]!] === true) wayOf(input[op]!).puts.push(i);
    else if (functions[f[op]!] === 'peek')
      return {
        outcome: 'not-judged',
        because: `the ${lastFirst ? 'stack' : 'queue'} was peeked into`,
      };
    else if (complete[op] === NEVER) unknown.push(i);
    else if (output[op] === NULL_VALUE) empties.push(i);
    else wayOf(output[op]!).takes.push(i);
  }
  const held: Passage[] = [];
  let guessed = false;
  for (const { puts, takes } of ways.values()) {
    takes.sort((a, b) => end(a) - end(b));
    // The n-th take of a value needs n puts of it that had begun by then.
    if (takes.some((take, at) => !(begin(puts[at] ?? -1) < end(take))))
      return { outcome: 'violated', operations: [...puts, ...takes] };
    if (puts.length > 1) guessed = true;
    pair(puts, takes, lastFirst, begin, end, held);
  }
  return { held, empties, unknown, guessed, begin, end };
}

/** Puts in order of their beginnings, takes in order of their ends. */
function pair(
  puts: readonly number[],
  takes: readonly number[],
  lastFirst: boolean,
  begin: (i: number) => number,
  end: (i: number) => number,
  held: Passage[],
): void {
  const free: number[] = [];
  let next = 0;
  for (const take of takes) {
    while (next < puts.length && begin(puts[next]!) < end(take)) free.push(puts[next++]!);
    held.push({ put: (lastFirst ? free.pop() : free.shift())!, take });
  }
  for (const put of [...free, ...puts.slice(next)]) held.push({ put, take: -1 });
}
