import { describe, expect, it } from 'vitest';

import { RESILIENCE4J_RETRY, Retry, type RetryOptions } from '../../src/resilience/retry.ts';
import { RandomStream } from '../../src/sim/engine/random.ts';

const retry = (options: Partial<RetryOptions>): Retry =>
  new Retry({ ...RESILIENCE4J_RETRY, ...options }, new RandomStream('1', 'retry'));

describe('a retry', () => {
  it('gives up after the last attempt, and doubles its delay if configured', () => {
    const one = retry({ attempts: 4, pauseUs: 100, doubles: true });
    expect([1, 2, 3, 4].map((failed) => one.pauseUs(failed))).toEqual([100, 200, 400, null]);
  });

  it('stays within its budget when all calls fail', () => {
    const one = retry({ budgetPercent: 20 });
    let retries = 0;
    for (let call = 0; call < 1_000; call += 1) {
      one.called();
      for (let failed = 1; one.pauseUs(failed) !== null; failed += 1) retries += 1;
    }
    expect(retries).toBeGreaterThanOrEqual(200);
    expect(retries).toBeLessThanOrEqual(210);
  });

  it('spreads simultaneous retries with jitter', () => {
    const one = retry({ jitter: true, pauseUs: 1_000_000 });
    const pauses = Array.from({ length: 100 }, () => one.pauseUs(1)!);
    expect(new Set(pauses).size).toBeGreaterThan(90);
  });
});
