import { join } from 'node:path';

import { expect, test } from 'vitest';

import { redis, type RedisServerOptions } from '../../../src/services/servers/redis/index.ts';
import { getSimulatedReplies } from '../../conformance/redis/redis-wire.ts';
import { serviceWorld, type ServiceWorld } from '../runtime/service-world.ts';
import { linesOf } from './cluster-world.ts';

type Step = readonly [atMs: number, connection: string, ...command: (string | number)[]];

const project = join(import.meta.dirname, 'programs');

function createWorld(
  options: RedisServerOptions,
  steps: readonly Step[],
  others: readonly Step[] = [],
): ServiceWorld {
  const start = (list: readonly Step[]) => ({
    entry: join(project, 'redis-steps.cjs'),
    env: { STEPS: JSON.stringify(list) },
  });
  return serviceWorld({
    project,
    guard: false,
    servers: { cache: redis(options) },
    services: { app: start(steps), other: start(others) },
  });
}

async function run(world: ServiceWorld, seconds = 20): Promise<string[]> {
  await world.simulation.runAsync({ untilUs: seconds * 1_000_000 });
  expect(world.simulation.failures).toEqual([]);
  return linesOf(world);
}

test('a client whose machine is gone no longer takes a job after ten minutes', async () => {
  const steps: Step[] = [
    [660_000, 'a', 'RPUSH', 'jobs', 'job'],
    [661_000, 'a', 'LLEN', 'jobs'],
  ];
  const world = createWorld({}, steps, [[1, 'worker', 'BLPOP', 'jobs', 0]]);
  world.simulation.control(1_000_000, 'power loss', () => {
    world.disks.powerLoss(2);
  });
  expect(await run(world, 662)).toEqual(['660s a :1', '661s a :1']);
});

test('a server that restarts with data is loading at first', async () => {
  const world = createWorld({ persistence: 'always', loadingMs: 2_000 }, [
    [1, 'a', 'INCR', 'n'],
    [3_000, 'b', 'INCR', 'n'],
    [3_100, 'b', 'SELECT', 0],
    [5_000, 'b', 'INCR', 'n'],
  ]);
  world.simulation.control(1_000_000, 'kill', () => {
    world.hosts[0]!.crash('process-kill');
  });
  world.simulation.start(0, 2_000_000);
  expect(await run(world)).toEqual(['0s a :1', '3s b -LOADING', '3s b +OK', '5s b :2']);
});

test('a failed save in FLUSHALL does not block later writes', async () => {
  const world = createWorld({}, [
    [1, 'a', 'FLUSHALL'],
    [2_000, 'a', 'SET', 'k', 'v'],
  ]);
  const effect = { count: 0 };
  world.disks.addTrouble(0, { slowdown: 1, failSyncPpm: 1_000_000, stalled: false, effect });
  expect(await run(world, 3)).toEqual(['0s a +OK', '2s a +OK']);
  expect(effect.count).toBe(1);
});

test('an endless script blocks the server, which is busy after 5 s, until it is killed', async () => {
  const world = createWorld({}, [
    [1, 'a', 'EVAL', 'while true do end', 0],
    [1_000, 'b', 'GET', 'n'],
    [7_000, 'b', 'SCRIPT', 'KILL'],
    [8_000, 'b', 'INCR', 'n'],
  ]);
  expect((await run(world)).sort()).toEqual(['5s b -BUSY', '7s a -ERR', '7s b +OK', '8s b :1']);
  expect(world.simulation.limits.tolerated).toHaveLength(1);
});

test('a slow script that has written cannot be killed, and ends by itself', async () => {
  const script = `redis.call('incr', 'n') local start = redis.call('time')[1]
    while redis.call('time')[1] - start < 8 do end return 7`;
  const world = createWorld({}, [
    [1, 'a', 'EVAL', script, 0],
    [6_000, 'b', 'SCRIPT', 'KILL'],
  ]);
  expect(await run(world)).toEqual(['6s b -UNKILLABLE', '8s a :7']);
});

