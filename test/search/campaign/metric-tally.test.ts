import { describe, expect, it } from 'vitest';

import {
  addMetrics,
  mergeMetrics,
  getPercentile,
  type MetricTallies,
} from '../../../src/search/campaign/metric-tally.ts';

function buildTallies(runs: readonly (readonly [seed: string, value: number])[]): MetricTallies {
  const tallies: MetricTallies = {};
  for (const [seed, value] of runs)
    addMetrics(tallies, 'store', seed, [{ name: 'outage-max', unit: 'us', value }]);
  return tallies;
}

const RUNS = Array.from({ length: 200 }, (_, index) => [String(index + 1), index + 1] as const);

describe('a metric tally', () => {
  it('gives the median, the 99th percentile, and the extremes with their seeds', () => {
    const metric = buildTallies(RUNS)['store/outage-max']!;
    expect(metric.runs).toBe(200);
    expect([getPercentile(metric, 50, false), getPercentile(metric, 99, false)]).toEqual([
      100, 198,
    ]);
    expect([metric.highest, metric.lowest]).toEqual([
      { value: 200, seed: '200' },
      { value: 1, seed: '1' },
    ]);
  });

  it('counts percentiles from the top if low values are bad', () => {
    expect(getPercentile(buildTallies(RUNS)['store/outage-max']!, 99, true)).toBe(3);
  });

  it('keeps a rounded percentile between the extremes', () => {
    const metric = buildTallies([
      ['1', 1_004],
      ['2', 1_897],
    ])['store/outage-max']!;
    expect([getPercentile(metric, 99, false), getPercentile(metric, 99, true)]).toEqual([
      1_897, 1_004,
    ]);
  });

  it('breaks a tie with the smallest seed', () => {
    const metric = buildTallies([
      ['10', 7],
      ['9', 7],
      ['11', 7],
    ])['store/outage-max']!;
    expect(metric.highest.seed).toBe('9');
  });

  it('does not depend on the merge order', () => {
    const [some, others] = [RUNS.slice(0, 70), RUNS.slice(70)].map(buildTallies) as [
      MetricTallies,
      MetricTallies,
    ];
    const total: MetricTallies = {};
    mergeMetrics(total, others);
    mergeMetrics(total, some);
    expect(total).toEqual(buildTallies(RUNS));
  });

  it('rounds values to keep the histogram small', () => {
    const many = Array.from(
      { length: 5_000 },
      (_, index) => [String(index), 1_000_000 + index] as const,
    );
    const { counts } = buildTallies(many)['store/outage-max']!;
    expect(Object.keys(counts).length).toBeLessThan(10);
  });
});
