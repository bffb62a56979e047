import { setTimeout as pause } from 'node:timers/promises';
import { expect, it } from 'vitest';

import { AOF_OPTIONS, RealRedis } from './real-redis.ts';
import { normalizeReply } from './redis-replies.ts';
import { DOWNTIME_MS, MODES, RESTART_SEQUENCES, listRounds } from './redis-restarts.ts';
import { RETRY_AFTER_STALL } from '../mode.ts';
import { readRecording, updateRecording } from '../recordings.ts';

const SEQUENCES = Array.from({ length: RESTART_SEQUENCES }, (_, index) => index);

/**
 * Waits for the AOF buffer to drain. `everysec` buffers writes during an fsync, and a kill would
 * lose them.
 */
async function emptyBuffer(server: RealRedis): Promise<void> {
  while (/aof_buffer_length:[1-9]/.test(await server.persistence())) await pause(50);
}

async function readRealAfterRestarts(server: RealRedis): Promise<string[][]> {
  const results: string[][] = SEQUENCES.map(() => []);
  const all = SEQUENCES.map(listRounds);
  for (let life = 0; life < all[0]!.length; life += 1) {
    for (const [index, of] of all.entries()) {
      await server.send(['SELECT', String(index)]);
      await Promise.all(of[life]!.commands.map((command) => server.send(command)));
    }
    await emptyBuffer(server);
    await server.kill();
    await pause(DOWNTIME_MS);
    await server.start();
    for (const [index, of] of all.entries()) {
      await server.send(['SELECT', String(index)]);
      const { queries: look } = of[life]!;
      const replies = await Promise.all(look.map((command) => server.send(command)));
      results[index]!.push(...replies.map((reply, at) => normalizeReply(look[at]!, reply)));
    }
  }
  return results;
}

it(
  'after SIGKILL, a real Redis server has the same data as the recording',
  RETRY_AFTER_STALL,
  async () => {
    const real: string[][] = [];
    for (const [at, aof] of MODES.entries()) {
      const databases = ['--databases', String(RESTART_SEQUENCES)];
      const server = new RealRedis(19_030 + at, ...AOF_OPTIONS[aof], ...databases);
      try {
        await server.start();
        real.push(...(await readRealAfterRestarts(server)));
      } finally {
        await server.stop();
      }
    }
    updateRecording('redis-7.0.15-restarts', real);
    // redis-restarts.long.test.ts compares the simulated server with the same recording.
    expect(real).toEqual(readRecording('redis-7.0.15-restarts'));
  },
);
