import { z } from 'zod';

import { PROTOCOLS } from '../../scenario/index.ts';
import type { RecordedSubject, ScenarioDocument } from '../documents/document.ts';
import type { CampaignResult } from './campaign.ts';
import { findDifferingInputs, formatInputList, type InputFingerprints } from './campaign-inputs.ts';
import { countSelectedRuns } from './changed-runs.ts';
import { DEFAULT_PLAN } from './seed-runner.ts';
import { STRATEGIES, CampaignError, parseShard } from './seeds.ts';
import { emptyTally, mergeTally, type Tally } from './tally.ts';

const recordedSubject = z.looseObject({
  word: z.string(),
  protocol: z
    .looseObject({
      file: z.string().optional(),
      marks: z.array(z.string()).optional(),
      asksItself: z.boolean(),
    })
    .optional(),
});

const changeSelection = z.object({
  revision: z.string(),
  commit: z.string(),
  plans: z.array(
    z.object({
      scenario: z.string(),
      faultPoints: z.number(),
      runs: z.array(z.number()),
      experimentCount: z.number().optional(),
      experiments: z.array(z.number()).optional(),
      attributed: z.array(z.string()),
      unattributed: z.array(z.string()),
      ignored: z.array(z.string()),
    }),
  ),
});

const shardResult = z.looseObject({
  format: z.literal('splitbrain-fuzz/1'),
  splitbrain: z.string(),
  scenarios: z.array(z.string()),
  swarm: z.boolean(),
  strategy: z.enum(STRATEGIES),
  subjects: z.array(
    z.looseObject({
      file: z.string(),
      document: z.looseObject({ name: z.string() }),
      recorded: recordedSubject.optional(),
    }),
  ),
  seedRange: z.string(),
  shard: z.string().nullable(),
  digest: z.string(),
  known: z
    .array(
      z.looseObject({ protocol: z.string(), bug: z.string().nullable(), signature: z.string() }),
    )
    .optional(),
  changed: changeSelection.optional(),
  ended: z.string(),
  elapsedMs: z.number(),
  workers: z.number(),
  replacedWorkers: z.number().optional(),
  inputs: z.record(z.string(), z.string()).optional(),
  hasUnknownInputs: z.boolean().optional(),
  tally: z.looseObject({ runs: z.number() }),
});

/** The fields of the `fuzz --json` output that merging needs. */
export type ShardResult = z.infer<typeof shardResult>;

export interface MergedShards {
  readonly result: CampaignResult;
  /** The shards for which no file was given, such as `3/8`. */
  readonly missing: readonly string[];
  /** The files of shards that stopped before running all their seeds. */
  readonly unfinished: readonly string[];
}

/** @throws CampaignError if the text is not the output of `fuzz --json`. */
export function parseShardResult(text: string, file: string): ShardResult {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch (error) {
    throw new CampaignError(
      `${file}: ${(error as Error).message}; expected the output of splitbrain fuzz --json`,
    );
  }
  const parsed = shardResult.safeParse(data);
  if (parsed.success) return parsed.data;
  const issue = parsed.error.issues[0]!;
  throw new CampaignError(
    `${file}: ${issue.path.join('.') || 'top level'}: ${issue.message}; expected the output of splitbrain fuzz --json`,
  );
}

/**
 * Sums the results of disjoint shards.
 * @throws CampaignError if they overlap, or come from different campaigns or different code.
 */
export function mergeShards(shards: readonly ShardFile[]): MergedShards {
  const { result: first, file: firstFile } = shards[0]!;
  const tally = emptyTally();
  const seen: ShardFile[] = [];
  for (const { file, result } of shards) {
    if (result.digest !== first.digest)
      throw new CampaignError(
        `${file} and ${firstFile} come from different campaigns: digest ${result.digest} and ${first.digest}`,
      );
    for (const earlier of seen) requireSameCode(earlier, { file, result });
    const other = findOverlap(seen, result);
    if (other !== null)
      throw new CampaignError(
        `${file} and ${other} overlap: both contain ${result.shard === null ? '' : `shard ${result.shard}, `}seeds ${result.seedRange}. Each seed may be counted only once`,
      );
    seen.push({ file, result });
    mergeTally(tally, result.tally as unknown as Tally);
  }
  const results = shards.map(({ result }) => result);
  return {
    result: buildMergedResult(results, tally),
    missing: listMissingShards(results),
    unfinished: shards
      .filter(({ result }) => ['interrupted', 'state-file', 'bail'].includes(result.ended))
      .map(({ file }) => file),
  };
}

