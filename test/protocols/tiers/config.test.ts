import { expect, it } from 'vitest';

import { tiers } from '../../../src/protocols/tiers/index.ts';
import { matchMessage } from '../../message.ts';
import { getConfigError } from '../config-error.ts';

it.each([
  [{ shop: { asks: { db: {} } } }, 'none'],
  [{ shop: null }, 'none'],
  [{ shop: { asks: { db: { timeout: 5 } } } }, matchMessage('tiers: shop: db: timeout', 5)],
  [{ shop: { thread: 5 } }, matchMessage('shop', '"thread"', '"threads"')],
  [{ shop: { asks: { db: { breaker: 'istio' } } } }, matchMessage('breaker', '"istio"', 'none')],
  [{ shop: { asks: { db: {}, stock: {} } } }, matchMessage('shop', 'db', 'stock')],
  [{ shop: { asks: { db: { keys: ['x'] } } } }, matchMessage('shop', 'keys')],
  [{ shop: { asks: { db: {} }, cache: {} } }, matchMessage('shop', 'cache')],
])('tiers %j: %s', (written, expected) => {
  const error = getConfigError(() => tiers.parseConfig({ tiers: written }, 3));
  expect(error).toEqual(expected);
});
