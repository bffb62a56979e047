import { Kind } from '../../sim/index.ts';
import type { RunModel } from './run-model.ts';

/** A position in a run. A time alone is not one, because several events can share it. */
export interface Cursor {
  /** The last row of the last event that has happened. */
  readonly row: number;
  /** The time of that event or, between events, a later one. It moves messages and countdowns. */
  readonly timeUs: number;
}

const LIFECYCLE_KINDS: readonly number[] = [Kind.CRASH, Kind.START, Kind.PAUSE, Kind.RESUME];

/** Returns the position after all events up to a time. */
export function findCursorAt(model: RunModel, timeUs: number): Cursor {
  return { row: Math.max(0, model.firstAt(Math.floor(timeUs) + 1) - 1), timeUs };
}

/** Returns the position after a step's event. A step without one, such as an expiry, ends its instant. */
export function findCursorAfter(
  model: RunModel,
  { timeUs, row = -1 }: { readonly timeUs: number; readonly row?: number | undefined },
): Cursor {
  if (model.data.rows.timeUs[row] !== timeUs) return findCursorAt(model, timeUs);
  // A node has no state to show before its first start.
  const startedRow = model.data.rows.kind.lastIndexOf(Kind.START, findCursorAt(model, 0).row);
  return { row: model.lastRowOfEvent[Math.max(startedRow, findEffectRow(model, row))]!, timeUs };
}

/** The crashes and restarts that a fault causes are events of their own, but belong to its step. */
function findEffectRow({ data: { head, rows } }: RunModel, row: number): number {
  const fault = head.faults.find(({ startRow, endRow }) => startRow === row || endRow === row);
  const targets = new Set(fault?.targets);
  let last = row;
  for (let at = row + 1; targets.size > 0 && rows.timeUs[at] === rows.timeUs[row]; at += 1)
    if (LIFECYCLE_KINDS.includes(rows.kind[at]!) && targets.delete(rows.node[at]!)) last = at;
  return last;
}

/** @param row -1 for something that has no trace row. */
export function hasHappened(cursor: Cursor, timeUs: number | null, row: number): boolean {
  return timeUs === cursor.timeUs ? row <= cursor.row : (timeUs ?? Infinity) < cursor.timeUs;
}
