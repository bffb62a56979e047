import { z } from 'zod';

import { PROTOCOLS } from '../../scenario/index.ts';
import {
  CAMPAIGN_FORMAT,
  FormatError,
  FUZZ_FORMAT,
  upgradeFuzzResult,
} from '../../upgrade/index.ts';
import type { RecordedSubject, ScenarioDocument } from '../documents/document.ts';
import type { Omission } from '../documents/omission.ts';
import type { CampaignResult } from './campaign.ts';
import { findDifferingInputs, formatInputList, type InputFingerprints } from './campaign-inputs.ts';
import { countSelectedRuns } from './changed-runs.ts';
import { computeDigest } from './digest.ts';
import {
  campaignPart,
  listMissingShards,
  requireDisjoint,
  type CampaignPart,
} from './merged-parts.ts';
import { DEFAULT_PLAN } from './seed-runner.ts';
import { STRATEGIES } from '../strategies/strategy.ts';
import { CampaignError } from './seeds.ts';
import { isSameFailure, listBuckets, type Bucket } from './bucket.ts';
import { emptyTally, finishTally, mergeTally, type Tally } from './tally.ts';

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

const shrunkEntry = z.looseObject({
  scenario: z.string(),
  signature: z.string(),
  property: z.string(),
  kind: z.string().nullable(),
  place: z.looseObject({}),
  file: z.string(),
  text: z.string().nullable(),
});

/** A shrunk failure in the output of `fuzz --json`. */
export type ShrunkEntry = z.infer<typeof shrunkEntry>;

