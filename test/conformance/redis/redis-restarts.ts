import type { AofMode } from '../../../src/redis/persistence/append-only-file.ts';
import { OneRedis } from '../../redis/one-redis.ts';
import { mixedSequence } from './redis-edge-sequences.ts';
import { SHORT_MS, normalizeReply } from './redis-replies.ts';
import { START_MS } from './redis-sequences.ts';

export const MODES = ['off', 'no', 'everysec', 'always'] as const satisfies readonly AofMode[];

/** The number of random sequences per mode. */
export const RESTART_SEQUENCES = 250;
/** The downtime of a killed server, in which all short TTLs expire. */
export const DOWNTIME_MS = 2 * SHORT_MS;

/**
 * The time after which `everysec` has written its buffer. For a real server, the test polls
 * instead.
 */
const WRITTEN_AFTER_MS = 150;

/** The commands to send before a SIGKILL, and the queries to send after the restart. */
export interface Round {
  readonly commands: readonly (readonly string[])[];
  readonly queries: readonly (readonly string[])[];
}

/**
 * Returns the rounds of a sequence. Each ends by reading the value and TTL of every key that was
 * used.
 */
export function listRounds(index: number): readonly Round[] {
  const blocks = mixedSequence(index);
  const keys = blocks.flat(2).filter((word) => /^\d+:[ab]/.test(word));
  const queries = [...new Set(keys)].flatMap((key) => [
    ['GET', key],
    ['LRANGE', key, '0', '-1'],
    // The fair lock's timeouts depend on when they were set.
    ['ZRANGE', key, '0', '-1', ...(key.endsWith(':timeouts') ? [] : ['WITHSCORES'])],
    ['PTTL', key],
  ]);
  return blocks.map((commands) => ({ commands, queries }));
}

/** Returns the simulated server's replies after each restart. */
export function readSimulatedAfterRestarts(aof: AofMode, index: number): readonly string[] {
  // Disable snapshots, as `--save ''` does for the real server.
  const redis = new OneRedis({ aof, snapshots: { points: [], writeUs: 0 } });
  redis.stepClock(START_MS);
  return listRounds(index).flatMap(({ commands, queries }) => {
    for (const command of commands) redis.send(command);
    redis.wait(WRITTEN_AFTER_MS);
    redis.kill();
    redis.wait(DOWNTIME_MS);
    redis.restart();
    return queries.map((command) => normalizeReply(command, redis.send(command)));
  });
}
