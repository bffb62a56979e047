import { describe, expect, it } from 'vitest';

import { Arrivals, type ArrivalPlan, type RateStep } from '../../src/resilience/arrivals.ts';
import { RandomStream } from '../../src/sim/engine/random.ts';

const SECOND_US = 1_000_000;

function timesUs(plan: ArrivalPlan, untilUs: number): number[] {
  const arrivals = new Arrivals(plan, new RandomStream('1', 'arrivals'));
  const times: number[] = [];
  for (let atUs = arrivals.nextUs(); atUs < untilUs; atUs = arrivals.nextUs()) times.push(atUs);
  return times;
}

const paced = (steps: readonly RateStep[], changes: object = {}): ArrivalPlan => ({
  kind: 'rate',
  steps,
  spacing: 'random',
  burst: 1,
  ...changes,
});

const together = (atUs: number): number[] => new Array<number>(10).fill(atUs);

describe('arrivals', () => {
  it('at random times have the configured rate and a Poisson distribution', () => {
    const times = timesUs(paced([{ fromUs: 0, perSecond: 50 }]), 2_000 * SECOND_US);
    const counts = new Array<number>(2_000).fill(0);
    for (const atUs of times) counts[Math.floor(atUs / SECOND_US)]! += 1;
    const mean = times.length / counts.length;
    const variance = counts.reduce((sum, one) => sum + (one - mean) ** 2, 0) / counts.length;
    expect(mean).toBeGreaterThan(49.5);
    expect(mean).toBeLessThan(50.5);
    // In a Poisson process, the variance of the count equals its mean.
    expect(variance / mean).toBeGreaterThan(0.9);
    expect(variance / mean).toBeLessThan(1.1);
  });

  it('follow rate changes, including a rate of 0', () => {
    const steps = [
      { fromUs: SECOND_US, perSecond: 100 },
      { fromUs: 2 * SECOND_US, perSecond: 0 },
      { fromUs: 4 * SECOND_US, perSecond: 1_000 },
      { fromUs: 5 * SECOND_US, perSecond: 0 },
    ];
    const counts = [0, 0, 0, 0, 0, 0, 0];
    for (const atUs of timesUs(paced(steps, { spacing: 'even' }), 7 * SECOND_US))
      counts[Math.floor(atUs / SECOND_US)]! += 1;
    expect(counts).toEqual([0, 99, 0, 0, 1_000, 0, 0]);
  });

  it('come in bursts of the configured size', () => {
    const times = timesUs(
      paced([{ fromUs: 0, perSecond: 30 }], { spacing: 'even', burst: 10 }),
      SECOND_US,
    );
    expect(times).toEqual([...together(333_333), ...together(666_666)]);
  });

  it('replay recorded times', () => {
    expect(timesUs({ kind: 'recorded', atUs: [3, 3, 900] }, SECOND_US)).toEqual([3, 3, 900]);
  });
});
