// Runs the batches of the systematic search within a campaign.

import { compareText } from '../../util/index.ts';
import { type Subject } from '../documents/document.ts';
import { isSuite } from '../documents/suite.ts';
import type { Batch } from '../systematic/search.ts';
import { listNamedRuns } from '../systematic/small-runs.ts';
import type { RunReport, SeedRunner } from './seed-runner.ts';
import type { SeedList, Shard } from './seeds.ts';
import type { SmallRunProgress } from './small-run-tally.ts';

/** A sample costs about as much as five seeds, so samples get about a seventh of a suite's time. */
const SEEDS_PER_SAMPLE = 30n;
/** Neighbouring batches share a run, so a shard takes this many in a row. */
const SHARD_BLOCK = 8;

/** Returns whether a suite samples its small runs after this seed, under the default strategy. */
export function isFollowedBySample(subject: Subject, seed: string): boolean {
  const { document } = subject;
  return (
    isSuite(document) &&
    document.nemesis !== undefined &&
    document.ties !== 'shuffled' &&
    listNamedRuns(subject).length > 0 &&
    BigInt(seed) % SEEDS_PER_SAMPLE === 0n
  );
}

/**
 * Lists the batches up to `last`, which may be Infinity. Shards take turns, so that they complete
 * the single faults together. The text omits `last`, so a campaign can resume with another limit.
 */
export function listBatches(last: number, shard: Shard | null): SeedList {
  const { index, of } = shard ?? { index: 1, of: 1 };
  const [offset, round] = [(index - 1) * SHARD_BLOCK, of * SHARD_BLOCK];
  const rest = last === Infinity ? 0 : Math.min(SHARD_BLOCK, Math.max(0, (last % round) - offset));
  return {
    count: Math.floor(last / round) * SHARD_BLOCK + rest,
    isNumbered: true,
    at: (position) =>
      String(Math.floor(position / SHARD_BLOCK) * round + offset + (position % SHARD_BLOCK) + 1),
    text: `${offset + 1}..`,
  };
}

/** Runs the sample that follows a seed, up to the first run that `isFound`. Returns null if it has no runs. */
export function* runSample(
  runner: SeedRunner,
  seed: string,
  isFound: (report: RunReport) => boolean,
): Generator<unknown, { found: RunReport | undefined; progress: SmallRunProgress } | null> {
  if (runner.search.smallRuns.scripts.length === 0) return null;
  const found: RunReport[] = [];
  const progress = yield* runBatch(runner, runner.search.drawSample(seed, false), (report) => {
    if (isFound(report)) found.push(report);
    return found.length === 0;
  });
  return { found: found[0], progress };
}

/** @param onReport Returns false to end the batch, which then does not count as finished. */
export function* runBatch(
  runner: SeedRunner,
  { stage, parent, stageSize, trials }: Batch,
  onReport: (report: RunReport) => boolean,
): Generator<unknown, SmallRunProgress> {
  const { search } = runner;
  const { number, menu } = parent.base;
  const isSampled = stage === 'samples';
  const runs = { singles: 0, pairs: 0, samples: 0, beyondBounds: 0, tooLong: 0 };
  let [maxFaults, isFinished, previous] = [0, true, parent];
  for (const trial of trials) {
    // The search reads a trial's steps only when it is asked for the next one.
    if (previous.isTooLong) runs.tooLong += 1;
    previous = trial;
    const steps = runner.runTrial(trial);
    let step = steps.next();
    // The checks of a small run take less time than it takes to make them interruptible.
    for (; step.done !== true; step = steps.next()) yield;
    const report = step.value;
    runs[report === null ? 'beyondBounds' : stage] += 1;
    maxFaults = Math.max(maxFaults, trial.faults.length);
    if (report !== null && !onReport(report)) {
      isFinished = false;
      break;
    }
  }
  if (previous.isTooLong) runs.tooLong += 1;
  const finishedBatches = Number(isFinished && runs.tooLong === 0);
  const progress = stageSize === null ? {} : { [number]: { batches: stageSize, finishedBatches } };
  return {
    titles: isSampled ? [] : search.roots.map(({ base }) => base.title),
    singles: stage === 'singles' ? progress : {},
    pairs: stage === 'pairs' ? progress : {},
    runs,
    maxSampledFaults: isSampled ? maxFaults : 0,
    coveredFaults: sort(stage === 'singles' ? parent.nextFaults.map(({ kind }) => kind) : []),
    unenumeratedFaults: sort(isSampled ? [] : menu.unenumerated),
    omittedFaults: sort(isSampled ? [] : menu.omitted),
    omittedRuns: search.smallRuns.omitted,
  };
}

function sort(kinds: readonly string[]): string[] {
  return [...new Set(kinds)].sort(compareText);
}
