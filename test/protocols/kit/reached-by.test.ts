import { describe, expect, it } from 'vitest';

import { reachedBy } from '../../../src/protocols/kit/reached-by.ts';

describe('the highest number that so many reach', () => {
  it('is that of the last of them when the highest come first', () => {
    const values = [4, -Infinity, 9, 4, 7];
    const sorted = [9, 7, 4, 4, -Infinity];
    expect(sorted.map((_, place) => reachedBy(place + 1, values))).toEqual(sorted);
  });
});
