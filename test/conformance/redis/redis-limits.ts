import { OUT_OF_MEMORY, SNAPSHOT_FAILING } from '../../../src/redis/errors.ts';
import { Memory, type EvictionPolicy } from '../../../src/redis/eviction.ts';
import { changesOf } from '../../../src/redis/persistence/snapshots.ts';
import { RedisStore, type Limits } from '../../../src/redis/store.ts';
import { RandomStream } from '../../../src/sim/engine/random.ts';
import { beforeAndAfter } from './redis-refusals.ts';
import { SHORT_MS, normalised } from './redis-replies.ts';
import { START_MS, type Block } from './redis-sequences.ts';

export const LIMITED_SEQUENCES = 500;

/** Why a server refuses: its memory is full and nothing may go, or its last snapshot failed. */
export const REASONS = ['memory', 'snapshot'] as const;
export type Reason = (typeof REASONS)[number];

/** What the simulated server answers then. Every short time to live has run out by then. */
export function refusedFor(reason: Reason, index: number): readonly string[] {
  let isLimited = false;
  const limits: Limits = {
    refusal: () => (isLimited && reason === 'snapshot' ? SNAPSHOT_FAILING : null),
    makeRoom: () => !isLimited || reason === 'snapshot',
    used: () => undefined,
  };
  const store = new RedisStore(undefined, undefined, limits);
  const [before, after] = beforeAndAfter(index);
  for (const words of before) store.execute(words, START_MS);
  isLimited = true;
  return after.map((words) => normalised(words, store.execute(words, START_MS + 2 * SHORT_MS)));
}

/**
 * Commands whose changes both servers count alike. Redis counts by what a command does, the simulated one by what has become
 * of the key: a member that is added twice counts once there, and so do several items that empty their list.
 */
export function counted(index: number): Block {
  return beforeAndAfter(index)[0].filter(([verb = '', ...args]) => {
    const word = verb.toUpperCase();
    if (word === 'ZADD') return new Set(args).size === args.length;
    return !['LPOP', 'RPOP'].includes(word) || args.length < 2;
  });
}

/** What the simulated server counts as changed after each command. */
export function changesAfter(index: number): readonly string[] {
  let changes = 0;
  const store = new RedisStore((effect, before) => {
    changes += changesOf(effect, before);
  });
  return counted(index).map((words) => {
    store.execute(words, START_MS);
    return String(changes);
  });
}

/** Keys in the order in which they were stored, a second or more apart: its time to live in s, and when it is read again. */
export const EVICTED_KEYS = [
  { key: 'a', ttlS: 3_000, readAgain: true },
  { key: 'b', ttlS: null, readAgain: false },
  { key: 'c', ttlS: 1_000, readAgain: false },
  { key: 'd', ttlS: 2_000, readAgain: false },
] as const;
export const EVICTED_VALUE = 'x'.repeat(100_000);
export const CHOOSING_POLICIES = [
  'volatile-ttl',
  'volatile-lru',
  'allkeys-lru',
] as const satisfies readonly EvictionPolicy[];

/** Which keys the simulated server gives up, one after the other, and what it says when none may go. */
export function evictedBySimulated(policy: EvictionPolicy): readonly string[] {
  let nowMs = START_MS;
  const gone: string[] = [];
  const options = { maxBytes: 1_000_000, policy };
  const store: RedisStore = new RedisStore(
    (effect, before) => {
      memory.changed(effect.key, before?.value, effect.op === 'set' ? effect.value : undefined);
      if (effect.op === 'del') gone.push(effect.key);
    },
    undefined,
    {
      refusal: () => null,
      makeRoom: () => memory.makeRoom(),
      used: (key) => {
        memory.used(key);
      },
    },
  );
  const memory = new Memory(options, {
    entries: () => store.entries(),
    stored: (key) => store.stored(key),
    evict: (key) => {
      store.evict(key);
    },
    nowMs: () => nowMs,
    random: new RandomStream('1', 'eviction'),
  });
  for (const { key, ttlS } of EVICTED_KEYS) {
    const life = ttlS === null ? [] : ['EX', String(ttlS)];
    store.execute(['SET', key, EVICTED_VALUE, ...life], nowMs);
    nowMs += 1_500;
  }
  for (const { key, readAgain } of EVICTED_KEYS) if (readAgain) store.execute(['GET', key], nowMs);
  for (let left = EVICTED_KEYS.length - 1; left >= 0; left -= 1) {
    options.maxBytes = Math.max(1, left * (EVICTED_VALUE.length + 1_000));
    store.execute(['PING'], nowMs);
  }
  // An empty server takes memory of its own, which is not simulated: where all keys may go, the next one fits.
  if (policy.startsWith('allkeys')) return gone;
  const last = store.execute(['SET', 'e', 'x'], nowMs);
  return [...gone, last === OUT_OF_MEMORY ? 'refused' : 'stored'];
}
