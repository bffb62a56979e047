import { HistoryError } from '../history-error.ts';
import type { EventTimes, HistoryColumns } from '../history.ts';

/**
 * Derives times for a history without invocations. Each operation gets the widest possible
 * interval: from the previous completion of its process, or from the start of time. This cannot
 * cause a false positive.
 * @param byTime Orders completions by their timestamps instead of their lines.
 * @param rest The rounding errors of those timestamps (see `Timestamp`).
 */
export function inferTimesFromCompletions(
  columns: HistoryColumns,
  byTime: boolean,
  rest: Float64Array | undefined,
): EventTimes {
  const n = columns.invoke.length;
  const ends = byTime ? columns.completeTimeUs : Float64Array.from({ length: n }, (_, i) => i);
  const restOf = (i: number): number => (byTime ? (rest?.[2 * i + 1] ?? 0) : 0);
  const order = Array.from({ length: n }, (_, i) => i);
  if (byTime) {
    const timeless = ends.findIndex(Number.isNaN);
    if (timeless >= 0)
      throw new HistoryError(
        { file: columns.file, line: columns.completeLine[timeless]! || undefined },
        'an event has no time',
        'a "time" on every line',
        'Give every event a time, or pass --order line.',
      );
    order.sort((a, b) => ends[a]! - ends[b]! || restOf(a) - restOf(b) || a - b);
  }
  const begins = new Float64Array(n).fill(-Infinity);
  const rests = new Float64Array(2 * n);
  const lastOf = new Map<number, number>();
  for (const i of order) {
    const last = lastOf.get(columns.process[i]!);
    if (last !== undefined) {
      begins[i] = ends[last]!;
      rests[2 * i] = restOf(last);
    }
    rests[2 * i + 1] = restOf(i);
    lastOf.set(columns.process[i]!, i);
  }
  return { invoke: begins, complete: ends, rest: rests };
}
