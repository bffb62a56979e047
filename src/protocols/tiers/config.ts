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
  share,
  workedOut,
} from '../kit/config/config-rows.ts';
import { section, sections } from './config-sections.ts';
import { readConfig, type ConfigOf, type ConfigRow } from '../kit/config/config-table.ts';
import { shownValue } from '../kit/config/durations.ts';
import { ConfigError, type ConfigInput } from '../kit/protocol.ts';

const breakers = Object.keys(BREAKER_PRESETS) as BreakerPreset[];
const ejections = Object.keys(EJECTION_PRESETS) as (keyof typeof EJECTION_PRESETS)[];
const habits = Object.keys(CACHE_PRESETS) as (keyof typeof CACHE_PRESETS)[];
const redeliveries = Object.keys(REDELIVERY_PRESETS) as [RedeliveryPreset, ...RedeliveryPreset[]];

/** A list of names; null: the file says none. */
function names(sentence: string, example: string): ConfigRow<readonly string[] | null, ''> {
  const parse = (key: string, value: unknown): readonly string[] => {
    if (Array.isArray(value) && value.length > 0 && value.every((one) => typeof one === 'string'))
      return value;
    throw new ConfigError(key, `${key} is ${shownValue(value)}`, `write ${example}`);
  };
  const schema = { type: 'array', items: { type: 'string' }, minItems: 1 };
  const preset = workedOut('none', () => null);
  return row({ type: 'list of names', unit: '', schema, parse }, preset, sentence, { example });
}

/** A tier by its name; null: the file says none. */
function tierName(sentence: string, example: string): ConfigRow<string | null, ''> {
  const parse = (key: string, value: unknown): string => {
    if (typeof value === 'string') return value;
    throw new ConfigError(key, `${key} is ${shownValue(value)}`, `write ${example}`);
  };
  const preset = workedOut('none', () => null);
  const kind = { type: 'name of a tier', unit: '' as const, schema: { type: 'string' }, parse };
  return row(kind, preset, sentence, { example });
}

