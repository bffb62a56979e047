import {
  BALANCER_POLICIES,
  EVICTIONS,
  PLACEMENTS,
  RATE_POLICIES,
  REDELIVERY_PRESETS,
  type RedeliveryPreset,
} from '../../resilience/index.ts';
import { choice, count, duration, period } from '../kit/config/config-rows.ts';
import { cacheTable } from './cache-config.ts';
import { validateCaching } from './cache-rules.ts';
import { callTable } from './call-config.ts';
import { names } from './config-names.ts';
import { levelTable } from './degradation-config.ts';
import { scalingRows } from './scaling/scaling-config.ts';
import { splitServices, validateScaling } from './scaling-rules.ts';
import { section, sections } from './config-sections.ts';
import { reportUnusedKeys } from './unused-keys.ts';
import { readConfig, type ConfigOf } from '../kit/config/config-table.ts';
import { ConfigError, type ConfigContext } from '../kit/protocol.ts';

const redeliveries = Object.keys(REDELIVERY_PRESETS) as [RedeliveryPreset, ...RedeliveryPreset[]];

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
    'Number of consumers, at most 1000; 1 or more makes the tier a queue that acknowledges writes once they are durable.',
    [0, 1_000],
  ),
  redelivery: choice(
    redeliveries,
    'For a queue, the handling of a failing write, with the defaults of the named system.',
    { needs: 'consumers' },
  ),
  optional: names('For a service, keys whose requests it rejects under high load.', '[x]'),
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
      'For a service, degradation levels: `notice` and `warning` (below 100% success) reject optional keys; `error` (below 90%, no free thread or peak load) and `critical` (manual) reject all but the essential ones.',
    example: '{ essential: [y] }',
  }),
  limit: section(limitTable, {
    of: 'a rate limit',
    sentence: 'For a service, a rate limit; excess requests are rejected immediately.',
    example: '{ policy: sliding-window, requests: 100 }',
  }),
  threads: count(
    0,
    'For a service or a database with a `table`, the maximum number of requests in progress, including those waiting for another tier; 0 means no limit.',
  ),
  queue: count(
    0,
    'Maximum number of requests that wait for a thread; more are rejected immediately.',
  ),
  queries: count(
    1,
    'For a service, the number of rows that it reads for one request: KEY, then KEY/2 and so on from its default tier.',
    [1, 100],
  ),
  compute: duration(
    '0s',
    'For a service, the time for which a thread computes the result of a read, such as a page.',
  ),
  cache: section(cacheTable, {
    of: 'a cache',
    sentence: 'For a service, the cache that it reads first.',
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
  sweepEvery: period(
    '0s',
    'For a cache, the interval at which it removes all expired entries; with 0s, only lookups check the expiry.',
    { orZero: true },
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
  ...scalingRows,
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

const PLAIN_CALL = readConfig('a call', callTable, {}, 1);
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

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(config: TiersConfig, context: ConfigContext): TiersConfig {
  reportUnusedKeys(config.tiers, context);
  const tiers = splitServices(config.tiers, PLAIN_TIER, PLAIN_CALL);
  for (const [name, tier] of Object.entries(tiers)) {
    validateTier(name, tier);
    validateCaching(name, tier);
    validateScaling(name, tiers);
  }
  return { ...config, tiers };
}

function validateTier(name: string, { asks, grows, kept }: TierConfig): void {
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
}

interface RawTier {
  readonly servers?: readonly string[];
  readonly asks?: Readonly<Record<string, unknown>>;
  readonly cache?: { readonly at?: string };
  readonly services?: Readonly<Record<string, { readonly database?: string } | null>>;
  readonly replicas?: readonly string[];
  readonly grows?: { readonly by?: readonly string[] };
}

/** Returns the names of the servers that a `tiers:` section refers to. */
export function listServers(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  const tiers = value as Readonly<Record<string, RawTier | null>>;
  const named = Object.entries(tiers).flatMap(([name, tier]) => [
    name,
    ...Object.keys(tier?.asks ?? {}),
    ...Object.keys(tier?.services ?? {}),
    ...Object.values(tier?.services ?? {}).flatMap((service) => service?.database ?? []),
    ...(tier?.cache?.at === undefined ? [] : [tier.cache.at]),
  ]);
  return [...new Set(named)].flatMap((name) => [
    ...(tiers[name]?.servers ?? [name]),
    ...(tiers[name]?.grows?.by ?? []),
    ...(tiers[name]?.replicas ?? []),
  ]);
}
