import { addPublicNames, compareText, listGenerated } from '../../util/index.ts';

/** An error in a campaign's options or input files. */
export class CampaignError extends Error {
  override readonly name = 'CampaignError';
}

/** The seeds of a campaign, by position. `count` is Infinity if only the time is limited. */
export interface SeedList {
  readonly count: number;
  /** Returns the seed at a position in [0, count). */
  at(position: number): string;
  /** The list as text, such as `1..1000`. */
  readonly text: string;
  /** True if the integers only number the runs, so that the strategy may choose their names. */
  readonly isNumbered?: boolean;
}

const INTEGER = /^(0x[0-9a-f]+|\d+)$/i;
/** The distance between the first seeds of two shards in an unbounded campaign. */
const UNBOUNDED_SHARD_STRIDE = 1n << 48n;

/**
 * Parses an inclusive range (`17..40`) or a count (`500` means 1..500). The caller handles `@file`.
 */
export function parseSeeds(text: string): SeedList {
  const range = text.split('..');
  if (range.length === 2 && range.every((end) => INTEGER.test(end))) {
    const [first, last] = [BigInt(range[0]!), BigInt(range[1]!)];
    if (last < first)
      throw new CampaignError(
        `--seeds ${text}: the range is empty; put the smaller number first, as in ${last}..${first}`,
      );
    return seedRange(first, Number(last - first) + 1);
  }
  if (range.length === 1 && INTEGER.test(text)) {
    const count = Number(BigInt(text));
    if (count === 0) throw new CampaignError('--seeds 0: the range is empty; use at least 1 seed');
    return seedRange(1n, count);
  }
  throw new CampaignError(
    `--seeds ${text}: expected a count (500), an inclusive range (17..40), or @file with one seed per line`,
  );
}

/** Returns the unbounded list 1, 2, 3, ... */
export function endlessSeeds(): SeedList {
  return seedRange(1n, Infinity);
}

/** Parses one seed per line, skipping empty lines, repeated seeds and lines that start with #. */
export function parseSeedLines(text: string, name: string): SeedList {
  const seeds = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
  if (seeds.length === 0)
    throw new CampaignError(`${name} contains no seeds; expected one seed per line`);
  return listedSeeds([...new Set(seeds)], `@${name}`);
}

export function listedSeeds(seeds: readonly string[], text: string): SeedList {
  // A seed may be the hash of a commit, which the shell has too.
  addPublicNames(seeds.filter((seed) => listGenerated(seed).length > 0));
  return { count: seeds.length, at: (position) => seeds[position]!, text };
}

function seedRange(first: bigint, count: number): SeedList {
  return {
    count,
    isNumbered: true,
    at: (position) => String(first + BigInt(position)),
    text: count === Infinity ? `${first}..` : `${first}..${first + BigInt(count) - 1n}`,
  };
}

export interface Shard {
  /** One-based. */
  readonly index: number;
  readonly of: number;
}

/**
 * Parses `2/8`. For `env`, it reads JOB_COMPLETION_INDEX (zero-based, set by Kubernetes) and
 * SPLITBRAIN_SHARDS.
 */
export function parseShard(text: string, env: Readonly<Record<string, string | undefined>>): Shard {
  if (text === 'env') {
    const [index, of] = [env['JOB_COMPLETION_INDEX'], env['SPLITBRAIN_SHARDS']];
    if (index === undefined || of === undefined)
      throw new CampaignError(
        '--shard env needs the environment variables JOB_COMPLETION_INDEX (set by an Indexed Job) and SPLITBRAIN_SHARDS (the number of shards)',
      );
    return parseShard(`${Number(index) + 1}/${of}`, {});
  }
  const match = /^(\d+)\/(\d+)$/.exec(text);
  const [index, of] = [Number(match?.[1]), Number(match?.[2])];
  if (match === null || index < 1 || index > of)
    throw new CampaignError(`--shard ${text}: expected i/n with i from 1 to n, such as 2/8`);
  return { index, of };
}

/** Returns the contiguous seeds of one shard, which no other shard has. */
export function shardSeeds(seeds: SeedList, { index, of }: Shard): SeedList {
  if (seeds.count === Infinity)
    return seedRange(1n + BigInt(index - 1) * UNBOUNDED_SHARD_STRIDE, Infinity);
  const from = Math.floor(((index - 1) * seeds.count) / of);
  const to = Math.floor((index * seeds.count) / of);
  if (from === to)
    throw new CampaignError(
      `--shard ${index}/${of} has no seeds: ${seeds.count} seeds are too few for ${of} shards`,
    );
  return {
    ...seeds,
    count: to - from,
    at: (position) => seeds.at(from + position),
    text: `${seeds.at(from)}..${seeds.at(to - 1)}`,
  };
}

/** Sorts shorter seeds first, so that 9 comes before 10. */
export function compareSeeds(a: string, b: string): number {
  return a.length - b.length || compareText(a, b);
}
