import { expect, it } from 'vitest';

import {
  listUnchecked,
  mergeSkips,
  type SkipTally,
} from '../../../src/search/campaign/skip-tally.ts';

it('lists only the properties that every run skipped, in any order of runs', () => {
  const runs = [
    { once: null, never: 'b' },
    { once: 'a', never: 'a' },
  ];
  for (const order of [runs, runs.toReversed()]) {
    const total: SkipTally = {};
    for (const own of order) mergeSkips(total, { skips: { own } });
    expect(listUnchecked(total)).toEqual([{ scenario: 'own', property: 'never', reason: 'a' }]);
  }
});
