import { expect, it } from 'vitest';

import { coverPairs, type Row } from '../../../src/search/systematic/pairwise.ts';

const listPairs = (rows: readonly Row[]) =>
  new Set(
    rows.flatMap((row) =>
      row.flatMap((a, i) => row.slice(0, i).map((b, j) => [i, a, j, b].join())),
    ),
  );

it.each<[string, (row: Row) => boolean]>([
  ['independent values', () => true],
  ['values that exclude each other', ([a, b]) => !(a === 1 && b === 2)],
  ['a value that needs another', ([, b, , d]) => d !== 1 || b === 3],
  ['a value that is never valid', ([, , c]) => c !== 1],
])('covers every valid pair of %s, in few rows', (_, isValid) => {
  const sizes = [3, 4, 2, 3, 2];
  const all = sizes.reduce<number[][]>(
    (rows, size) =>
      rows.flatMap((row) => Array.from({ length: size }, (_, value) => [...row, value])),
    [[]],
  );
  const rows = coverPairs(sizes, isValid);
  expect(rows.every(isValid)).toBe(true);
  expect(listPairs(rows)).toEqual(listPairs(all.filter(isValid)));
  expect(rows.length).toBeLessThan(20);
});
