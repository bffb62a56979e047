import { describe, expect, it } from 'vitest';

import { RowAges } from '../../../../src/protocols/transactions/common/row-ages.ts';

/** The keys that are left after each cleaning. */
function leftOf(writes: readonly (readonly [string, number])[], cleanings: readonly number[]) {
  const ages = new RowAges();
  const table = new Map(writes);
  for (const [key, atUs] of writes) ages.written(key, atUs);
  return cleanings.map((oldUs) => {
    ages.clean(table, oldUs);
    return [...table.keys()].join('');
  });
}

describe('cleaning a table by the ages of its rows', () => {
  it('deletes what was written before the limit, and not what was written at it', () => {
    expect(
      leftOf(
        [
          ['a', 1],
          ['b', 2],
        ],
        [1, 2, 3],
      ),
    ).toEqual(['ab', 'b', '']);
  });

  it('goes by the last write of a row', () => {
    expect(
      leftOf(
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
