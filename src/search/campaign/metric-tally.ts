import type { Figure } from '../../protocols/index.ts';

/** A minimum or maximum, and the seed that produced it. */
interface Extreme {
  readonly value: number;
  readonly seed: string;
}

/** A histogram of one metric over many runs. It has bounded size and can be merged in any order. */
export interface MetricTally {
  readonly unit: Figure['unit'];
  /** Number of runs that measured the metric. */
  runs: number;
  /**
   * Number of runs by value. Values are rounded to three significant digits, which bounds the
   * number of keys.
   */
  readonly counts: Record<string, number>;
  lowest: Extreme;
  highest: Extreme;
}

/** Tallies keyed by `scenario/metric`. */
export type MetricTallies = Record<string, MetricTally>;

export function addMetrics(
  tallies: MetricTallies,
  scenario: string,
  seed: string,
  metrics: readonly Figure[],
): void {
  for (const { name, unit, value } of metrics)
    addMetric(tallies, `${scenario}/${name}`, toMetricTally(unit, value, seed));
}

export function toMetricTally(unit: Figure['unit'], value: number, seed: string): MetricTally {
  const one = { value, seed };
  return { unit, runs: 1, counts: { [String(roundValue(value))]: 1 }, lowest: one, highest: one };
}

export function mergeMetrics(total: MetricTallies, part: MetricTallies): void {
  for (const [name, tally] of Object.entries(part)) addMetric(total, name, tally);
}

function addMetric(tallies: MetricTallies, name: string, added: MetricTally): void {
  const sum = tallies[name];
  if (sum === undefined) {
    tallies[name] = { ...added, counts: { ...added.counts } };
    return;
  }
  sum.runs += added.runs;
  for (const [value, runs] of Object.entries(added.counts))
    sum.counts[value] = (sum.counts[value] ?? 0) + runs;
  sum.lowest = pickExtreme(sum.lowest, added.lowest, -1);
  sum.highest = pickExtreme(sum.highest, added.highest, 1);
}

/**
 * Returns the more extreme value. A tie goes to the smaller seed, so that the merge order does not
 * matter.
 */
function pickExtreme(a: Extreme, b: Extreme, sign: 1 | -1): Extreme {
  if (a.value !== b.value) return (a.value - b.value) * sign > 0 ? a : b;
  const first = a.seed.length - b.seed.length || (a.seed < b.seed ? -1 : 1);
  return first <= 0 ? a : b;
}

/** Returns a percentile, counted from the highest value down if `lowIsBad` is set. */
export function getPercentile(
  { runs, counts, lowest, highest }: MetricTally,
  percent: number,
  lowIsBad: boolean,
): number {
  const sign = lowIsBad ? -1 : 1;
  const sorted = Object.entries(counts)
    .map(([value, count]) => [Number(value), count] as const)
    .sort(([a], [b]) => (a - b) * sign);
  let left = Math.ceil((runs * percent) / 100);
  const [value] = sorted.find(([, count]) => (left -= count) <= 0) ?? sorted.at(-1)!;
  // The counted values are rounded, so one can lie beyond the exact extremes.
  return Math.min(Math.max(value, lowest.value), highest.value);
}

function roundValue(value: number): number {
  return Number(value.toPrecision(3));
}
