import { CACHE_PRESETS, EJECTION_PRESETS, PLACEMENTS } from '../../resilience/index.ts';
import { choice, count, duration, flag, fraction, period } from '../kit/config/config-rows.ts';
import type { ConfigOf } from '../kit/config/config-table.ts';
import type { ConfigInput } from '../kit/protocol.ts';
import { tierName } from './config-names.ts';
import { section } from './config-sections.ts';

const ejections = Object.keys(EJECTION_PRESETS) as (keyof typeof EJECTION_PRESETS)[];
const cachePresets = Object.keys(CACHE_PRESETS) as (keyof typeof CACHE_PRESETS)[];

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
    'Number of workload keys that are loaded into the filter when a service starts, at most 1000000.',
    [1, 1_000_000],
  ),
  bitsPerKey: count(
    10,
    'Bits per key; the false positive rate is about 1 in 120 with 10, and 1 in 2,000 with 16.',
    [1, 64],
  ),
};

/** The settings of a tier's cache. */
export const cacheTable = {
  like: choice(
    ['none', ...cachePresets],
    "Library whose defaults apply to the other keys: Spring's ConcurrentMapCache or Caffeine's LoadingCache.",
  ),
  at: tierName(
    "Tier that serves as the cache; the tier's own name selects an in-process cache on each server.",
    'redis',
  ),
  stores: choice(
    ['rows', 'results'],
    'What an entry holds: one row (an object cache), or the result that the service computes from its rows.',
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
  warmUpConcurrency: count(
    20,
    'Maximum number of concurrent warm-up reads, at most 10000.',
    [1, 10_000],
    {
      needs: 'warmUp',
    },
  ),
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

export type CacheSettings = ConfigOf<typeof cacheTable>;

/** Adds the defaults of the cache library that a tier names with `like:`. */
export function expandCaches(input: ConfigInput): ConfigInput {
  return { ...input, ...applyCachePresets(input) };
}

interface RawCachedTier {
  readonly entries?: unknown;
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
      // An eviction policy is valid only for a cache of limited size.
      const eviction = (tier!.entries ?? 0) === 0 ? {} : { evicts };
      const expanded = { ...eviction, ...tier, cache: { at: name, ...cache, ...tier!.cache } };
      return [name, expanded] as const;
    },
  );
  return { tiers: Object.fromEntries(whole) };
}
