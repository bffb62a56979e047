import { expect, test } from 'vitest';

import { mongodb, redis } from '../../../src/api/services.ts';
import { runServices } from '../define/run-services.ts';
import { runQueries } from './run-queries.ts';

const containing = (text: string): unknown => expect.stringContaining(text);

test('redis() logs in and decodes every kind of reply', async () => {
  const cache = redis({ password: 'secret', port: 7000 });
  const results = await runQueries({ cache }, ({ redis }) => [
    () => redis('cache', 'HSET', 'user', 'name', 'Zoë\r\n', 'age', 7),
    () => redis('cache', 'hgetall', 'user'),
    () => redis('cache', 'HMGET', 'user', 'age', 'town'),
    () => redis('cache/2', 'EXISTS', 'user'),
    () => redis('cache', 'GET', 'user'),
    () => redis('cache', 'GET user'),
    () => redis('cache', 'GET', undefined as never),
    () => redis('store', 'PING'),
  ]);
  expect(results).toEqual([
    2,
    { name: 'Zoë\r\n', age: '7' },
    ['7', null],
    0,
    containing('WRONGTYPE'),
    containing('each word'),
    containing('undefined'),
    containing('of: cache'),
  ]);
});

test('mongodb() finds, aggregates and runs commands', async () => {
  const id = 'a'.repeat(24);
  const first = { _id: { $oid: id }, at: new Date(5), tags: ['x'] };
  const documents = [first, ...Array.from({ length: 150 }, (_, n) => ({ n }))];
  const results = await runQueries({ db: mongodb() }, ({ mongodb }) => [
    () => mongodb('db', 'shop', { insert: 'orders', documents }),
    () => mongodb('db', 'shop.orders', { _id: id }),
    async () => (await mongodb('db', 'shop.orders')).length,
    () => mongodb('db', 'shop.orders', [{ $match: { n: { $lt: 3 } } }, { $count: 'count' }]),
    () => mongodb('db', 'shop', { insert: 'orders', documents: [first] }),
    () => mongodb('db', 'orders', { status: 'paid' }),
    () => mongodb('db', 'shop.orders', { n: undefined }),
  ]);
  expect(results).toMatchObject([
    [{ n: 151 }],
    [{ ...first, _id: id }],
    151,
    [{ count: 3 }],
    containing('E11000'),
    containing('database.collection'),
    containing('undefined'),
  ]);
});

test('a read of mongodb() sees one state', async () => {
  const documents = Array.from({ length: 20 }, () => ({ n: 0 }));
  const move = { findAndModify: 'orders', sort: { n: 1 }, update: { $inc: { n: 1 } } };
  const indexes = [{ key: { n: 1 }, name: 'n' }];
  const counts = new Set<number>();
  await runServices({
    services: { db: mongodb() },
    async client({ mongodb }) {
      await mongodb('db', 'shop', { createIndexes: 'orders', indexes });
      await mongodb('db', 'shop', { insert: 'orders', documents });
      // A scan of the index that yields would visit a moved document twice.
      const read = async () =>
        counts.add((await mongodb('db', 'shop.orders', { n: { $gte: 0 } })).length);
      for (let round = 0; round < 10; round += 1)
        await Promise.all([
          read(),
          read(),
          mongodb('db', 'shop', move),
          mongodb('db', 'shop', move),
        ]);
    },
  });
  expect([...counts]).toEqual([documents.length]);
});

test('an invariant over a collection that does not exist is not exercised', async () => {
  const { properties } = await runServices({
    services: { db: mongodb() },
    invariants: { empty: async ({ mongodb }) => (await mongodb('db', 'shop.order')).length === 0 },
  });
  expect(properties[0]).toMatchObject({ verdict: 'vacuous', sentence: containing('shop.order') });
});

test('a query fails while its server is down', async () => {
  let code: unknown;
  await runServices({
    services: { cache: redis() },
    faults: [{ at: '1s', kind: 'kill', target: 'cache', for: '1s' }],
    async client({ redis, wait }) {
      await wait('1500ms');
      await redis('cache', 'PING').catch((error: NodeJS.ErrnoException) => (code = error.code));
    },
  });
  expect(code).toBe('ECONNREFUSED');
});
