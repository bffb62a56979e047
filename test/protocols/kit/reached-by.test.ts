import { describe, expect, it } from 'vitest';

import { findQuorumValue } from '../../../src/protocols/kit/reached-by.ts';

describe('findQuorumValue', () => {
  it('returns the nth highest value', () => {
    const values = [4, -Infinity, 9, 4, 7];
    const sorted = [9, 7, 4, 4, -Infinity];
    expect(sorted.map((_, index) => findQuorumValue(index + 1, values))).toEqual(sorted);
  });
});
