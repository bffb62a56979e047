import { describe, expect, it } from 'vitest';

import { BloomFilter } from '../../src/resilience/bloom-filter.ts';
import { Cache, type Eviction } from '../../src/resilience/cache.ts';
import { HashRing } from '../../src/resilience/hash-ring.ts';
import { Placement } from '../../src/resilience/placement.ts';
import { Popularity } from '../../src/resilience/popularity.ts';
import { nextDelivery, REDELIVERY_PRESETS } from '../../src/resilience/redelivery.ts';
import { RandomStream } from '../../src/sim/engine/random.ts';

const keys = (count: number): string[] => Array.from({ length: count }, (_, at) => `k${at}`);
const servers = ['a', 'b', 'c', 'd', 'e'];

describe('keys on a hash ring', () => {
  it('move only if their server is ejected', () => {
    const ring = new HashRing(servers);
    for (const key of keys(2_000)) {
      const before = ring.serverOf(key);
      const after = ring.serverOf(key, (server) => server === 2);
      if (before === 2) expect(after).not.toBe(2);
      else expect(after).toBe(before);
    }
  });

  it('are distributed more evenly with more points', () => {
    const unevenness = (points: number): number => {
      const ring = new HashRing(servers, points);
      const loads = new Array<number>(5).fill(0);
      for (const key of keys(20_000)) loads[ring.serverOf(key)]! += 1;
      return Math.max(...loads) / 4_000;
    };
    expect(unevenness(1)).toBeGreaterThan(1.5);
    expect(unevenness(1_000)).toBeLessThan(1.15);
  });

  it('return to their usual server if all servers are ejected', () => {
    const allEjected = (): boolean => true;
    for (const policy of ['ring', 'modulo'] as const) {
      const placement = new Placement(servers, policy);
      expect(placement.serverOf('x', allEjected)).toBe(placement.serverOf('x'));
    }
  });
});

describe('popularity', () => {
  it('draws the nth key 1/n as often as the first', () => {
    const popularity = new Popularity(100, 1);
    const stream = new RandomStream('1', 'keys');
    const drawn = new Array<number>(100).fill(0);
    for (let draw = 0; draw < 100_000; draw += 1) drawn[popularity.draw(stream)]! += 1;
    expect(drawn[0]! / drawn[9]!).toBeGreaterThan(9);
    expect(drawn[0]! / drawn[9]!).toBeLessThan(11);
    expect(popularity.shareOf(0)).toBeCloseTo(1 / 5.187, 3);
  });
});

describe('a full cache', () => {
  const hitsWith = (evicts: Eviction): number => {
    const clock = { nowUs: 0 };
    const cache = new Cache<number>({ maxEntries: 100, evicts, leaseUs: 1 }, () => clock.nowUs);
    const popularity = new Popularity(1_000, 1);
    const stream = new RandomStream('1', 'keys');
    for (let request = 0; request < 50_000; request += 1) {
      clock.nowUs += 1;
      const key = `k${popularity.draw(stream)}`;
      if (cache.get(key) === undefined) cache.set(key, request, 1_000_000);
    }
    return cache.hits / 50_000;
  };

  it('has a higher hit rate with TinyLFU than with LRU', () => {
    expect(hitsWith('tiny-lfu')).toBeGreaterThan(hitsWith('lru') + 0.05);
  });

  it('without eviction rejects new entries until one expires', () => {
    const clock = { nowUs: 0 };
    const cache = new Cache<number>(
      { maxEntries: 1, evicts: 'nothing', leaseUs: 1 },
      () => clock.nowUs,
    );
    expect([cache.set('x', 1, 50), cache.set('y', 2, 50), cache.set('x', 3, 50)]).toEqual([
      true,
      false,
      true,
    ]);
    clock.nowUs = 50;
    expect([cache.set('y', 2, 50), cache.get('x')]).toEqual([true, undefined]);
  });
});

describe('a Bloom filter', () => {
  it('has a false positive rate of about 1 in 120 with 10 bits per key', () => {
    const filter = new BloomFilter({ keys: 10_000, bitsPerKey: 10 });
    for (const key of keys(10_000)) filter.add(key);
    const wrong = keys(60_000)
      .slice(10_000)
      .filter((key) => filter.mayHave(key)).length;
    expect(wrong / 50_000).toBeGreaterThan(0.006);
    expect(wrong / 50_000).toBeLessThan(0.0105);
  });
});

describe('a failing message', () => {
  it.each([
    ['rocketmq', 17, 'set-aside'],
    ['rabbitmq', 21, 'set-aside'],
    ['spring-kafka', 10, 'dropped'],
  ] as const)('is delivered by %s %i times, then %s', (preset, attempts, atLast) => {
    const options = REDELIVERY_PRESETS[preset];
    expect(nextDelivery(options, attempts - 1).kind).toBe('again');
    expect(nextDelivery(options, attempts).kind).toBe(atLast);
  });

  it('gets increasing delays with RocketMQ', () => {
    const pauses = [1, 2, 3, 16].map((failed) => nextDelivery(REDELIVERY_PRESETS.rocketmq, failed));
    expect(pauses.map((next) => (next.kind === 'again' ? next.pauseUs / 1_000_000 : null))).toEqual(
      [10, 30, 60, 7200],
    );
  });
});
