import { describe, expect, it } from 'vitest';

import { Balancer, type BalancerOptions } from '../../src/resilience/balancer.ts';
import { EJECTION_PRESETS } from '../../src/resilience/outlier-ejection.ts';
import { RandomStream } from '../../src/sim/engine/random.ts';

const MINUTE_US = 60_000_000;

function balancer(servers: number, options: Partial<BalancerOptions>) {
  const clock = { nowUs: 0 };
  const one = new Balancer(
    servers,
    { policy: 'round-robin', ejection: null, ...options },
    new RandomStream('1', 'balancer'),
    () => clock.nowUs,
  );
  /** Sends requests and returns how many each server got. The servers in `failing` fail. */
  const spread = (requests: number, failing: readonly number[] = []): number[] => {
    const got = new Array<number>(servers).fill(0);
    for (let count = 0; count < requests; count += 1) {
      const server = one.begin();
      got[server]! += 1;
      one.end(server, !failing.includes(server));
    }
    return got;
  };
  return { one, clock, spread };
}

describe('a balancer', () => {
  it('distributes requests evenly with round-robin', () => {
    expect(balancer(3, {}).spread(9)).toEqual([3, 3, 3]);
  });

  it('picks the least loaded of all servers, or of two random ones', () => {
    const { one } = balancer(4, { policy: 'least-requests' });
    expect([one.begin(), one.begin(), one.begin(), one.begin()]).toEqual([0, 1, 2, 3]);
    // Balls into bins: the maximum load is about log log n with two choices, and log n / log log n
    // with one.
    const fullest = (policy: 'random' | 'two-choices'): number => {
      const { one: many } = balancer(10_000, { policy });
      for (let ball = 0; ball < 10_000; ball += 1) many.begin();
      return Math.max(...many.active);
    };
    expect(fullest('two-choices')).toBe(3);
    expect(fullest('random')).toBeGreaterThanOrEqual(6);
  });

  it('ejects a failing server for longer each time', () => {
    const { clock, spread } = balancer(10, { ejection: EJECTION_PRESETS.envoy });
    expect(spread(1_000, [4])[4]).toBe(5);
    clock.nowUs += MINUTE_US / 2;
    expect(spread(1_000, [4])[4]).toBe(5);
    clock.nowUs += MINUTE_US / 2;
    expect(spread(1_000, [4])[4]).toBe(0);
  });

  it('lowers the multiplier of Envoy at each check that finds the server healthy', () => {
    const { clock, spread } = balancer(10, { ejection: EJECTION_PRESETS.envoy });
    /** Ejects a server at this time, and returns the time at which it is back. */
    const eject = (seconds: number): number => {
      clock.nowUs = seconds * 1_000_000;
      spread(100, [4]);
      while (spread(10)[4] === 0) clock.nowUs += 1_000_000;
      return clock.nowUs / 1_000_000;
    };
    // The multipliers are 1, 2, 3, 3 - 1 + 1 and 1. A server returns only at a check.
    expect([1, 40, 109, 210, 400].map(eject)).toEqual([40, 100, 200, 300, 430]);
  });

  // Each expectation was observed with nginx 1.22.1.
  it('follows the passive health checks of nginx', () => {
    const { one, clock, spread } = balancer(2, { ejection: EJECTION_PRESETS.nginx });
    one.end(one.begin(), false, true);
    expect(spread(10)).toEqual([5, 5]);
    expect(spread(10, [0])).toEqual([1, 9]);
    expect(one.rejectsRequests()).toBe(false);
    spread(1, [1]);
    expect(one.rejectsRequests()).toBe(true);
    clock.nowUs += 11_000_000;
    const probed = [one.begin(), one.begin()];
    expect(one.rejectsRequests()).toBe(true);
    for (const server of probed) one.end(server, true);
    expect(spread(10)).toEqual([5, 5]);

    const single = balancer(1, { ejection: EJECTION_PRESETS.nginx });
    single.spread(1, [0]);
    expect(single.one.rejectsRequests()).toBe(false);
  });

  it('limits ejections when all servers fail, or falls back to using all of them', () => {
    const failing = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9];
    const capped = balancer(10, { ejection: EJECTION_PRESETS.envoy });
    expect(capped.spread(1_000, failing).filter((got) => got > 100)).toHaveLength(9);
    const free = balancer(10, { ejection: EJECTION_PRESETS.twemproxy });
    expect(free.spread(1_000, failing).every((got) => got > 90)).toBe(true);
  });
});
