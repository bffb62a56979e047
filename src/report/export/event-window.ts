import type { Trace } from '../../sim/engine/trace.ts';

/** A half-open range of trace rows. */
export interface RowWindow {
  readonly from: number;
  readonly to: number;
}

/**
 * Selects at most `max` rows, aligned to event boundaries. Three quarters of the window precede
 * `row`, because they show its causes. If `row` is negative, the window starts at the first row.
 */
export function selectWindow(trace: Trace, row: number, max: number): RowWindow {
  const rows = trace.keptRows();
  if (rows <= max) return { from: 0, to: rows };
  const ideal = row < 0 ? 0 : Math.max(0, row - Math.floor((max * 3) / 4));
  const start = Math.min(ideal, rows - max);
  const from = start === 0 ? 0 : trace.firstRowOf(trace.row(start - 1).event + 1);
  const end = Math.min(rows, from + max);
  const to = end === rows ? rows : trace.firstRowOf(trace.row(end).event);
  return { from, to: to > from ? to : end };
}
