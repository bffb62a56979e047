import { describe, expect, it } from 'vitest';

import {
  addFigures,
  mergeFigures,
  valueWithin,
  type FigureTallies,
} from '../../../src/search/campaign/figure-tally.ts';

function talliesOf(runs: readonly (readonly [seed: string, value: number])[]): FigureTallies {
  const tallies: FigureTallies = {};
  for (const [seed, value] of runs)
    addFigures(tallies, 'store', seed, [{ name: 'outage-max', unit: 'us', value }]);
  return tallies;
}

const RUNS = Array.from({ length: 200 }, (_, index) => [String(index + 1), index + 1] as const);

describe('a metric tally', () => {
  it('gives the median, the 99th percentile, and the extremes with their seeds', () => {
    const figure = talliesOf(RUNS)['store/outage-max']!;
    expect(figure.runs).toBe(200);
    expect([valueWithin(figure, 50, false), valueWithin(figure, 99, false)]).toEqual([100, 198]);
    expect([figure.highest, figure.lowest]).toEqual([
      { value: 200, seed: '200' },
      { value: 1, seed: '1' },
    ]);
  });

  it('counts percentiles from the top if low values are bad', () => {
    expect(valueWithin(talliesOf(RUNS)['store/outage-max']!, 99, true)).toBe(3);
  });

  it('breaks a tie with the smallest seed', () => {
    const figure = talliesOf([
      ['10', 7],
      ['9', 7],
      ['11', 7],
    ])['store/outage-max']!;
    expect(figure.highest.seed).toBe('9');
  });

  it('does not depend on the merge order', () => {
    const [some, others] = [RUNS.slice(0, 70), RUNS.slice(70)].map(talliesOf) as [
      FigureTallies,
      FigureTallies,
    ];
    const total: FigureTallies = {};
    mergeFigures(total, others);
    mergeFigures(total, some);
    expect(total).toEqual(talliesOf(RUNS));
  });

  it('rounds values to keep the histogram small', () => {
    const many = Array.from({ length: 5_000 }, (_, at) => [String(at), 1_000_000 + at] as const);
    const { counts } = talliesOf(many)['store/outage-max']!;
    expect(Object.keys(counts).length).toBeLessThan(10);
  });
});
