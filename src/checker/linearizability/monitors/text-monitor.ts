import { ABSENT, NEVER, type History } from '../../../history/index.ts';
import type { IsRequired } from './log-monitor.ts';
import { violated, type MonitorResult } from './put-take-pairs.ts';
import { findRealTimeConflict, type Ranked } from './ranked-order.ts';

const undecided = (because: string): MonitorResult => ({ outcome: 'not-judged', because });
/**
 * Checks an append-only string. If the longest read splits into the appended pieces in only one
 * way, that gives the order of the appends, and the history is linearizable unless this order
 * contradicts real time. Runs in time linear in the history and the strings read.
 */
export function checkAppendString(
  history: History,
  ops: Int32Array,
  isRequired: IsRequired,
): MonitorResult {
  const { f, functions, input, output, invoke, complete } = history.columns;
  const { values } = history;
  const start = history.dialect.initial ?? '';
  if (typeof start !== 'string') return undecided('the initial value is not a string');
  const pieces = new Map<string, number>();
  const readers: number[] = [];
  // Collect all operations before rejecting a read, because a later one may have written what it
  // returned.
  for (let i = 0; i < ops.length; i++) {
    const op = ops[i]!;
    const name = functions[f[op]!]!;
    if (name === 'append') {
      const piece = values.decode(input[op]!) as string;
      if (piece === '') return undecided('an empty string was appended');
      if (pieces.has(piece)) return undecided('the same string was appended twice');
      pieces.set(piece, i);
    } else if (name !== 'get' && name !== 'read' && name !== 'r')
      return undecided('the history also overwrites the whole value');
    else if (isRequired(i) && complete[op] !== NEVER && output[op] !== ABSENT) readers.push(i);
  }
  const reads: { operation: number; text: string }[] = [];
  for (const i of readers) {
    const seen = values.decode(output[ops[i]!]!);
    // A read can return null only if the initial value is null.
    const nothing = seen === null && (history.dialect.initial ?? null) === null;
    if (typeof seen !== 'string' && !nothing) return violated(i);
    if (seen === '' && (history.dialect.initial ?? null) === null) return violated(i);
    reads.push({ operation: i, text: nothing ? '' : (seen as string) });
  }
  let longest = reads[0];
  for (const read of reads) if (read.text.length > longest!.text.length) longest = read;
  const whole = longest?.text ?? start;
  if (!whole.startsWith(start)) return violated(longest!.operation);
  /** Maps each string offset at which a piece ends to the number of appends up to it. */
  const ends = new Map<number, number>([[start.length, 0]]);
  const items: Ranked[] = [];
  const lengths = [...new Set([...pieces.keys()].map((piece) => piece.length))];
  const unseen = new Map(pieces);
  for (let at = start.length; at < whole.length;) {
    const next = lengths
      .map((length) => whole.slice(at, at + length))
      .filter((piece, i) => piece.length === lengths[i] && unseen.has(piece));
    if (next.length === 0) return violated(longest!.operation);
    if (next.length > 1)
      return undecided('the strings read can be split into appends in several ways');
    const rank = 2 * ends.size - 1;
    items.push({ operation: unseen.get(next[0]!)!, before: rank, after: rank });
    unseen.delete(next[0]!);
    at += next[0]!.length;
    ends.set(at, ends.size);
  }
  const last = 2 * ends.size - 1;
  for (const i of unseen.values())
    if (isRequired(i) && complete[ops[i]!] !== NEVER)
      items.push({ operation: i, before: last, after: last });
  for (const { operation, text } of reads) {
    const before = ends.get(text.length);
    if (before === undefined || !whole.startsWith(text))
      return violated(operation, longest!.operation);
    items.push({ operation, before: 2 * before, after: 2 * before });
  }
  const pair = findRealTimeConflict(
    items,
    (i) => invoke[ops[i]!]!,
    (i) => (complete[ops[i]!] === NEVER ? Infinity : complete[ops[i]!]!),
  );
  if (pair === undefined) return { outcome: 'linearizable' };
  return violated(...pair, ...(longest === undefined ? [] : [longest.operation]));
}
