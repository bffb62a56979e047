import { FAIL, OK, type History, type Operation } from '../../../history/history.ts';
import type { ContainerFinding } from './passages.ts';

/** Where fewer changes are under way during every read, a search tries their choices at once. */
const FEW = 10;
/** The sums of one half of the changes are looked up among those of the other. */
const MOST = 36;
/** Reads times changes: each is compared with each. */
const MOST_PAIRS = 4_000_000;

const DOWN: readonly string[] = ['decrement', 'dec'];
const READS: readonly string[] = ['read', 'get'];

/**
 * Proves a counter linearizable where a read overlaps many changes, and each read can be looked at alone: no change is under
 * way during two of them, and those during one all overlap, so that any choice of them may come first. Undefined: not proven.
 */
export function counterMonitor(
  history: History,
  ops: Int32Array,
  initial: unknown,
): ContainerFinding | undefined {
  const { status } = history.columns;
  const happened = Array.from(
    ops.filter((index) => status[index] !== FAIL),
    (index) => history.operation(index),
  );
  const reads = happened.filter((op) => READS.includes(op.f) && status[op.index] === OK);
  const changes = happened.filter((op) => !READS.includes(op.f));
  if (reads.length * changes.length > MOST_PAIRS) return undefined;
  const start = typeof initial === 'number' ? initial : 0;
  // Who is told a count reads, too.
  const isSilent = ({ input, output }: Operation): boolean =>
    typeof output !== 'number' || output === input;
  if (!changes.every((op) => isSilent(op) && Number.isSafeInteger(amountOf(op)))) return undefined;
  const taken = new Set<Operation>();
  let [lastEnd, most] = [-1, 0];
  for (const read of reads) {
    const during = changes.filter((op) => op.invoke < read.complete && op.complete > read.invoke);
    const begun = Math.max(...during.map(({ invoke }) => invoke));
    const ended = Math.min(...during.map(({ complete }) => complete));
    if (read.invoke < lastEnd || begun > ended || during.length > MOST) return undefined;
    if (during.some((op) => taken.has(op))) return undefined;
    for (const op of during) taken.add(op);
    lastEnd = read.complete;
    most = Math.max(most, during.length);
    const before = changes.filter((op) => op.complete < read.invoke).map(amountOf);
    const wanted = Number(read.output ?? NaN) - before.reduce((sum, by) => sum + by, start);
    if (!isSumOfSome(during.map(amountOf), wanted)) return undefined;
  }
  return most > FEW ? { outcome: 'linearizable' } : undefined;
}

const amountOf = ({ f, input }: Operation): number =>
  (DOWN.includes(f) ? -1 : 1) * (typeof input === 'number' ? input : 1);

function isSumOfSome(amounts: readonly number[], wanted: number): boolean {
  const half = amounts.length >> 1;
  const first = sumsOf(amounts.slice(0, half));
  return [...sumsOf(amounts.slice(half))].some((sum) => first.has(wanted - sum));
}

function sumsOf(amounts: readonly number[]): ReadonlySet<number> {
  const sums = new Set([0]);
  for (const amount of amounts) for (const sum of [...sums]) sums.add(sum + amount);
  return sums;
}
