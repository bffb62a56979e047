import { describe, expect, it } from 'vitest';

import { RowAges } from '../../../../src/protocols/transactions/common/row-ages.ts';

/** Returns the remaining keys after each cleanup. */
function listRemaining(
  writes: readonly (readonly [string, number])[],
  cleanings: readonly number[],
) {
  const ages = new RowAges();
  const table = new Map(writes);
  for (const [key, atUs] of writes) ages.written(key, atUs);
  return cleanings.map((oldUs) => {
    ages.clean(table, oldUs);
    return [...table.keys()].join('');
  });
}

describe('cleaning up rows by age', () => {
  it('deletes rows written before the limit, but not at it', () => {
    expect(
      listRemaining(
        [
          ['a', 1],
          ['b', 2],
        ],
        [1, 2, 3],
      ),
    ).toEqual(['ab', 'b', '']);
  });

  it('uses the last write of each row', () => {
    expect(
      listRemaining(
        [
          ['a', 1],
          ['b', 2],
          ['a', 5],
        ],
        [3, 6],
      ),
    ).toEqual(['a', '']);
  });
});
