import { describe, expect, it } from 'vitest';

import { Cache } from '../../src/resilience/cache.ts';

function cache(maxEntries = Infinity) {
  const clock = { nowUs: 0 };
  return { clock, one: new Cache<number>({ maxEntries, leaseUs: 100 }, () => clock.nowUs) };
}

describe('a cache', () => {
  it('does not return expired entries', () => {
    const { one, clock } = cache();
    one.set('x', 1, 50);
    clock.nowUs = 49;
    expect(one.get('x')).toBe(1);
    clock.nowUs = 50;
    expect([one.get('x'), one.hits, one.misses]).toEqual([undefined, 1, 1]);
  });

  it('evicts the least recently used entry', () => {
    const { one } = cache(2);
    one.set('x', 1, 50);
    one.set('y', 2, 50);
    one.get('x');
    one.set('z', 3, 50);
    expect([one.get('x'), one.get('y'), one.get('z')]).toEqual([1, undefined, 3]);
  });

  it('grants one lease per missing key and rejects a fill after a delete', () => {
    const { one } = cache();
    const lease = one.lease('x')!;
    expect(one.lease('x')).toBeNull();
    one.delete('x');
    expect([one.fill('x', 1, 50, lease), one.get('x')]).toEqual([false, undefined]);
    expect([one.fill('x', 2, 50, one.lease('x')!), one.get('x')]).toEqual([true, 2]);
  });

  it('expires an unused lease', () => {
    const { one, clock } = cache();
    const lost = one.lease('x')!;
    clock.nowUs = 100;
    expect(one.lease('x')).not.toBeNull();
    expect(one.fill('x', 1, 50, lost)).toBe(false);
  });
});
