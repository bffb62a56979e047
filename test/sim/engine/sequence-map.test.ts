import { describe, expect, it } from 'vitest';

import { SequenceMap } from '../../../src/sim/engine/sequence-map.ts';

describe('SequenceMap', () => {
  it('keeps each value until it is taken, however far apart the keys are', () => {
    const map = new SequenceMap<string>();
    const expected = new Map<number, string>();
    const wrong: number[] = [];
    for (let number = 1; number <= 20_000; number += 1) {
      map.set(number, `thing ${number}`);
      expected.set(number, `thing ${number}`);
      // One entry in seven is long-lived, and the rest are removed soon.
      const expiring = number - 3;
      if (expiring % 7 === 0) continue;
      if (map.take(expiring) !== expected.get(expiring)) wrong.push(expiring);
      expected.delete(expiring);
    }
    expect(map.size).toBe(expected.size);
    expect(map.entries()).toEqual([...expected]);
    for (const [number, value] of expected) if (map.take(number) !== value) wrong.push(number);
    expect(wrong).toEqual([]);
    expect(map.size).toBe(0);
  });

  it('keeps one value per key', () => {
    const map = new SequenceMap<string>();
    for (const number of [1, 17, 1025, 2049]) {
      map.set(number, 'old');
      map.set(number, 'new');
    }
    expect(map.entries().map(([, value]) => value)).toEqual(['new', 'new', 'new', 'new']);
    expect(map.take(2049)).toBe('new');
    expect(map.take(2049)).toBeUndefined();
    expect(map.size).toBe(3);
  });
});