/** How one tier asks another. */
const callTable = {
  keys: names('The keys that live there. Without it: all that live nowhere else.', '[x, y]'),
  timeout: period('1s', 'How long an answer is waited for; the other goes on all the same.'),
  breaker: choice(
    ['none', ...breakers],
    'A circuit breaker, as this library configures it when nobody says anything.',
  ),
  atATime: count(
    0,
    'How many requests may be under way there, more are refused at once: a bulkhead; 0: any number.',
  ),
  attempts: count(1, 'How often a request is tried in all.', [1, 10]),
  pause: duration('100ms', 'Longest pause before the second attempt; it doubles each time.'),
  retryBudget: count(0, 'How many retries there may be for 100 requests; 0: any number.'),
  balancer: choice(
    BALANCER_POLICIES,
    'Who of several servers that keep no data gets the next request.',
  ),
  ejection: choice(
    ['none', ...ejections],
    'Whether servers that fail get no requests for a while, by the defaults of Envoy, nginx or twemproxy.',
  ),
  everyone: flag(
    false,
    'Whether a read asks all servers of that tier, each of which has a part of the answer, and waits for the slowest.',
  ),
  hedgeAfter: duration(
    '0s',
    'After which time without an answer a read asks another server as well, and takes the first answer; 0s: never.',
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

/** Keys that are known to have a row, in few bits. */
const filterTable = {
  keys: count(1000, 'How many keys of the workload it is told of when a service starts.', [1]),
  bitsPerKey: count(
    10,
    'With 10, one absent key of 120 is still looked for; with 16, one of 2,000.',
    [1, 64],
  ),
};

/** How a tier uses a cache before those it asks. */
const cacheTable = {
  like: choice(
    ['none', ...habits],
    'A library, whose defaults all other keys then have: Spring with ConcurrentMapCache, or a LoadingCache of Caffeine.',
  ),
  at: tierName(
    'The tier that is the cache; the tier itself: each of its servers has one in its own memory.',
    'redis',
  ),
  ttl: period('60s', 'How long an entry lives; 0s: for ever.', { orZero: true }),
  jitter: share(0, 'By which share of itself the life of an entry may be shorter.'),
  timeout: period('50ms', 'How long the cache is waited for; then it has nothing.'),
  onWrite: choice(
    CACHE_WRITES,
    'What becomes of the entry when its key is written: deleted after or before the write, or both, or set after it; write-behind: set at once, and the data is written later.',
  ),
  again: duration(
    '500ms',
    'How long after the write it is deleted again (delete-twice), or the data is written (write-behind).',
  ),
  lease: flag(
    false,
    'Whether only who was given leave may fill in a missing key, and not when the key was deleted since.',
  ),
  coalesce: flag(false, 'Whether of several requests for one missing key only the first asks on.'),
  warmUp: count(
    0,
    'How many keys of the workload a service reads and puts there when it starts, of its own accord.',
  ),
  warmUpAtATime: count(20, 'How many of them at a time.', [1], { needs: 'warmUp' }),
  absent: duration('0s', 'How long it is remembered that a key has no row; 0s: not at all.'),
  filter: section(filterTable, {
    of: 'a Bloom filter',
    sentence:
      'A Bloom filter in each process, which knows of rows that were there when it started, and of those that it writes itself: for other keys nobody is asked.',
    example: '{ keys: 200 }',
  }),
  placement: choice(
    PLACEMENTS,
    'Which of several cache servers has a key: by their number, or on a ring, where few keys move when one is left out.',
  ),
  ejection: choice(
    ['none', ...ejections],
    'Whether cache servers that are silent are left out for a while, and others have their keys.',
  ),
};

/** When a service does without some of its work, by how its requests go. */
const levelTable = {
  essential: names('Keys that are served at every level; at `error` no others are.', '[y]'),
  window: period('10s', 'The time over which requests are counted.'),
  minCalls: count(20, 'With fewer in it the level stays as it is.'),
  hold: duration('10s', 'How long things must be better before the level is lowered.'),
};

/** How many requests a service takes in a time. */
const limitTable = {
  policy: choice(
    RATE_POLICIES,
    'How it counts: by tokens that come at the rate, by the last window, by the clock, or at equal distances.',
  ),
  requests: count(100, 'So many in each window.', [1]),
  window: period('1s', 'The time that the limit speaks of.'),
  burst: count(10, 'Of a token bucket: how many may come at once after a quiet time.', [1]),
};

/** How a tier that keeps data gets more servers. */
const growthTable = {
  by: names('The servers that are new.', '[db4]'),
  at: duration(
    '5s',
    'When they take over their part of the keys, each when it is first asked for.',
  ),
};

const tierTable = {
  servers: names(
    'Its servers. Without it: the one that is called like the tier.',
    '[shop1, shop2]',
  ),
  asks: sections(callTable, {
    of: 'a request to another tier',
    sentence: 'The tiers that it asks. One that asks nobody keeps the data itself.',
    example: '{ db: { timeout: 500ms } }',
  }),
  consumers: count(
    0,
    'With 1 or more it is a queue: it answers writes when they are on its disk, and so many consumers pass them on.',
  ),
  redelivery: choice(
    redeliveries,
    'Of a queue: what it does with a write that cannot be done, by the defaults of this system.',
    { needs: 'consumers' },
  ),
  optional: names(
    'Keys that it can do without: it answers nothing for them when much is under way.',
    '[x]',
  ),
  optionalUpTo: count(10, 'How many requests may be under way before it does so.', [1], {
    needs: 'optional',
  }),
  levels: section(levelTable, {
    of: 'degradation',
    sentence:
      'Degradation by levels: at `warning` (less than 100 % succeed) optional keys are left out, at `error` (less than 90 %, or no thread is free) all but the essential.',
    example: '{ essential: [y] }',
  }),
  limit: section(limitTable, {
    of: 'a limit',
    sentence: 'How many requests it takes in a time; more are refused at once.',
    example: '{ policy: sliding-window, requests: 100 }',
  }),
  threads: count(0, 'Requests that it has under way at a time, waiting included; 0: any number.'),
  queue: count(0, 'How many may wait for a thread; more are refused at once.'),
  cache: section(cacheTable, {
    of: 'a cache',
    sentence: 'A cache that it looks into first.',
    example: '{ at: redis, ttl: 60s }',
  }),
  entries: count(
    0,
    'Of a cache, or a tier with one of its own: how many entries it has room for; 0: any number.',
  ),
  evicts: choice(
    EVICTIONS,
    'Which entry goes when there is no room: the longest unused; none, and new ones are refused, as by Redis unless it is told otherwise; or the new one, if it is wanted less often, as by Caffeine.',
    { needs: 'entries' },
  ),
  exists: count(
    100,
    'Of a tier that keeps data: the percentage of keys that have a row at first.',
    [0, 100],
  ),
  kept: choice(
    ['disk', 'memory'],
    'Of a tier that keeps data: where; memory ends with its process.',
  ),
  placement: choice(
    PLACEMENTS,
    'Of a tier that keeps data: which of several servers has a key, by their number or on a ring.',
  ),
  grows: section(growthTable, {
    of: 'growth',
    sentence: 'Of a tier that keeps data: new servers that it gets while it works.',
    example: '{ by: [db4], at: 5s }',
  }),
  poisoned: names('Of a tier that keeps data: keys that it cannot write.', '[x]'),
};

export const configTable = {
  timeout: period('3s', 'How long clients wait.'),
  balancer: choice(BALANCER_POLICIES, 'Whom clients ask, of several servers of the first tier.'),
  tiers: sections(tierTable, {
    of: 'a tier',
    sentence:
      'Who asks whom. Clients ask the first one; without it the first server, which keeps the data.',
    example: '{ shop: { asks: { db: {} } } }',
  }),
};

/** Durations in µs. */
export type TiersConfig = ConfigOf<typeof configTable>;
export type TierConfig = ConfigOf<typeof tierTable>;
export type CallConfig = ConfigOf<typeof callTable>;
export type CacheUse = ConfigOf<typeof cacheTable>;

const PLAIN_TIER: TierConfig = readConfig('a tier', tierTable, {}, 1);

/** Those that the file says nothing of keep data, on the server of their name. */
export function tierOf(config: TiersConfig, name: string): TierConfig {
  return config.tiers[name] ?? PLAIN_TIER;
}

/** The servers of a tier, by name, without those that it gets later. */
export function serversOf(config: TiersConfig, tier: string): readonly string[] {
  return tierOf(config, tier).servers ?? [tier];
}

export function allServersOf(config: TiersConfig, tier: string): readonly string[] {
  return [...serversOf(config, tier), ...(tierOf(config, tier).grows?.by ?? [])];
}

/** Adds the defaults of the cache library that a tier names with `like:`. */
export function expandCaches(input: ConfigInput): ConfigInput {
  return { ...input, ...withHabits(input) };
}

/** Checks the rules between keys and returns the configuration. @throws ConfigError */
export function resolveConfig(config: TiersConfig): TiersConfig {
  for (const [name, tier] of Object.entries(config.tiers)) refuseUnworkable(name, tier);
  return config;
}

interface WrittenTier {
  readonly evicts?: unknown;
  readonly cache?: Readonly<Record<string, unknown>> | null;
}

/** What a file says of caches, with what it does not say as the library that it names has it. */
function withHabits({
  tiers,
}: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  if (typeof tiers !== 'object' || tiers === null || Array.isArray(tiers)) return {};
  const whole = Object.entries(tiers as Readonly<Record<string, WrittenTier | null>>).map(
    ([name, tier]) => {
      const like = habits.find((one) => one === tier?.cache?.['like']);
      if (like === undefined) return [name, tier] as const;
      const { evicts, ...cache } = CACHE_PRESETS[like];
      const own = { evicts, ...tier, cache: { at: name, ...cache, ...tier!.cache } };
      return [name, own] as const;
    },
  );
  return { tiers: Object.fromEntries(whole) };
}

function refuseUnworkable(name: string, { asks, cache, grows, kept }: TierConfig): void {
  if (grows !== null && grows.by === null)
    throw new ConfigError(
      'tiers',
      `${name} grows by nothing`,
      'write grows: { by: [db4], at: 5s }',
    );
  if (grows !== null && kept === 'memory')
    throw new ConfigError(
      'tiers',
      `${name} grows and keeps its data in memory`,
      'leave out `kept: memory`: a key on its way must not get lost',
    );
  const forOthers = Object.entries(asks).filter(([, { keys }]) => keys === null);
  if (Object.keys(asks).length > 0 && forOthers.length !== 1)
    throw new ConfigError(
      'tiers',
      forOthers.length === 0
        ? `${name} knows of no tier where keys live that are not named`
        : `${name} cannot tell where keys live: ${forOthers.map(([tier]) => tier).join(' or ')}`,
      'leave out `keys` for one of the tiers that it asks, and write them for the others',
    );
  if (cache !== null && cache.at === null)
    throw new ConfigError(
      'tiers',
      `${name} has a cache that is nowhere`,
      'write cache: { at: redis }',
    );
}

interface Written {
  readonly servers?: readonly string[];
  readonly asks?: Readonly<Record<string, unknown>>;
  readonly cache?: { readonly at?: string };
  readonly grows?: { readonly by?: readonly string[] };
}

/** The servers that a `tiers:` section speaks of. */
export function serversIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  const tiers = value as Readonly<Record<string, Written | null>>;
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