test('the server refuses clients above maxClients, and closes idle ones after CONFIG SET timeout', async () => {
  const world = createWorld({ maxClients: 1 }, [
    [1, 'a', 'CONFIG', 'SET', 'timeout', 2],
    [1_000, 'b', 'PING'],
    [5_000, 'c', 'PING'],
  ]);
  expect(await run(world)).toEqual([
    '0s a +OK',
    expect.stringMatching(/^1s b (-ERR|closed)/),
    '5s c +PONG',
  ]);
});

test('CLIENT PAUSE WRITE holds only writes, and CLIENT KILL closes the other connections', async () => {
  const world = createWorld({}, [
    [1, 'a', 'CLIENT', 'PAUSE', 3_000, 'WRITE'],
    [1_000, 'b', 'INCR', 'n'],
    [2_000, 'a', 'EXISTS', 'n'],
    [4_000, 'b', 'BLPOP', 'jobs', 0],
    [5_000, 'a', 'CLIENT', 'KILL', 'TYPE', 'normal'],
  ]);
  expect((await run(world)).sort()).toEqual([
    '0s a +OK',
    '2s a :0',
    '3s b :1',
    '5s a :1',
    '5s b closed',
  ]);
});

test.each([
  ['CONFIG SET maxmemory', ['CONFIG', 'SET', 'maxmemory', '1mb']],
  ['Redis Cluster', ['CLUSTER', 'SLOTS']],
  ['COPY', ['COPY', 'a', 'b']],
  ['MOVE', ['MOVE', 'a', 1]],
  ['ZINTERCARD', ['ZINTERCARD', 1, 'a']],
  ['DUMP', ['DUMP', 'a']],
  ['OBJECT', ['OBJECT', 'ENCODING', 'a']],
  ['CLIENT TRACKING', ['CLIENT', 'TRACKING', 'ON']],
  ['CONFIG GET dir', ['CONFIG', 'GET', 'dir']],
  ['redis.set_repl', ['EVAL', 'redis.set_repl(redis.REPL_NONE)', 0]],
])('%s makes the run inconclusive', async (feature, command) => {
  const world = createWorld({}, [[1, 'a', ...command]]);
  await run(world, 1);
  expect(world.simulation.limits.unsupported[0]!.feature).toContain(feature);
});

test('an expired key is announced after CONFIG SET notify-keyspace-events', async () => {
  const replies = await getSimulatedReplies([
    ['HELLO', '3'],
    ['CONFIG', 'SET', 'notify-keyspace-events', 'Ex'],
    ['SUBSCRIBE', '__keyevent@0__:expired'],
    ['SET', 'session', '1', 'PX', '10'],
    ['BLPOP', 'nothing', '1'],
  ]);
  expect(replies[4]).toMatch(/^>3.*expired.*session/s);
});

test('sets, keys, large hashes and Lua tables do not keep their insertion order', async () => {
  const names = Array.from({ length: 100 }, (_, at) => `name${at}`);
  const replies = await getSimulatedReplies([
    ['SADD', 'set', ...names],
    ['HSET', 'hash', ...names.flatMap((name) => [name, 'x'.repeat(65)])],
    ['HSET', 'small', ...names.flatMap((name) => [name, 'x'])],
    ['MSET', ...names.flatMap((name) => [name, 'x'])],
    ['SMEMBERS', 'set'],
    ['HKEYS', 'hash'],
    ['KEYS', 'name*'],
    [
      'EVAL',
      'local t = {} for _, n in ipairs(ARGV) do t[n] = 1 end return cjson.encode(t)',
      '0',
      ...names,
    ],
    ['HKEYS', 'small'],
    ['SSCAN', 'set', '0'],
  ]);
  const lists = replies.slice(4).map((reply) => reply.match(/name\d+/g)!);
  for (const list of lists.slice(0, 4)) {
    expect(list).not.toEqual(names);
    expect(list.toSorted()).toEqual(names.toSorted());
  }
  expect(lists[4]).toEqual(names);
  expect(lists[5]).toHaveLength(10);
});
