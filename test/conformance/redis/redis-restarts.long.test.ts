import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, it } from 'vitest';

import type { AofMode } from '../../../src/redis/persistence/append-only-file.ts';
import { AOF_OPTIONS, RealRedis } from './real-redis.ts';
import { pack, unpack } from '../packed.ts';
import { normalizeReply } from './redis-replies.ts';
import {
  DOWNTIME_MS,
  MODES,
  RESTART_SEQUENCES,
  readSimulatedAfterRestarts,
  listRounds,
} from './redis-restarts.ts';
import { IS_RECORDING, REAL_SERVER_WITH_EXPIRY } from '../mode.ts';

const GOLDEN = new URL('../../golden/redis-7.0.15-restarts.json', import.meta.url);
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

const simulated = (aof: AofMode): readonly (readonly string[])[] =>
  SEQUENCES.map((index) => readSimulatedAfterRestarts(aof, index));

it.each(MODES)(
  'after SIGKILL with aof %s, the simulated server has the same data as the recorded one',
  (aof) => {
    const recorded = unpack(readFileSync(GOLDEN, 'utf8'));
    const from = MODES.indexOf(aof) * RESTART_SEQUENCES;
    expect(simulated(aof)).toEqual(recorded.slice(from, from + RESTART_SEQUENCES));
  },
);

it(
  'after SIGKILL, a real Redis server has the same data as the recording',
  REAL_SERVER_WITH_EXPIRY,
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
    if (IS_RECORDING) writeFileSync(GOLDEN, pack(real));
    // The tests above compare the simulated server with the same recording.
    expect(real).toEqual(unpack(readFileSync(GOLDEN, 'utf8')));
  },
);
