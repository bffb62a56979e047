// The runs of `fuzz` that a result consists of. A merged result keeps them, so that merging it again
// finds the same overlaps and gaps as merging them all at once.

import { z } from 'zod';

import { CampaignError, parseShard } from './seeds.ts';

export const campaignPart = z.object({
  seedRange: z.string(),
  shard: z.string().nullable(),
  shardedSeeds: z.string().optional(),
  /** Set if the seeds came from a list. `seedRange` then only names it. */
  seedList: z.array(z.string()).optional(),
  runs: z.number(),
});

/** @internal */
export type CampaignPart = z.infer<typeof campaignPart>;

export interface FilePart extends CampaignPart {
  readonly file: string;
}

/** @throws CampaignError if two parts have a seed in common, or are shards of different seeds. */
export function requireDisjoint(parts: readonly FilePart[]): void {
  for (const [index, part] of parts.entries())
    for (const earlier of parts.slice(0, index)) {
      const common = findOverlap(earlier, part);
      if (common !== null)
        throw new CampaignError(
          `${part.file} and ${earlier.file} overlap: both contain ${common}. Each seed may be counted only once`,
        );
      const [a, b] = [earlier.shardedSeeds, part.shardedSeeds];
      if (a !== undefined && b !== undefined && a !== b)
        throw new CampaignError(
          `${earlier.file} and ${part.file} are shards of different seeds (${a} and ${b}), so some seeds did not run. Give every shard the same --seeds`,
        );
    }
}

/** Names what both parts contain, or returns null. */
function findOverlap(one: CampaignPart, other: CampaignPart): string | null {
  if (one.shard !== null && one.shard === other.shard)
    return `shard ${one.shard}, seeds ${other.seedRange}`;
  const [listed, rest] = one.seedList === undefined ? [other, one] : [one, other];
  if (listed.seedList !== undefined) {
    const seed = listed.seedList.find(createSeedTest(rest));
    return seed === undefined ? null : `seed ${seed}`;
  }
  if (one.seedRange === other.seedRange) return `seeds ${one.seedRange}`;
  // Shards without a last seed may take turns, so their numbers are not contiguous.
  const [ours, theirs] = [one, other].map((part) =>
    parseRanges(part, one.shard === null || other.shard === null),
  );
  for (const a of ours!)
    for (const b of theirs!) {
      const [first, last] = [a[0] > b[0] ? a[0] : b[0], a[1] < b[1] ? a[1] : b[1]];
      if (first <= last) return first === last ? `seed ${first}` : `seeds ${first}..${last}`;
    }
  return null;
}

function createSeedTest(part: CampaignPart): (seed: string) => boolean {
  const listed = new Set(part.seedList);
  const ranges = part.seedList === undefined ? parseRanges(part, true) : [];
  return (seed) =>
    listed.has(seed) ||
    (/^(?:0|[1-9]\d*)$/.test(seed) &&
      ranges.some(([first, last]) => first <= BigInt(seed) && BigInt(seed) <= last));
}

type Bounds = readonly [first: bigint, last: bigint];

/** @param includesOpen Whether to include a range such as `1..`, which ends with its runs. */
function parseRanges({ seedRange, runs }: CampaignPart, includesOpen: boolean): Bounds[] {
  return seedRange.split(' ').flatMap((range): Bounds[] => {
    const [, first, last] = /^(\d+)\.\.(\d*)$/.exec(range) ?? [];
    if (first === undefined || (last === '' && !includesOpen)) return [];
    return [[BigInt(first), last === '' ? BigInt(first) + BigInt(runs - 1) : BigInt(last!)]];
  });
}

export function listMissingShards(names: readonly string[]): string[] {
  const shards = names.map((name) => parseShard(name, {}));
  const of = shards[0]?.of ?? 0;
  if (shards.some((shard) => shard.of !== of))
    throw new CampaignError(
      `the shards have different totals, so their seeds overlap: ${names.join(', ')}`,
    );
  return Array.from({ length: of }, (_, index) => `${index + 1}/${of}`).filter(
    (name) => !names.includes(name),
  );
}
