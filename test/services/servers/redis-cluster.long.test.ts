import { join } from 'node:path';

import { expect, test } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import type { RedisServerOptions } from '../../../src/services/servers/redis/index.ts';
import { runServices } from '../define/run-services.ts';
import { redisClusterWorld } from './redis-cluster-world.ts';

const packages = join(import.meta.dirname, '../../packages');
const programs = join(import.meta.dirname, 'programs');
const FIRST_SHARD = 'slots 0-5460';

function createCounterWorld(options: RedisServerOptions = {}) {
  const entry = join(packages, 'programs/redis-cluster-counter.cjs');
  return redisClusterWorld(options, packages, { entry });
}

function createStepWorld(...steps: readonly (readonly (string | number)[])[]) {
  const entry = join(programs, 'redis-steps.cjs');
  return redisClusterWorld({}, programs, { entry, env: { STEPS: JSON.stringify(steps) } });
}

test('live resharding moves slots and loses no write', async () => {
  const { simulation, lines } = createCounterWorld({ reshardEveryMs: 500 });
  await simulation.runAsync({ untilUs: 7_000_000 });
  expect(lines()[0]).toBe('lost 0, failed 0');
  expect(parseInt(lines()[1]!)).toBeGreaterThan(3);
});

test('a planned failover promotes the replica and loses no write', async () => {
  const { simulation, primaries, lines } = createCounterWorld();
  simulation.control(3_000_000, 'failover', () => {
    primaries.requestFailover({ primary: 0, shard: FIRST_SHARD });
  });
  await simulation.runAsync({ untilUs: 7_000_000 });
  expect(primaries.find('cache', FIRST_SHARD)).toBe(3);
  expect(lines()[0]).toBe('lost 0, failed 0');
});

test('a killed master is replaced, and comes back as a replica', async () => {
  const { simulation, hosts, primaries, lines } = createStepWorld(
    [1, 'a@cache1', 'INCR', 'b'],
    [8_100, 'b@cache1', 'INCR', 'b'],
    [8_200, 'c@cache4', 'INCR', 'b'],
  );
  simulation.control(1_000_000, 'kill', () => {
    hosts[0]!.crash('process-kill');
  });
  simulation.start(0, 7_000_000);
  await simulation.runAsync({ untilUs: 10_000_000 });
  expect(lines()).toEqual(['0s a@cache1 :1', '8s b@cache1 -MOVED', '8s c@cache4 :2']);
  expect(primaries.find('cache', FIRST_SHARD)).toBe(3);
});

test('a master in a minority stops taking writes, and no replica is promoted', async () => {
  const { simulation, hosts, primaries, lines } = createStepWorld(
    [2_000, 'a@cache1', 'INCR', 'b'],
    [5_000, 'a@cache1', 'INCR', 'b'],
  );
  simulation.control(1_000_000, 'kill', () => {
    for (const host of hosts.slice(1, 3)) host.crash('process-kill');
  });
  await simulation.runAsync({ untilUs: 15_000_000 });
  expect(lines()).toEqual(['2s a@cache1 :1', '5s a@cache1 -CLUSTERDOWN']);
  expect(primaries.tenures).toHaveLength(3);
});

test('WAIT is not redirected, even while the cluster is down', async () => {
  const { simulation, hosts, lines } = createStepWorld(
    ...[1, 2, 3].map((number) => [1, `a@cache${number}`, 'WAIT', 2, 500]),
    [900, 'a@cache1', 'WAIT', 2, 5_200],
  );
  simulation.control(1_000_000, 'kill', () => {
    for (const host of hosts.slice(1, 3)) host.crash('process-kill');
  });
  await simulation.runAsync({ untilUs: 7_000_000 });
  expect(lines().toSorted()).toEqual([
    '0s a@cache1 :1',
    '0s a@cache2 :1',
    '0s a@cache3 :1',
    '6s a@cache1 :1',
  ]);
});

test('test code reaches every shard by the name of the service', async () => {
  const found: unknown[] = [];
  await runServices({
    services: { cache: redis({ cluster: 3 }) },
    async client({ redis: query }) {
      for (const key of ['a', 'b', 'c']) await query('cache', 'SET', key, key);
      found.push(
        await query('cache', 'GET', 'a'),
        await query('cache', 'DBSIZE'),
        await query('cache1', 'KEYS', '*'),
      );
    },
    clients: 1,
    duration: '1s',
  });
  expect(found).toEqual(['a', 3, ['b']]);
});

test('the options of a cluster are rejected without one', () => {
  expect(() => redis({ reshardEveryMs: 100 })).toThrow('cluster: 3');
});
