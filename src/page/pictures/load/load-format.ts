import { SECOND_US } from '../../../report/load/load-series.ts';
import { formatNumber } from '../../../report/text/format.ts';

/** Rounds to `digits` significant digits, such as `1,200` or `0.25`. */
export function formatRounded(value: number, digits = 3): string {
  const rounded = Number(value.toPrecision(digits));
  return rounded < 1_000 ? String(rounded) : formatNumber(rounded);
}

export function formatLatency(us: number): string {
  return us >= SECOND_US ? `${formatRounded(us / SECOND_US)} s` : `${formatRounded(us / 1_000)} ms`;
}

export function findMax(values: readonly (number | null)[]): number {
  return values.reduce<number>((max, value) => Math.max(max, value ?? 0), 0);
}
