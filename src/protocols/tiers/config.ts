import { BALANCER_POLICIES } from '../../resilience/balancer.ts';
import { BREAKER_PRESETS, type BreakerPreset } from '../../resilience/breaker-presets.ts';
import { CACHE_PRESETS, EVICTIONS } from '../../resilience/cache.ts';
import { EJECTION_PRESETS } from '../../resilience/outlier-ejection.ts';
import { PLACEMENTS } from '../../resilience/placement.ts';
import { RATE_POLICIES } from '../../resilience/rate-limiter.ts';
import { REDELIVERY_PRESETS, type RedeliveryPreset } from '../../resilience/redelivery.ts';
import {
  choice,
  count,
  duration,
  flag,
  period,
  row,
  fraction,
  computedDefault,
} from '../kit/config/config-rows.ts';
import { section, sections } from './config-sections.ts';
import { readConfig, type ConfigOf, type ConfigRow } from '../kit/config/config-table.ts';
import { formatConfigValue } from '../kit/config/durations.ts';
import { ConfigError, type ConfigInput } from '../kit/protocol.ts';

const breakers = Object.keys(BREAKER_PRESETS) as BreakerPreset[];
const ejections = Object.keys(EJECTION_PRESETS) as (keyof typeof EJECTION_PRESETS)[];
const cachePresets = Object.keys(CACHE_PRESETS) as (keyof typeof CACHE_PRESETS)[];
const redeliveries = Object.keys(REDELIVERY_PRESETS) as [RedeliveryPreset, ...RedeliveryPreset[]];

/** An optional list of names, which is null if it is omitted. */
function names(sentence: string, example: string): ConfigRow<readonly string[] | null, ''> {
  const parse = (key: string, value: unknown): readonly string[] => {
    if (Array.isArray(value) && value.length > 0 && value.every((one) => typeof one === 'string'))
      return value;
    throw new ConfigError(key, `${key} is ${formatConfigValue(value)}`, `write ${example}`);
  };
  const schema = { type: 'array', items: { type: 'string' }, minItems: 1 };
  const preset = computedDefault('none', () => null);
  return row({ type: 'list of names', unit: '', schema, parse }, preset, sentence, { example });
}

/** An optional tier name, which is null if it is omitted. */
function tierName(sentence: string, example: string): ConfigRow<string | null, ''> {
  const parse = (key: string, value: unknown): string => {
    if (typeof value === 'string') return value;
    throw new ConfigError(key, `${key} is ${formatConfigValue(value)}`, `write ${example}`);
  };
  const preset = computedDefault('none', () => null);
  const kind = { type: 'name of a tier', unit: '' as const, schema: { type: 'string' }, parse };
  return row(kind, preset, sentence, { example });
}

/** The settings for calls from one tier to another. */
const callTable = {
  keys: names(
    'Keys that are routed to this tier; by default, all keys that are not routed elsewhere.',
    '[x, y]',
  ),
  timeout: period('1s', 'Timeout for a response; the called tier keeps working on the request.'),
  breaker: choice(
    ['none', ...breakers],
    'Circuit breaker, with the default settings of the named library.',
  ),
  atATime: count(
    0,
    'Bulkhead: maximum number of concurrent requests, above which calls are rejected; 0 means no limit.',
  ),
  attempts: count(1, 'Total number of attempts per request.', [1, 10]),
  pause: duration(
    '100ms',
    'Maximum backoff before the second attempt; it doubles with each retry.',
  ),
  retryBudget: count(0, 'Maximum number of retries per 100 requests; 0 means no limit.'),
  balancer: choice(BALANCER_POLICIES, 'Load balancing policy among stateless servers.'),
  ejection: choice(
    ['none', ...ejections],
    'Outlier ejection of failing servers, with the defaults of Envoy, nginx or twemproxy.',
  ),
  everyone: flag(
    false,
    'Whether a read fans out to all servers of the tier and waits for the slowest.',
  ),
  hedgeAfter: duration(
    '0s',
    'Time after which a read is also sent to another server and the first response wins; 0s disables hedging.',
  ),
};

const CACHE_WRITES = [
  'delete-after',
  'delete-before',
  'delete-twice',
  'set-after',
  'write-behind',
  'none',
] as const;

/** The settings of a Bloom filter of the keys that have a row. */
const filterTable = {
  keys: count(
    1000,
    'Number of workload keys that are loaded into the filter when a service starts.',
    [1],
  ),
  bitsPerKey: count(
    10,
    'Bits per key; the false positive rate is about 1 in 120 with 10, and 1 in 2,000 with 16.',
    [1, 64],
  ),
};