const shardResult = z.looseObject({
  format: z.literal(FUZZ_FORMAT),
  splitbrain: z.string(),
  scenarios: z.array(z.string()),
  swarm: z.boolean(),
  strategy: z.enum(STRATEGIES),
  removedStrategy: z.string().optional(),
  subjects: z.array(
    z.looseObject({
      file: z.string(),
      document: z.looseObject({ name: z.string() }),
      recorded: recordedSubject,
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
  shardedSeeds: z.string().optional(),
  parts: z.array(campaignPart).optional(),
  notRun: z.array(z.looseObject({ kind: z.string(), name: z.string(), reason: z.string() })),
  ended: z.enum(['complete', 'time', 'interrupted', 'state-file', 'worker-killed', 'bail']),
  elapsedMs: z.number(),
  workers: z.number(),
  replacedWorkers: z.number(),
  inputs: z.record(z.string(), z.string()).optional(),
  hasUnknownInputs: z.boolean().optional(),
  shrunk: z.array(shrunkEntry).optional(),
  tally: z.looseObject({ runs: z.number() }),
});

/** The fields of the `fuzz --json` output that merging needs. */
export type ShardResult = z.infer<typeof shardResult>;

/** @throws CampaignError if the text is not the output of `fuzz --json`. */
export function parseShardResult(text: string, file: string): ShardResult {
  let data: unknown;
  try {
    data = upgradeFuzzResult(JSON.parse(text), computeDigest);
  } catch (error) {
    if (error instanceof FormatError && error.isNewer)
      throw new CampaignError(`${file}: ${error.message}`);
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
 * @param unreadable The files that were named too, but could not be read.
 * @throws CampaignError if they overlap, or come from different campaigns or different code.
 */
export function mergeShards(
  shards: readonly ShardFile[],
  unreadable: readonly string[] = [],
): CampaignResult {
  const { result: first, file: firstFile } = shards[0]!;
  const tally = emptyTally();
  const seen: ShardFile[] = [];
  for (const { file, result } of shards) {
    if (result.digest !== first.digest)
      throw new CampaignError(
        `${file} and ${firstFile} come from different campaigns: digest ${result.digest} and ${first.digest}`,
      );
    for (const earlier of seen) requireSameCode(earlier, { file, result });
    seen.push({ file, result });
    mergeTally(tally, result.tally as unknown as Tally);
  }
  const results = shards.map(({ result }) => result);
  requireDisjoint(
    shards.flatMap(({ file, result }) => listParts(result).map((part) => ({ ...part, file }))),
  );
  const parts = results.flatMap(listParts);
  const present = parts.flatMap(({ shard }) => shard ?? []);
  const omissions = [
    ...listMissingShards(present).map(omitShard),
    ...unreadable.map(omitFile),
    ...shards.flatMap((shard) => withoutFilledGaps(listShardOmissions(shard), present)),
  ];
  // Every shard reports the same tests and hooks.
  const distinct = new Map(omissions.map((one) => [`${one.name} ${one.reason}`, one]));
  return {
    ...buildMergedResult(results, finishTally(tally)),
    parts,
    omissions: [...distinct.values()],
  };
}

function listParts({ parts, seedRange, shard, shardedSeeds, tally }: ShardResult): CampaignPart[] {
  return parts ?? [{ seedRange, shard, shardedSeeds, runs: tally.runs }];
}

/** Once the shards that an earlier merge lacked are present, so are the files that it could not read. */
function withoutFilledGaps(omissions: readonly Omission[], present: readonly string[]): Omission[] {
  const gaps = omissions.filter(({ kind }) => kind === 'shard');
  const filled = gaps.filter(({ name }) => present.includes(name));
  const isComplete = gaps.length > 0 && filled.length === gaps.length;
  return omissions.filter(
    (one) => !filled.includes(one) && !(isComplete && one.reason === omitFile(one.name).reason),
  );
}

function omitFile(name: string): Omission {
  return { kind: 'file', name, reason: `${name} could not be read, so its runs are missing` };
}

/** Returns a shrunk form of a merged failure, preferably that of the seed that the bucket shows. */
export function findShrunkEntry(
  shards: readonly ShardFile[],
  bucket: Bucket,
): ShrunkEntry | undefined {
  const isSame = (other: Bucket | ShrunkEntry): boolean => isSameFailure(other, bucket);
  const origins = shards.filter(({ result }) =>
    listBuckets(result.tally as unknown as Tally).some(
      (other) => isSame(other) && other.seed === bucket.seed,
    ),
  );
  return [...origins, ...shards].flatMap(({ result }) => result.shrunk ?? []).find(isSame);
}

function omitShard(name: string): Omission {
  return { kind: 'shard', name, reason: `shard ${name} is missing: pass its result too` };
}

/** The other kinds follow from the merged tally, in which one shard makes up for another. */
const INHERITED_KINDS: readonly string[] = ['shard', 'file', 'test', 'hook'];

/** Lists what one result left out. It may itself be the result of a merge. */
function listShardOmissions({ file, result }: ShardFile): Omission[] {
  const { ended, tally, notRun } = result;
  if (ended === 'time' && tally.runs === 0)
    return [{ kind: 'seed', name: file, reason: `${file}: no run finished within the time limit` }];
  return (notRun as Omission[]).flatMap((omission) => {
    if (omission.kind !== 'seed') return INHERITED_KINDS.includes(omission.kind) ? omission : [];
    return { ...omission, name: file, reason: `${file}: ${omission.reason}` };
  });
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
      format: CAMPAIGN_FORMAT,
      splitbrain: first.splitbrain,
      digest: first.digest,
      scenarios: first.subjects.map(({ document }) => document.name),
      scenarioDigests: null,
      seeds: results.map(({ seedRange }) => seedRange).join(' '),
      shard: null,
    },
    subjects: first.subjects.map(({ file, document, recorded }) => ({
      file,
      document: document as unknown as ScenarioDocument,
      protocols: PROTOCOLS,
      recorded: recorded as RecordedSubject,
    })),
    plan: {
      ...DEFAULT_PLAN,
      swarm: first.swarm,
      strategy: first.strategy,
      ...(first.removedStrategy !== undefined && { removedStrategy: first.removedStrategy }),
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
    replacedWorkers: results.reduce((sum, { replacedWorkers }) => sum + replacedWorkers, 0),
    ...mergeInputs(results),
  };
}

interface ShardFile {
  readonly file: string;
  readonly result: ShardResult;
}
