import type { Trace, TraceRow } from './trace.ts';

/**
 * The first row at which two traces differ. `left` or `right` is null if that trace had already
 * ended.
 */
export interface Divergence {
  /** The number of the event that contains the row. */
  readonly event: number;
  /** The index of the row in both traces. All earlier rows are equal. */
  readonly row: number;
  /** The row in the first trace. */
  readonly left: TraceRow | null;
  /** The row in the second trace. */
  readonly right: TraceRow | null;
}

/**
 * Finds the first row at which two traces differ, by bisecting their hash checkpoints and then
 * comparing rows. Returns null if the traces are equal.
 * @throws RangeError if the traces differ and one was recorded at level `off`.
 */
export function firstDivergence(left: Trace, right: Trace): Divergence | null {
  if (left.hash() === right.hash() && left.rows === right.rows) return null;
  for (const { level } of [left, right])
    if (level === 'off')
      throw new RangeError(
        "the runs differ, but a trace has no rows to compare: run both with trace level 'events'",
      );
  const from = left.firstRowOf(findLastEqualCheckpoint(left, right) + 1);
  for (let index = from; index < Math.max(left.keptRows(), right.keptRows()); index += 1) {
    const a = index < left.keptRows() ? left.row(index) : null;
    const b = index < right.keptRows() ? right.row(index) : null;
    if (a !== null && b !== null && isSameRow(a, b)) continue;
    const event = Math.min(a?.event ?? Infinity, b?.event ?? Infinity);
    return { event, row: index, left: a, right: b };
  }
  return null;
}

/** Returns the last checkpoint event at which both hashes are equal, or 0 if there is none. */
function findLastEqualCheckpoint(left: Trace, right: Trace): number {
  const a = left.checkpoints();
  const b = right.checkpoints();
  let low = 0;
  let high = Math.min(a.length, b.length);
  // Binary search works because rolling hashes stay different once they have diverged.
  while (low < high) {
    const middle = (low + high) >> 1;
    if (a[middle]!.hash === b[middle]!.hash) low = middle + 1;
    else high = middle;
  }
  return low === 0 ? 0 : a[low - 1]!.event;
}

function isSameRow(a: TraceRow, b: TraceRow): boolean {
  return (
    a.event === b.event &&
    a.timeUs === b.timeUs &&
    a.kind === b.kind &&
    a.node === b.node &&
    a.peer === b.peer &&
    a.a === b.a &&
    a.digest === b.digest &&
    a.draws === b.draws
  );
}