/** The settings of a tier's cache. */
const cacheTable = {
  like: choice(
    ['none', ...cachePresets],
    "Library whose defaults apply to the other keys: Spring's ConcurrentMapCache or Caffeine's LoadingCache.",
  ),
  at: tierName(
    "Tier that serves as the cache; the tier's own name selects an in-process cache on each server.",
    'redis',
  ),
  ttl: period('60s', 'TTL of an entry; 0s means no expiry.', { orZero: true }),
  jitter: fraction(0, "Maximum fraction by which an entry's TTL is randomly shortened."),
  timeout: period('50ms', 'Timeout for the cache, after which a lookup counts as a miss.'),
  onWrite: choice(
    CACHE_WRITES,
    'Action on a write: delete the entry after it, before it or twice, set the entry after it, or set the entry now and write the database later (write-behind).',
  ),
  again: duration(
    '500ms',
    'Delay before the second delete (delete-twice) or the database write (write-behind).',
  ),
  lease: flag(false, 'Whether filling a missing key requires a lease, which a delete invalidates.'),
  coalesce: flag(false, 'Whether concurrent misses for one key share a single load.'),
  warmUp: count(
    0,
    'Number of workload keys that a service preloads into the cache when it starts.',
  ),
  warmUpAtATime: count(20, 'Maximum number of concurrent warm-up reads.', [1], { needs: 'warmUp' }),
  absent: duration(
    '0s',
    'TTL of negative entries for keys without a row; 0s disables negative caching.',
  ),
  filter: section(filterTable, {
    of: 'a Bloom filter',
    sentence:
      'Per-process Bloom filter of the rows that existed at startup or that the process wrote; other keys skip the lookup.',
    example: '{ keys: 200 }',
  }),
  placement: choice(
    PLACEMENTS,
    'Sharding of keys among cache servers: modulo their number, or by consistent hashing on a ring.',
  ),
  ejection: choice(
    ['none', ...ejections],
    'Outlier ejection of unresponsive cache servers, whose keys move to the other servers.',
  ),
};

/** The settings for degrading a service based on its success rate. */
const levelTable = {
  essential: names(
    'Keys that are served at every level; at `error`, no other keys are served.',
    '[y]',
  ),
  window: period('10s', 'Window over which the success rate is measured.'),
  minCalls: count(20, 'Minimum number of requests in the window for the success rate to count.'),
  hold: duration('10s', 'Time for which conditions must stay better before the level is lowered.'),
};

/** The settings of a service's rate limit. */
const limitTable = {
  policy: choice(
    RATE_POLICIES,
    'Rate limiting algorithm: token bucket, sliding window, fixed window or evenly paced.',
  ),
  requests: count(100, 'Maximum number of requests per window.', [1]),
  window: period('1s', 'Length of the window.'),
  burst: count(10, 'For a token bucket, the maximum burst after an idle period.', [1]),
};

/** The settings for adding servers to a database tier. */
const growthTable = {
  by: names('Servers to add.', '[db4]'),
  at: duration(
    '5s',
    'Time at which the new servers take over their keys, each of which migrates on first access.',
  ),
};

const tierTable = {
  servers: names(
    "Servers of the tier; by default, the server with the tier's name.",
    '[shop1, shop2]',
  ),
  asks: sections(callTable, {
    of: 'a call to another tier',
    sentence: 'Tiers that this tier calls; a tier that calls none is a database.',
    example: '{ db: { timeout: 500ms } }',
  }),
  consumers: count(
    0,
    'Number of consumers; 1 or more makes the tier a queue that acknowledges writes once they are durable.',
  ),
  redelivery: choice(
    redeliveries,
    'For a queue, the handling of a failing write, with the defaults of the named system.',
    { needs: 'consumers' },
  ),
  optional: names('Keys whose requests the service rejects under high load.', '[x]'),
  optionalUpTo: count(
    10,
    'Number of requests in progress at which optional keys are rejected.',
    [1],
    {
      needs: 'optional',
    },
  ),
  levels: section(levelTable, {
    of: 'degradation',
    sentence:
      'Degradation levels: `warning` (below 100% success) rejects optional keys, and `error` (below 90% or no free thread) rejects all but the essential ones.',
    example: '{ essential: [y] }',
  }),
  limit: section(limitTable, {
    of: 'a rate limit',
    sentence: 'Rate limit; excess requests are rejected immediately.',
    example: '{ policy: sliding-window, requests: 100 }',
  }),
  threads: count(
    0,
    'Maximum number of requests in progress, including those waiting for another tier; 0 means no limit.',
  ),
  queue: count(
    0,
    'Maximum number of requests that wait for a thread; more are rejected immediately.',
  ),
  cache: section(cacheTable, {
    of: 'a cache',
    sentence: 'Cache that the tier reads first.',
    example: '{ at: redis, ttl: 60s }',
  }),
  entries: count(
    0,
    'For a cache or an in-process cache, the maximum number of entries; 0 means no limit.',
  ),
  evicts: choice(
    EVICTIONS,
    'Eviction policy: least recently used, nothing (rejects new entries, the Redis default), or TinyLFU (Caffeine).',
    { needs: 'entries' },
  ),
  exists: count(100, 'For a database, the percentage of keys that initially have a row.', [0, 100]),
  kept: choice(
    ['disk', 'memory'],
    'For a database, where the data is stored; a crash loses data in memory.',
  ),
  placement: choice(
    PLACEMENTS,
    'For a database, the sharding of keys: modulo the number of servers, or on a hash ring.',
  ),
  grows: section(growthTable, {
    of: 'growth',
    sentence: 'For a database, servers that are added during the run.',
    example: '{ by: [db4], at: 5s }',
  }),
  poisoned: names('For a database, keys whose writes always fail.', '[x]'),
};

