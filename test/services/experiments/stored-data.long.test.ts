import { expect, test } from 'vitest';

import { mongodb, redis } from '../../../src/api/services.ts';
import {
  readStoredData,
  writeStoredNumber,
} from '../../../src/services/experiments/stores/stored-data.ts';
import type { Client } from '../define/service-runs.ts';
import { withStores } from './with-stores.ts';

const fillRedis: Client = async ({ redis, wait }) => {
  await wait('500ms');
  await redis('cache', 'SET', 'count', 5, 'EX', 600);
  await redis('cache', 'HSET', 'item', 'stock', 3, 'key', 'k', 'code', '007');
  await redis('cache', 'SET', 'json', '{"a":[1]}');
  await redis('cache', 'RPUSH', 'list', 'b', '9007199254740993');
  await redis('cache', 'SET', 'raw', Buffer.from([255, 0]));
  await redis('cache', 'SADD', 'set', 'b', 'a');
  await redis('cache', 'XADD', 'stream', '1-1', 'n', 2);
  await redis('cache', 'ZADD', 'zset', 1.5, 'm');
};

test.for([
  ['one server', { password: 'secret' }],
  ['replicas', { replicas: 2 }],
  ['a cluster', { cluster: 3 }],
] as const)('reads and changes Redis with %s', async ([, options]) => {
  await withStores({ services: { cache: redis(options) }, client: fillRedis }, (world, phase) => {
    const { responseCount } = phase.prober!;
    const countCalls = (): number =>
      phase.calls.filter(({ from }) => from === phase.prober!.host.id).length;
    const [callCount, startUs] = [countCalls(), world.simulation.nowUs];
    const read = () =>
      readStoredData(world)['cache']!.toSorted((a, b) =>
        String(a['key']).localeCompare(String(b['key'])),
      );
    const rows = read();
    expect(rows).toEqual([
      { key: 'count', value: 5 },
      { key: 'item', stock: 3, 'field:key': 'k', code: '007' },
      { key: 'json', value: { a: [1] } },
      { key: 'list', value: ['b', '9007199254740993'] },
      { key: 'raw', value: 'ff00' },
      { key: 'set', value: ['a', 'b'] },
      { key: 'stream', value: [{ id: '1-1', fields: { n: 2 } }] },
      { key: 'zset', value: [{ member: 'm', score: 1.5 }] },
    ]);
    expect(world.simulation.nowUs - startUs).toBeLessThan(200_000);
    expect(writeStoredNumber(world, 'cache', rows[0]!, 'value', 1)).toBe(true);
    expect(writeStoredNumber(world, 'cache', rows[1]!, 'stock', 0)).toBe(true);
    expect(writeStoredNumber(world, 'cache', rows[2]!, 'value', 1)).toBe(false);
    expect(writeStoredNumber(world, 'cache', { key: 'other' }, 'value', 1)).toBe(false);
    expect(read().slice(0, 2)).toMatchObject([{ value: 1 }, { stock: 0 }]);
    expect([countCalls(), phase.prober!.responseCount]).toEqual([callCount, responseCount]);
  });
});

test('leaves out a server that is down or does not respond', async () => {
  const services = { cache: redis(), down: redis(), paused: redis() };
  const client: Client = async ({ redis }) => {
    await redis('cache/2', 'SET', 'a', 'b');
  };
  await withStores({ services, client }, (world, phase) => {
    const findHost = (name: string) => world.simulation.hosts.find((host) => host.name === name)!;
    phase.act('disturb', () => {
      findHost('down').keptDown = true;
      findHost('down').crash('exit', 'test');
      findHost('paused').pause();
    });
    phase.wait(1_000);
    expect(readStoredData(world)).toEqual({ cache: [], 'cache/2': [{ key: 'a', value: 'b' }] });
  });
});

test.for([{}, { members: 3 }])('reads and changes MongoDB with %o', async (options) => {
  const id = 'a'.repeat(24);
  const client: Client = async ({ mongodb }) => {
    const insert = (database: string, name: string, ...documents: object[]) =>
      mongodb('db', database, { insert: name, documents });
    await insert('shop', 'items', {
      _id: { $oid: id },
      stock: 5,
      at: new Date(5),
      raw: Buffer.from([1]),
    });
    await insert('shop', 'log', ...Array.from({ length: 2_001 }, (_, n) => ({ _id: n })));
    await insert('audit', 'log', { _id: 1 });
  };
  await withStores({ services: { db: mongodb(options) }, client, duration: '20s' }, (world) => {
    const data = readStoredData(world);
    const item = { _id: id, stock: 5, at: '1970-01-01T00:00:00.005Z', raw: '01' };
    expect(Object.keys(data)).toEqual(['db.audit.log', 'db.items', 'db.shop.log']);
    expect(data['db.items']).toEqual([item]);
    expect(data['db.shop.log']).toHaveLength(2_000);
    expect(writeStoredNumber(world, 'db.items', item, 'stock', 1)).toBe(true);
    expect(readStoredData(world)['db.items']).toEqual([{ ...item, stock: 1 }]);
  });
});
