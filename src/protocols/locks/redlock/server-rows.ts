import { choice, duration, period, row } from '../../kit/config/config-rows.ts';
import type { ConfigOf, ConfigRow } from '../../kit/config/config-table.ts';
import { ConfigError } from '../../kit/protocol.ts';
import { EVICTION_POLICIES } from '../../../redis/index.ts';
import type { RedisOptions, SavePoint } from '../../../redis/index.ts';

/** What of a `config:` section is about the Redis servers. The words and their presets are those of `redis.conf`. */
export const serverRows = {
  aof: choice(
    ['off', 'everysec', 'always', 'no'],
    'Whether there is an append-only file, and when it is synced to the disk; as installed Redis has none, and a restart finds the last snapshot.',
  ),
  save: savePoints(
    '3600 1 300 100 60 10000',
    'When a snapshot is made (RDB): after so many seconds with so many changes; a planned stop makes one, too.',
  ),
  saveTime: duration('10ms', 'How long a snapshot takes until it is synced to the disk.', {
    needs: 'aof: off',
  }),
  restartDelay: duration(
    '0s',
    'How long a restarted server stays silent; safe is more than the ttl and its drift.',
  ),
  activeExpiry: period('100ms', 'Time between two rounds of the active expiry cycle.'),
  serverClock: choice(
    ['wall', 'monotonic'],
    'Which clock judges the time to live of a key; Redis has only the wall clock.',
  ),
  maxmemory: bytes('0', 'How much memory the keys of a server may take; 0: no bound.', {
    example: '100mb',
  }),
  maxmemoryPolicy: choice(
    EVICTION_POLICIES,
    'Which keys are evicted when the memory is full; with noeviction, writes are refused.',
    { needs: 'maxmemory' },
  ),
  neighbourWrites: duration(
    '0s',
    'How often another application, which uses the servers as a cache, stores a new key; 0s never.',
    { least: '1ms', orZero: true, example: '10ms' },
  ),
  neighbourValue: bytes('1kb', 'How much that application stores under each key.', {
    needs: 'neighbourWrites',
  }),
  neighbourTtl: duration('0s', 'Time to live of its keys; 0s: until they are deleted.', {
    needs: 'neighbourWrites',
  }),
};

/** What a server is built from. */
export function redisOptions(
  config: ConfigOf<typeof serverRows>,
): Omit<RedisOptions, 'replication'> {
  return {
    aof: config.aof,
    snapshots: { points: config.save, writeUs: config.saveTimeUs },
    memory: { maxBytes: config.maxmemory, policy: config.maxmemoryPolicy },
    neighbour:
      config.neighbourWritesUs === 0
        ? null
        : {
            everyUs: config.neighbourWritesUs,
            valueBytes: config.neighbourValue,
            ttlUs: config.neighbourTtlUs,
          },
    restartDelayUs: config.restartDelayUs,
    activeExpiryUs: config.activeExpiryUs,
    expiryClock: config.serverClock,
  };
}

/** As `save` in `redis.conf`; an empty text and `none` turn snapshots off. */
function savePoints(preset: string, sentence: string): ConfigRow<readonly SavePoint[], ''> {
  const parse = (key: string, value: unknown): readonly SavePoint[] => {
    if (value === '' || value === 'none') return [];
    const words = typeof value === 'string' ? value.trim().split(/\s+/) : [];
    if (
      words.length === 0 ||
      words.length % 2 === 1 ||
      !words.every((word) => /^\d{1,9}$/.test(word))
    )
      throw new ConfigError(
        key,
        `${key} is ${JSON.stringify(value)}, not pairs of seconds and changes`,
        'write them as redis.conf has them, for example save: 900 1 300 10, or none',
      );
    return words.flatMap((afterS, at) =>
      at % 2 === 0 ? [{ afterS: Number(afterS), changes: Number(words[at + 1]) }] : [],
    );
  };
  const type = 'pairs of seconds and changes, or none';
  return row({ type, unit: '', schema: { type: 'string' }, parse }, preset, sentence, {
    needs: 'aof: off',
  });
}

const UNIT_BYTES: Readonly<Record<string, number>> = {
  '': 1,
  b: 1,
  k: 1_000,
  kb: 1_024,
  m: 1_000_000,
  mb: 1_048_576,
  g: 1_000_000_000,
  gb: 1_073_741_824,
};

/** A size as `redis.conf` has it. */
function bytes(
  preset: string,
  sentence: string,
  more: { readonly example?: string; readonly needs?: string },
): ConfigRow<number, ''> {
  const parse = (key: string, value: unknown): number => {
    const text = typeof value === 'number' ? String(value) : value;
    const match =
      typeof text === 'string' ? /^(\d{1,12})([a-z]{0,2})$/.exec(text.toLowerCase()) : null;
    const unit = match === null ? undefined : UNIT_BYTES[match[2]!];
    if (unit !== undefined) return Number(match![1]) * unit;
    throw new ConfigError(
      key,
      `${key} is ${JSON.stringify(value)}, not a size`,
      'write it as redis.conf has it: 1000, 64kb, 100mb or 2gb',
    );
  };
  const schema = { type: ['string', 'integer'] };
  return row({ type: 'size', unit: '', schema, parse }, preset, sentence, more);
}
