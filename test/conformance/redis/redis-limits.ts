import { OUT_OF_MEMORY, SNAPSHOT_FAILING } from '../../../src/redis/errors.ts';
import { Evictor, type EvictionPolicy } from '../../../src/redis/eviction.ts';
import { countChanges } from '../../../src/redis/persistence/snapshots.ts';
import { RedisStore, type Limits } from '../../../src/redis/store.ts';
import { RandomStream } from '../../../src/sim/engine/random.ts';
import { beforeAndAfter } from './redis-aof-failure.ts';
import { SHORT_MS, normalizeReply } from './redis-replies.ts';
import { START_MS, type Block } from './redis-sequences.ts';

export const LIMITED_SEQUENCES = 500;

/**
 * The reasons for rejecting writes: memory is full with nothing to evict, or the last snapshot
 * failed.
 */
export const REASONS = ['memory', 'snapshot'] as const;
export type Reason = (typeof REASONS)[number];

/**
 * Returns the simulated server's replies while it rejects writes. All short TTLs have expired by
 * then.
 */
function getSimulatedRejections(reason: Reason, index: number): readonly string[] {
  let isLimited = false;
  const limits: Limits = {
    writeError: () => (isLimited && reason === 'snapshot' ? SNAPSHOT_FAILING : null),
    makeRoom: () => !isLimited || reason === 'snapshot',
    used: () => undefined,
  };
  const store = new RedisStore(undefined, undefined, limits);
  const [before, after] = beforeAndAfter(index);
  for (const command of before) store.execute(command, START_MS);
  isLimited = true;
  return after.map((command) =>
    normalizeReply(command, store.execute(command, START_MS + 2 * SHORT_MS)),
  );
}

/**
 * Returns the commands for which both servers count changes the same way. Redis counts per command
 * and the simulated server per resulting key, which differs for duplicate ZADD members and for pops
 * with a count.
 */
export function counted(index: number): Block {
  return beforeAndAfter(index)[0].filter(([verb = '', ...args]) => {
    const word = verb.toUpperCase();
    if (word === 'ZADD') return new Set(args).size === args.length;
    return !['LPOP', 'RPOP'].includes(word) || args.length < 2;
  });
}

/** Returns the simulated server's change counter after each command. */
function changesAfter(index: number): readonly string[] {
  let changes = 0;
  const store = new RedisStore((effect, before) => {
    changes += countChanges(effect, before);
  });
  return counted(index).map((command) => {
    store.execute(command, START_MS);
    return String(changes);
  });
}

/**
 * The keys in the order in which they are stored, each with its TTL in seconds and whether it is
 * read again.
 */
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

/**
 * Returns the keys that the simulated server evicts, in order, and the result of a write when none
 * can be evicted.
 */
function evictedBySimulated(policy: EvictionPolicy): readonly string[] {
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
      writeError: () => null,
      makeRoom: () => memory.makeRoom(),
      used: (key) => {
        memory.used(key);
      },
    },
  );
  const memory = new Evictor(options, {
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
  // An empty real server still uses memory, which is not simulated, so skip the final write if all
  // keys can be evicted.
  if (policy.startsWith('allkeys')) return gone;
  const last = store.execute(['SET', 'e', 'x'], nowMs);
  return [...gone, last === OUT_OF_MEMORY ? 'refused' : 'stored'];
}

export const RECORDING = 'redis-7.0.15-limits';
export const SEQUENCES = Array.from({ length: LIMITED_SEQUENCES }, (_, index) => index);
/** The Redis defaults that the simulated server assumes. */
const PRESETS = ['appendonly no', 'save 3600 1 300 100 60 10000', 'maxmemory-policy noeviction'];

/** Returns the rows of the recording, as the simulated server produces them. */
export const getSimulatedRows = (): string[][] => [
  ...REASONS.flatMap((reason) =>
    SEQUENCES.map((index) => [...getSimulatedRejections(reason, index)]),
  ),
  ...SEQUENCES.map((index) => [...changesAfter(index)]),
  ...CHOOSING_POLICIES.map((policy) => [...evictedBySimulated(policy)]),
  PRESETS,
];
