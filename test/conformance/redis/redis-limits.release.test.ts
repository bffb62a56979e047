import { setTimeout as pause } from 'node:timers/promises';
import { expect, it } from 'vitest';

import { RealRedis } from './real-redis.ts';
import {
  CHOOSING_POLICIES,
  EVICTED_KEYS,
  EVICTED_VALUE,
  LIMITED_SEQUENCES,
  REASONS,
  RECORDING,
  SEQUENCES,
  getSimulatedRows,
  counted,
  type Reason,
} from './redis-limits.ts';
import { beforeAndAfter } from './redis-aof-failure.ts';
import { SHORT_MS, normalizeReply } from './redis-replies.ts';
import { RETRY_AFTER_STALL } from '../mode.ts';
import { updateRecording } from '../recordings.ts';

const DATABASES = ['--databases', String(LIMITED_SEQUENCES)];

async function withServer<T>(
  options: readonly string[],
  use: (server: RealRedis) => Promise<T>,
  port = 19_040,
): Promise<T> {
  const server = new RealRedis(port, ...options);
  server.savesAsInstalled = options.length === 0;
  try {
    await server.start();
    return await use(server);
  } finally {
    await server.stop();
  }
}

async function limit(server: RealRedis, reason: Reason): Promise<void> {
  if (reason === 'memory') {
    await server.send(['CONFIG', 'SET', 'maxmemory', '1']);
    return;
  }
  server.limitFiles(1);
  await server.send(['BGSAVE']);
  while (!(await server.persistence()).includes('rdb_last_bgsave_status:err')) await pause(10);
}

function getRealRejections(reason: Reason): Promise<string[][]> {
  return withServer([...DATABASES, '--save', '3600 1000000'], async (server) => {
    for (const index of SEQUENCES) {
      await server.send(['SELECT', String(index)]);
      await Promise.all(beforeAndAfter(index)[0].map((command) => server.send(command)));
    }
    await limit(server, reason);
    await pause(2 * SHORT_MS);
    const all: string[][] = [];
    for (const index of SEQUENCES) {
      await server.send(['SELECT', String(index)]);
      const replies: string[] = [];
      for (const command of beforeAndAfter(index)[1])
        replies.push(normalizeReply(command, await server.send(command)));
      all.push(replies);
    }
    return all;
  });
}

function changesInReal(): Promise<string[][]> {
  return withServer(DATABASES, async (server) => {
    const changes = async (): Promise<number> =>
      Number(/rdb_changes_since_last_save:(\d+)/.exec(await server.persistence())![1]);
    const all: string[][] = [];
    for (const index of SEQUENCES) {
      await server.send(['SELECT', String(index)]);
      const from = await changes();
      const row: string[] = [];
      for (const command of counted(index)) {
        await server.send(command);
        row.push(String((await changes()) - from));
      }
      all.push(row);
    }
    return all;
  });
}

function evictedByReal(policy: string, index: number): Promise<string[]> {
  return withServer(
    ['--maxmemory-policy', policy],
    async (server) => {
      const usedBytes = async (): Promise<number> =>
        Number(/used_memory:(\d+)/.exec(JSON.stringify(await server.send(['INFO', 'memory'])))![1]);
      for (const { key, ttlS } of EVICTED_KEYS) {
        const life = ttlS === null ? [] : ['EX', String(ttlS)];
        await server.send(['SET', key, EVICTED_VALUE, ...life]);
        await pause(1_500);
      }
      for (const { key, readAgain } of EVICTED_KEYS) if (readAgain) await server.send(['GET', key]);
      const gone: string[] = [];
      for (let round = 0; round < EVICTED_KEYS.length; round += 1) {
        const bytes = Math.round((await usedBytes()) - EVICTED_VALUE.length / 2);
        await server.send(['CONFIG', 'SET', 'maxmemory', String(bytes)]);
        await server.send(['PING']);
        await pause(50);
        for (const { key } of EVICTED_KEYS)
          if (!gone.includes(key) && (await server.send(['EXISTS', key])) === 0) gone.push(key);
      }
      if (policy.startsWith('allkeys')) return gone;
      await server.send(['CONFIG', 'SET', 'maxmemory', '1']);
      const last = await server.send(['SET', 'e', 'x']);
      return [...gone, JSON.stringify(last).includes('OOM') ? 'refused' : 'stored'];
    },
    19_050 + index,
  );
}

function presetsOfReal(): Promise<string[]> {
  return withServer([], async (server) => {
    const rows: string[] = [];
    for (const name of ['appendonly', 'save', 'maxmemory-policy'])
      rows.push(((await server.send(['CONFIG', 'GET', name])) as string[]).join(' '));
    return rows;
  });
}

it(
  'a real server rejects, counts changes and evicts like the simulated one',
  RETRY_AFTER_STALL,
  async () => {
    const real: string[][] = [];
    for (const reason of REASONS) real.push(...(await getRealRejections(reason)));
    real.push(...(await changesInReal()));
    real.push(...(await Promise.all(CHOOSING_POLICIES.map(evictedByReal))));
    real.push(await presetsOfReal());
    updateRecording(RECORDING, real);
    expect(getSimulatedRows()).toEqual(real);
  },
);
