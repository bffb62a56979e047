import { describe, expect, it } from 'vitest';

import { Cache } from '../../src/resilience/cache.ts';

function cache(maxEntries = Infinity) {
  const clock = { nowUs: 0 };
  return { clock, one: new Cache<number>({ maxEntries, leaseUs: 100 }, () => clock.nowUs) };
}

describe('a cache', () => {
  it('knows nothing whose time is over', () => {
    const { one, clock } = cache();
    one.set('x', 1, 50);
    clock.nowUs = 49;
    expect(one.get('x')).toBe(1);
    clock.nowUs = 50;
    expect([one.get('x'), one.hits, one.misses]).toEqual([undefined, 1, 1]);
  });

  it('drops what was used the longest ago', () => {
    const { one } = cache(2);
    one.set('x', 1, 50);
    one.set('y', 2, 50);
    one.get('x');
    one.set('z', 3, 50);
    expect([one.get('x'), one.get('y'), one.get('z')]).toEqual([1, undefined, 3]);
  });

  it('lets one fill in what is missing, and nobody an old value', () => {
    const { one } = cache();
    const lease = one.lease('x')!;
    expect(one.lease('x')).toBeNull();
    one.delete('x');
    expect([one.fill('x', 1, 50, lease), one.get('x')]).toEqual([false, undefined]);
    expect([one.fill('x', 2, 50, one.lease('x')!), one.get('x')]).toEqual([true, 2]);
  });

  it('waits for nobody who does not come back', () => {
    const { one, clock } = cache();
    const lost = one.lease('x')!;
    clock.nowUs = 100;
    expect(one.lease('x')).not.toBeNull();
    expect(one.fill('x', 1, 50, lost)).toBe(false);
  });
});
