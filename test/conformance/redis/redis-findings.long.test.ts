import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, it } from 'vitest';

import type { AofMode } from '../../../src/redis/persistence/append-only-file.ts';
import { OneRedis } from '../../redis/one-redis.ts';
import { AOF_OPTIONS, RealRedis } from './real-redis.ts';
import { findings, type FindingsServer, type RedisFindings } from './redis-findings.ts';
import { IS_RECORDING, REAL_SERVER_WITH_EXPIRY } from '../mode.ts';

const GOLDEN = new URL('../../golden/redis-7.0.15-findings.json', import.meta.url);
const recorded = (): RedisFindings => JSON.parse(readFileSync(GOLDEN, 'utf8')) as RedisFindings;

/** Adapts a simulated server to the interface that is also used for real ones. */
function simulated(aof: AofMode): Promise<FindingsServer> {
  const redis = new OneRedis({ aof });
  return Promise.resolve({
    send: (command) => Promise.resolve(redis.send(command)),
    wait: (ms) => {
      redis.wait(ms);
      return Promise.resolve();
    },
    restart: (downMs) => {
      redis.kill();
      redis.wait(downMs);
      redis.restart();
      return Promise.resolve();
    },
  });
}

let simulatedFindings: RedisFindings | null = null;
async function getSimulatedFindings(): Promise<RedisFindings> {
  return (simulatedFindings ??= await findings(simulated));
}

it('a plain SET and SET XX clear the TTL, so PTTL returns -1', async () => {
  expect(recorded().pttlAfterSet).toEqual([-1, -1]);
  expect((await getSimulatedFindings()).pttlAfterSet).toEqual(recorded().pttlAfterSet);
});

it('SIGKILL loses a key without an append-only file, but not with everysec, because the page cache survives', async () => {
  expect(recorded().afterKill).toEqual({ off: null, everysec: 'v', always: 'v' });
  expect((await getSimulatedFindings()).afterKill).toEqual(recorded().afterKill);
});

it('the TTL keeps running while the server is down', async () => {
  expect(recorded().elapsedWhileDown).toBe(true);
  expect((await getSimulatedFindings()).elapsedWhileDown).toBe(true);
});

it('a key exists until its TTL expires and is gone right after', async () => {
  expect(recorded().aroundDeadline).toEqual(['v', null]);
  expect((await getSimulatedFindings()).aroundDeadline).toEqual(recorded().aroundDeadline);
});

it('EVALSHA returns NOSCRIPT until the script is loaded, and again after a restart', async () => {
  expect((await getSimulatedFindings()).evalsha).toEqual(recorded().evalsha);
});

it('a real Redis server behaves the same', REAL_SERVER_WITH_EXPIRY, async () => {
  const servers: RealRedis[] = [];
  try {
    const real = await findings(async (aof) => {
      const server = new RealRedis(19_010 + servers.length, ...AOF_OPTIONS[aof]);
      servers.push(server);
      await server.start();
      return {
        send: (command) => server.send(command),
        wait: (ms) => pause(ms),
        restart: async (downMs) => {
          await server.kill();
          await pause(downMs);
          await server.start();
        },
      };
    });
    if (IS_RECORDING) writeFileSync(GOLDEN, `${JSON.stringify(real, null, 2)}\n`);
    expect(await getSimulatedFindings()).toEqual(real);
  } finally {
    for (const server of servers) await server.stop();
  }
});