export const configTable = {
  timeout: period('3s', 'Timeout of the clients.'),
  balancer: choice(
    BALANCER_POLICIES,
    'Load balancing policy of the clients among the servers of the first tier.',
  ),
  tiers: sections(tierTable, {
    of: 'a tier',
    sentence:
      'Tiers and the calls between them; clients call the first tier, or by default use the first server as a database.',
    example: '{ shop: { asks: { db: {} } } }',
  }),
};

/** The parsed configuration. Durations are in µs. */
export type TiersConfig = ConfigOf<typeof configTable>;
export type TierConfig = ConfigOf<typeof tierTable>;
export type CallConfig = ConfigOf<typeof callTable>;
export type CacheSettings = ConfigOf<typeof cacheTable>;

const PLAIN_TIER: TierConfig = readConfig('a tier', tierTable, {}, 1);

/** Returns a tier's settings. An unconfigured tier is a database on the server with its name. */
export function getTier(config: TiersConfig, name: string): TierConfig {
  return config.tiers[name] ?? PLAIN_TIER;
}

/** Returns the names of a tier's initial servers. */
export function getInitialServers(config: TiersConfig, tier: string): readonly string[] {
  return getTier(config, tier).servers ?? [tier];
}

export function getAllServers(config: TiersConfig, tier: string): readonly string[] {
  return [...getInitialServers(config, tier), ...(getTier(config, tier).grows?.by ?? [])];
}

/** Adds the defaults of the cache library that a tier names with `like:`. */
export function expandCaches(input: ConfigInput): ConfigInput {
  return { ...input, ...applyCachePresets(input) };
}

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(config: TiersConfig): TiersConfig {
  for (const [name, tier] of Object.entries(config.tiers)) validateTier(name, tier);
  return config;
}

interface RawCachedTier {
  readonly evicts?: unknown;
  readonly cache?: Readonly<Record<string, unknown>> | null;
}

/** Fills in the cache settings that a scenario omits from the library that `like:` names. */
function applyCachePresets({
  tiers,
}: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  if (typeof tiers !== 'object' || tiers === null || Array.isArray(tiers)) return {};
  const whole = Object.entries(tiers as Readonly<Record<string, RawCachedTier | null>>).map(
    ([name, tier]) => {
      const like = cachePresets.find((one) => one === tier?.cache?.['like']);
      if (like === undefined) return [name, tier] as const;
      const { evicts, ...cache } = CACHE_PRESETS[like];
      const expanded = { evicts, ...tier, cache: { at: name, ...cache, ...tier!.cache } };
      return [name, expanded] as const;
    },
  );
  return { tiers: Object.fromEntries(whole) };
}

function validateTier(name: string, { asks, cache, grows, kept }: TierConfig): void {
  if (grows !== null && grows.by === null)
    throw new ConfigError(
      'tiers',
      `${name} has grows but lists no new servers`,
      'write grows: { by: [db4], at: 5s }',
    );
  if (grows !== null && kept === 'memory')
    throw new ConfigError(
      'tiers',
      `${name} cannot grow while it stores its data in memory`,
      'remove `kept: memory`, because a key must not be lost while it migrates',
    );
  const defaultTiers = Object.entries(asks).filter(([, { keys }]) => keys === null);
  if (Object.keys(asks).length > 0 && defaultTiers.length !== 1)
    throw new ConfigError(
      'tiers',
      defaultTiers.length === 0
        ? `${name} has no default tier for the keys that are not listed`
        : `${name} has several default tiers for unlisted keys: ${defaultTiers.map(([tier]) => tier).join(' or ')}`,
      'omit `keys` for exactly one of the tiers that it calls, and set it for the others',
    );
  if (cache !== null && cache.at === null)
    throw new ConfigError(
      'tiers',
      `the cache of ${name} has no location (at)`,
      'write cache: { at: redis }',
    );
}

interface RawTier {
  readonly servers?: readonly string[];
  readonly asks?: Readonly<Record<string, unknown>>;
  readonly cache?: { readonly at?: string };
  readonly grows?: { readonly by?: readonly string[] };
}

/** Returns the names of the servers that a `tiers:` section refers to. */
export function listServers(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  const tiers = value as Readonly<Record<string, RawTier | null>>;
  const named = Object.entries(tiers).flatMap(([name, tier]) => [
    name,
    ...Object.keys(tier?.asks ?? {}),
    ...(tier?.cache?.at === undefined ? [] : [tier.cache.at]),
  ]);
  return [...new Set(named)].flatMap((name) => [
    ...(tiers[name]?.servers ?? [name]),
    ...(tiers[name]?.grows?.by ?? []),
  ]);
}
