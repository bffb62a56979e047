import type { FaultData } from '../../report/html/report-data.ts';
import { getFaultDefinition } from '../../sim/index.ts';
import { packRows } from './lanes.ts';

/** The row in which each fault's bar and label are drawn, or -1 for a fault that never started. */
export interface FaultRows {
  readonly rows: readonly number[];
  readonly count: number;
}

/** Maximum number of rows to spend on showing every label in full. */
const MAX_LABELED_ROWS = 14;
const MAX_SHARED_ROWS = 5;
/** A generous estimate of the average character width, in pixels. */
const LETTER_PX = 6;
const GAP_PX = 8;

/** Whether a fault is instantaneous, regardless of the end time in its schedule. */
export function isInstantaneous({ kind }: FaultData): boolean {
  const { atOnce, takesDown } = getFaultDefinition(kind);
  return atOnce === true && takesDown !== true;
}

export function formatFaultLabel({ label, effect }: FaultData): string {
  return `${label}${effect > 0 ? '' : ', no effect'}`;
}

/**
 * Assigns faults to rows so that all labels fit. If that takes too many rows, faults share a few
 * rows, and the user can zoom in to read the labels.
 */
export function assignFaultRows(
  faults: readonly FaultData[],
  endUs: number,
  widthPx: number,
): FaultRows {
  const begun = faults
    .map((fault, index) => ({ fault, index }))
    .filter(({ fault }) => fault.startUs !== null);
  const bars = begun.map(({ fault }) => ({
    from: fault.startUs!,
    to: isInstantaneous(fault) ? fault.startUs! + endUs / 12 : (fault.endUs ?? endUs),
  }));
  const usPerPx = endUs / Math.max(1, widthPx);
  const named = bars.map(({ from, to }, at) => {
    const { fault } = begun[at]!;
    const end = isInstantaneous(fault) ? from + GAP_PX * usPerPx : to;
    const nameUs = (formatFaultLabel(fault).length * LETTER_PX + GAP_PX) * usPerPx;
    if (end - from >= nameUs) return { from, to: end };
    return end + nameUs > endUs ? { from: from - nameUs, to: end } : { from, to: end + nameUs };
  });
  const withNames = packRows(named);
  const packed = withNames.every((row) => row < MAX_LABELED_ROWS)
    ? withNames
    : packRows(bars).map((row) => row % MAX_SHARED_ROWS);
  const rows = faults.map(() => -1);
  for (const [at, { index }] of begun.entries()) rows[index] = packed[at]!;
  return { rows, count: packed.reduce((count, row) => Math.max(count, row + 1), 0) };
}
