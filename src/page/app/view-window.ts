export interface AxisRange {
  readonly from: number;
  readonly to: number;
}

/** The margin on each side of the run, as a fraction of its length. */
const MARGIN = 0.02;
const MIN_SPAN = 20;

/** Shifts a range by `by`, but keeps it within the run. */
export function panRange(from: number, to: number, by: number, end: number): AxisRange {
  const low = -end * MARGIN;
  const high = end * (1 + MARGIN);
  const shift = Math.max(low - from, Math.min(by, high - to));
  return to - from >= high - low ? { from, to } : { from: from + shift, to: to + shift };
}

/** Scales a range by `factor` while the position `around` stays fixed. */
export function zoomRange(
  from: number,
  to: number,
  around: number,
  factor: number,
  end: number,
): AxisRange {
  const low = -end * MARGIN;
  const high = end * (1 + MARGIN);
  const span = Math.min(high - low, Math.max(MIN_SPAN, (to - from) * factor));
  const part = (around - from) / (to - from);
  const start = Math.max(low, Math.min(around - part * span, high - span));
  return { from: start, to: start + span };
}
