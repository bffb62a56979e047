import { expect, it } from 'vitest';

import { ReplayWindow } from '../../../../src/protocols/locks/common/index.ts';

it('accepts reordered numbers once, and no copy whose record is gone', () => {
  const window = new ReplayWindow(3);
  const accepted = [2, 1, 2, 5, 7, 6, 1, 2, 3, 7, 8].filter((number) => window.accept(number));
  expect([accepted, window.size]).toEqual([[2, 1, 5, 7, 6, 8], 3]);
});