function requireSameCode(one: ShardFile, other: ShardFile): void {
  const paths = findDifferingInputs(one.result.inputs ?? {}, other.result.inputs ?? {});
  if (paths.length > 0)
    throw new CampaignError(
      `${other.file} and ${one.file} ran different code: they differ in ${formatInputList(paths)}. Run all shards on the same version of the project.`,
    );
}

function mergeInputs(
  results: readonly ShardResult[],
): Pick<CampaignResult, 'inputs' | 'hasUnknownInputs'> {
  const known = results.map(({ inputs }) => inputs).filter((inputs) => inputs !== undefined);
  const isMixed = results.some(
    ({ hasUnknownInputs, splitbrain }) =>
      hasUnknownInputs === true || splitbrain !== results[0]!.splitbrain,
  );
  if (known.length === 0) return isMixed ? { hasUnknownInputs: true } : {};
  return {
    inputs: Object.assign({}, ...known) as InputFingerprints,
    hasUnknownInputs: isMixed || known.length < results.length,
  };
}

/** Builds the result that one machine would have produced for all the seeds. */
function buildMergedResult(results: readonly ShardResult[], tally: Tally): CampaignResult {
  const first = results[0]!;
  const seeds = Math.round(tally.runs / first.subjects.length);
  return {
    header: {
      format: 'splitbrain-campaign/1',
      splitbrain: first.splitbrain,
      digest: first.digest,
      scenarios: first.subjects.map(({ document }) => document.name),
      seeds: results.map(({ seedRange }) => seedRange).join(' '),
      shard: null,
    },
    subjects: first.subjects.map(({ file, document, recorded }) => ({
      file,
      document: document as unknown as ScenarioDocument,
      protocols: PROTOCOLS,
      // Older versions recorded only the scenario's path.
      recorded: (recorded as RecordedSubject | undefined) ?? { word: file },
    })),
    plan: {
      ...DEFAULT_PLAN,
      swarm: first.swarm,
      strategy: first.strategy,
      ...(first.known === undefined ? {} : { known: first.known }),
    },
    tally,
    seedsDone: seeds,
    seedsAsked: first.changed === undefined ? seeds : countSelectedRuns(first.changed),
    ...(first.changed !== undefined && { selection: first.changed }),
    ended: results.some(({ ended }) => ended === 'bail') ? 'bail' : 'complete',
    elapsedMs: Math.max(...results.map(({ elapsedMs }) => elapsedMs)),
    workers: results.reduce((sum, { workers }) => sum + workers, 0),
    resumed: 0,
    sinceNewMs: 0,
    stateError: null,
    replacedWorkers: results.reduce((sum, { replacedWorkers = 0 }) => sum + replacedWorkers, 0),
    ...mergeInputs(results),
  };
}

interface ShardFile {
  readonly file: string;
  readonly result: ShardResult;
}

/** Returns the file that ran some of the same seeds, or null. */
function findOverlap(seen: readonly ShardFile[], result: ShardResult): string | null {
  const other = seen.find(
    ({ result: one }) =>
      one.seedRange === result.seedRange ||
      (one.shard !== null && one.shard === result.shard) ||
      rangesOverlap(parseRange(one.seedRange), parseRange(result.seedRange)),
  );
  return other?.file ?? null;
}

type Bounds = readonly [first: bigint, last: bigint];

/** Parses a numeric range. Returns null for a list of seeds. */
function parseRange(key: string): Bounds | null {
  const match = /^(\d+)\.\.(\d+)$/.exec(key);
  return match === null ? null : [BigInt(match[1]!), BigInt(match[2]!)];
}

function rangesOverlap(a: Bounds | null, b: Bounds | null): boolean {
  return a !== null && b !== null && a[0] <= b[1] && b[0] <= a[1];
}

function listMissingShards(results: readonly ShardResult[]): string[] {
  const shards = results.flatMap(({ shard }) => (shard === null ? [] : [parseShard(shard, {})]));
  const of = shards[0]?.of ?? 0;
  if (shards.some((shard) => shard.of !== of))
    throw new CampaignError(
      `the shards have different totals, so their seeds overlap: ${shards.map((shard) => `${shard.index}/${shard.of}`).join(', ')}`,
    );
  const present = new Set(shards.map(({ index }) => index));
  return Array.from({ length: of }, (_, index) => index + 1)
    .filter((index) => !present.has(index))
    .map((index) => `${index}/${of}`);
}
