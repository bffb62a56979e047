import { expect, it } from 'vitest';

import { tiers } from '../../../src/protocols/tiers/index.ts';
import { complaintOf } from '../complaint.ts';

it.each([
  [{ shop: { asks: { db: {} } } }, 'none'],
  [{ shop: null }, 'none'],
  [{ shop: { asks: { db: { timeout: 5 } } } }, /^tiers: shop: db: timeout is 5, not a duration/],
  [{ shop: { thread: 5 } }, /shop: a tier has no config key "thread"; did you mean "threads"\?/],
  [
    { shop: { asks: { db: { breaker: 'istio' } } } },
    /breaker is "istio"; write one of: none, resi/,
  ],
  [{ shop: { asks: { db: {}, stock: {} } } }, /shop cannot tell where keys live: db or stock/],
  [{ shop: { asks: { db: { keys: ['x'] } } } }, /shop knows of no tier where keys live that are/],
  [{ shop: { asks: { db: {} }, cache: {} } }, /shop has a cache that is nowhere/],
])('tiers %j: %s', (written, said) => {
  const complaint = complaintOf(() => tiers.parseConfig({ tiers: written }, 3));
  expect(complaint).toMatch(said);
});
