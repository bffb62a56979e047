import { describe, expect, it } from 'vitest';

import { Numbered } from '../../../src/sim/engine/numbered.ts';

describe('SequenceMap', () => {
  it('keeps each value until it is taken, however far apart the keys are', () => {
    const things = new Numbered<string>();
    const expected = new Map<number, string>();
    const wrong: number[] = [];
    for (let number = 1; number <= 20_000; number += 1) {
      things.set(number, `thing ${number}`);
      expected.set(number, `thing ${number}`);
      // One entry in seven is long-lived, and the rest are removed soon.
      const goes = number - 3;
      if (goes % 7 === 0) continue;
      if (things.take(goes) !== expected.get(goes)) wrong.push(goes);
      expected.delete(goes);
    }
    expect(things.size).toBe(expected.size);
    expect(things.entries()).toEqual([...expected]);
    for (const [number, thing] of expected) if (things.take(number) !== thing) wrong.push(number);
    expect(wrong).toEqual([]);
    expect(things.size).toBe(0);
  });

  it('keeps one value per key', () => {
    const things = new Numbered<string>();
    for (const number of [1, 17, 1025, 2049]) {
      things.set(number, 'old');
      things.set(number, 'new');
    }
    expect(things.entries().map(([, thing]) => thing)).toEqual(['new', 'new', 'new', 'new']);
    expect(things.take(2049)).toBe('new');
    expect(things.take(2049)).toBeUndefined();
    expect(things.size).toBe(3);
  });
});
