import { expect, it } from 'vitest';

import { estimateRemainingMs } from '../../../src/search/campaign/remaining-time.ts';

const FIRST = { done: 1, elapsedMs: 50 };

it.each([
  ['nothing before the first result', null, 0, 10, Infinity, undefined],
  ['the time limit before the first result', null, 0, 10, 100, 30],
  ['a rate without the start-up', FIRST, 3, 10, Infinity, 70],
  ['the seeds if they end first', FIRST, 3, 10, 1_000, 70],
  ['the time limit for endless seeds', FIRST, 3, Infinity, 100, 30],
])('uses %s', (_, first, done, seeds, timeMs, expected) => {
  expect(estimateRemainingMs(first, { done, elapsedMs: 70 }, { seeds, timeMs, workers: 1 })).toBe(
    expected,
  );
});
