import {
  findKeptExperiment,
  getRunSubject,
  listBuckets,
  type Bucket,
  type CampaignResult,
  type ShrunkRun,
} from '../../search/index.ts';
import {
  selectGeneration,
  nameBucket,
  serializeShrinkResult,
  shareScenario,
  type SharedFailure,
  type Explanation,
} from '../../report/index.ts';
import type { Background } from '../background/background.ts';
import {
  explainInBackground,
  shrinkInBackground,
  type ShrinkBudget,
} from '../background/shrink-in-background.ts';
import { printStderr } from '../io/output.ts';
import type { ProgressPrinter } from '../io/progress.ts';
import { findRunOrigin } from '../runs/run-source.ts';
import { writeShrunk } from './shrink.ts';
import { readTextFile } from '../../util/index.ts';
import { toSubjectData } from '../background/jobs.ts';

/**
 * The number of buckets and the work for each are limited, so that a campaign finishes promptly.
 */
const MAX_BUCKETS = 5;

export interface ShrunkBucket {
  readonly shrunk: ShrunkRun;
  readonly file: string;
  readonly story: Explanation | null;
  readonly json: Record<string, unknown>;
  readonly shared: SharedFailure;
}

/** Repeats the shortest run of one of the largest buckets, to get its steps without shrinking it. */
export async function explainBucket(
  { tally, subjects, plan }: CampaignResult,
  bucket: Bucket,
  background: Background,
): Promise<Explanation | null> {
  const found = subjects.find(({ document }) => document.name === bucket.scenario)!;
  // Setting up services in another thread takes the time that `--no-shrink` is meant to save.
  if (listBuckets(tally).indexOf(bucket) >= MAX_BUCKETS || getRunSubject(found).isSlow === true)
    return null;
  const subject = toSubjectData(found);
  try {
    const end = await background.run('explainSeed', { ...bucket, subject, plan }, { timeMs: null });
    return end.ended === 'done' ? end.value : null;
  } catch (error) {
    printStderr(`note: ${bucket.signature} has no steps: ${(error as Error).message}`);
    return null;
  }
}

/**
 * Shrinks the shortest failure of a bucket, and writes it as a scenario file. Returns null if it is
 * not one of the largest buckets, or if shrinking failed.
 */
export async function shrinkBucket(
  result: CampaignResult,
  bucket: Bucket,
  background: Background,
  budget: ShrinkBudget,
  progress: ProgressPrinter,
): Promise<ShrunkBucket | null> {
  if (listBuckets(result.tally).indexOf(bucket) >= MAX_BUCKETS) return null;
  const shrunk =
    findKeptExperiment(result, bucket) ??
    (await tryShrink(result, bucket, background, budget, progress));
  progress.clear();
  if (shrunk === null) return null;
  const subject = result.subjects.find(({ document }) => document.name === bucket.scenario)!;
  const file = writeShrunk(shrunk, findRunOrigin(subject, selectGeneration(result.plan)));
  // `merge` restores the file from this text, because only the JSON may leave this machine.
  const text = readTextFile(file);
  const story = await explainInBackground(background, shrunk);
  const { sentence } = shrunk.experiment?.violation ?? shrunk.failure;
  const shared = { failure: bucket, sentence, scenario: shareScenario(file, text) };
  return {
    shrunk,
    file,
    story,
    shared,
    json: { ...serializeShrinkResult(shrunk, file, story), text },
  };
}

async function tryShrink(
  { subjects, plan }: CampaignResult,
  bucket: Bucket,
  background: Background,
  budget: ShrinkBudget,
  progress: ProgressPrinter,
): Promise<ShrunkRun | null> {
  const { scenario, seed, signature } = bucket;
  const subject = subjects.find(({ document }) => document.name === scenario)!;
  try {
    const { shrunk, abortedBy: abortedBy } = await shrinkInBackground(
      background,
      { subject, seed, signature: nameBucket(bucket), plan, budget },
      (line) => {
        progress.show(line);
      },
    );
    if (shrunk === null && abortedBy === 'time')
      printStderr(
        `note: ${signature} was not shrunk, because no run finished in time. Raise --shrink-time.`,
      );
    return shrunk;
  } catch (error) {
    // The campaign's result is valid without shrinking.
    printStderr(`note: ${signature} was not shrunk: ${(error as Error).message}`);
    return null;
  }
}
