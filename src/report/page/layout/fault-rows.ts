import type { FaultData } from '../../html/report-data.ts';
import { definitionOf } from '../../../sim/faults/fault-kinds.ts';
import { packRows } from './lanes.ts';

/** By fault, the row that its bar and name stand in; -1 for faults that never began. */
export interface FaultRows {
  readonly rows: readonly number[];
  readonly count: number;
}

/** So many rows, and no more, are worth the height for names that can be read whole. */
const MOST_NAMED_ROWS = 14;
const MOST_ROWS = 5;
/** Of a letter of a name, on average and with room to spare. */
const LETTER_PX = 6;
const BESIDE_PX = 8;

/** A fault that is over as soon as it has happened, whatever its schedule says of an end. */
export function isMoment({ kind }: FaultData): boolean {
  const { atOnce, takesDown } = definitionOf(kind);
  return atOnce === true && takesDown !== true;
}

export function faultName({ id, kind, effect }: FaultData): string {
  return `${id} ${kind}${effect > 0 ? '' : ' (no effect)'}`;
}

/** Names have room while few faults stand beside each other; many share a few rows, and zooming in gives room. */
export function faultRowsOf(
  faults: readonly FaultData[],
  endUs: number,
  widthPx: number,
): FaultRows {
  const begun = faults
    .map((fault, index) => ({ fault, index }))
    .filter(({ fault }) => fault.startUs !== null);
  const bars = begun.map(({ fault }) => ({
    from: fault.startUs!,
    to: isMoment(fault) ? fault.startUs! + endUs / 12 : (fault.endUs ?? endUs),
  }));
  const usPerPx = endUs / Math.max(1, widthPx);
  const named = bars.map(({ from, to }, at) => {
    const { fault } = begun[at]!;
    const end = isMoment(fault) ? from + BESIDE_PX * usPerPx : to;
    const nameUs = (faultName(fault).length * LETTER_PX + BESIDE_PX) * usPerPx;
    if (end - from >= nameUs) return { from, to: end };
    return end + nameUs > endUs ? { from: from - nameUs, to: end } : { from, to: end + nameUs };
  });
  const withNames = packRows(named);
  const packed = withNames.every((row) => row < MOST_NAMED_ROWS)
    ? withNames
    : packRows(bars).map((row) => row % MOST_ROWS);
  const rows = faults.map(() => -1);
  for (const [at, { index }] of begun.entries()) rows[index] = packed[at]!;
  return { rows, count: packed.reduce((most, row) => Math.max(most, row + 1), 0) };
}
