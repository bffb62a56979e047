import { describe, expect, it } from 'vitest';

import { BREAKER_PRESETS, type BreakerPreset } from '../../src/resilience/breaker-presets.ts';
import {
  CircuitBreaker,
  type CircuitBreakerOptions,
} from '../../src/resilience/circuit-breaker.ts';

const SECOND_US = 1_000_000;

/** Creates a breaker with a manual clock. */
function breaker(options: CircuitBreakerOptions) {
  const clock = { nowUs: 0 };
  const one = new CircuitBreaker(options, () => clock.nowUs);
  const call = (outcome: 'well' | 'wrong' | 'ignored', tookUs = 0): boolean => {
    const permit = one.begin();
    if (permit === null) return false;
    clock.nowUs += tookUs;
    one.end(permit, outcome);
    return true;
  };
  return { one, clock, call };
}

describe('a circuit breaker', () => {
  it.each<[BreakerPreset, number]>([
    ['resilience4j', 100],
    ['hystrix', 20],
    ['sentinel', 5],
    ['opossum', 1],
  ])('with the %s preset opens after %i consecutive failures', (preset, opensAt) => {
    const { one, call } = breaker(BREAKER_PRESETS[preset]);
    let calls = 0;
    while (one.state === 'closed' && call('wrong')) calls += 1;
    expect(calls).toBe(opensAt);
    expect(call('well')).toBe(false);
  });

  it('opens at exactly 50% failures or only above, depending on the preset', () => {
    const half = (preset: BreakerPreset): string => {
      const { one, call } = breaker(BREAKER_PRESETS[preset]);
      for (let pair = 0; pair < 50; pair += 1) {
        call('well');
        call('wrong');
      }
      return one.state;
    };
    expect([half('hystrix'), half('sentinel')]).toEqual(['open', 'closed']);
  });

  it('admits a limited number of probes after the open time, and closes if they succeed', () => {
    const { one, clock, call } = breaker(BREAKER_PRESETS.resilience4j);
    while (call('wrong'));
    clock.nowUs += 60 * SECOND_US;
    const probes = Array.from({ length: 11 }, () => one.begin());
    expect(probes.filter((probe) => probe === null)).toHaveLength(1);
    for (const probe of probes) if (probe !== null) one.end(probe, 'well');
    expect(one.state).toBe('closed');
  });

  it('opens again when a probe fails', () => {
    const { one, clock, call } = breaker(BREAKER_PRESETS.hystrix);
    while (call('wrong'));
    clock.nowUs += 5 * SECOND_US;
    expect([call('wrong'), one.state, call('well')]).toEqual([true, 'open', false]);
  });

  it('frees the slot of an ignored probe', () => {
    const { one, clock, call } = breaker(BREAKER_PRESETS.hystrix);
    while (call('wrong'));
    clock.nowUs += 5 * SECOND_US;
    expect([call('ignored'), call('well'), one.state]).toEqual([true, true, 'closed']);
  });

  it('ignores the results of calls from before its last state change', () => {
    const { one, clock, call } = breaker(BREAKER_PRESETS.hystrix);
    const early = one.begin()!;
    while (call('wrong'));
    clock.nowUs += 5 * SECOND_US;
    one.begin();
    one.end(early, 'well');
    expect(one.state).toBe('half-open');
  });

  it('opens on slow calls even if they succeed', () => {
    const { one, call } = breaker({ ...BREAKER_PRESETS.resilience4j, slowUs: SECOND_US });
    while (call('well', 2 * SECOND_US));
    expect(one.state).toBe('open');
  });

  it('forgets failures that have left the window', () => {
    const { one, clock, call } = breaker(BREAKER_PRESETS.hystrix);
    for (let count = 0; count < 19; count += 1) call('wrong');
    clock.nowUs += 10 * SECOND_US;
    for (let count = 0; count < 19; count += 1) call('wrong');
    expect(one.state).toBe('closed');
  });
});
