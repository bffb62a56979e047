import { expect, it } from 'vitest';

import { selectPart } from './select-part.ts';

it('puts each case in exactly one part', () => {
  const parts = ['1-of-3', '2-of-3', '3-of-3'].map((part) => selectPart([1, 2, 3, 4], part));
  expect(parts).toEqual([[1, 4], [2], [3]]);
});
