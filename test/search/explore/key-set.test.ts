import { expect, it } from 'vitest';

import { KeySet } from '../../../src/search/explore/key-set.ts';

it('finds every key after growing, including keys that collide', () => {
  const alike = Array.from({ length: 50 }, (_, index) => index * 2 ** 32);
  const many = Array.from({ length: 20_000 }, (_, index) => index * 7_919 + 1);
  const keys = [...alike, 2 ** 53 - 1, ...many];
  const set = new KeySet();
  expect(keys.filter((key) => !set.add(key))).toEqual([]);
  expect(keys.filter((key) => set.add(key))).toEqual([]);
  expect(set.size).toBe(keys.length);
});
