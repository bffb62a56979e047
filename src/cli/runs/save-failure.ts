import {
  findKeptRun,
  hasScenarioPerSeed,
  listBuckets,
  readSubject,
  type Bucket,
  type CampaignResult,
  type ScenarioDocument,
} from '../../search/index.ts';
import { toSavedRun, type SavedRun } from '../../report/index.ts';
import { runScenarioAsync, type BlockingRunner } from '../../scenario/index.ts';
import type { Background } from '../background/background.ts';
import { toSubjectData } from '../background/jobs.ts';
import { loadScenario, readSource, readText } from '../inputs/find-scenarios.ts';
import { writeRunFolder } from './run-folder.ts';
import { writeGenerated } from './write-generated.ts';

/** The failing run that a campaign saved, and its folder. */
export interface SavedFailure {
  readonly scenario: string;
  readonly seed: string;
  readonly folder: string;
}

/**
 * Saves the failure in a campaign's largest bucket as `last-failed`. Returns null if nothing failed
 * or the user interrupted it.
 * @throws CommandError if the files cannot be written.
 */
export async function saveFailure(
  result: CampaignResult,
  background: Background,
  shouldContinue: () => boolean,
  hold: BlockingRunner,
): Promise<SavedFailure | null> {
  const [bucket] = listBuckets(result.tally);
  if (bucket === undefined) return null;
  const { scenario, seed } = bucket;
  const { plan, subjects } = result;
  const subject = subjects.find(({ document }) => document.name === scenario)!;
  let { file } = subject;
  // The run folder must contain the scenario that the seed generated, not the file it was based on.
  const isGenerated = hasScenarioPerSeed(plan, subject.document, seed);
  if (isGenerated) {
    const document = await generateBucketScenario(result, bucket, background);
    if (document === null) return null;
    file = writeGenerated(document, file, plan);
  }
  const loaded = loadScenario(file);
  const repeat = async (): Promise<SavedRun | null> => {
    if (loaded.subject.isSlow !== true && loaded.subject.searchSettings?.isCostly !== true) {
      const run = await runScenarioAsync(loaded, { seed }, shouldContinue, hold);
      return run && toSavedRun(run);
    }
    // In this thread, the set-up of the services would delay a signal. An adapter's first run
    // is slow, and warms up the thread that shrinks it.
    const input = { subject: toSubjectData(readSubject(readSource(file), file)), seed };
    const end = await background.run('record', input, { timeMs: null });
    return end.ended === 'done' ? end.value : null;
  };
  // Both `fuzz` and the workers pass `toSavedRun` as `keepRun`.
  const kept = isGenerated ? undefined : (findKeptRun(result, bucket) as SavedRun | undefined);
  const saved = kept ?? (await repeat());
  return saved && { scenario, seed, folder: writeRunFolder(saved, loaded.subject, readText(file)) };
}

/** Returns the scenario that a bucket's seed generates, or null if a signal arrives first. */
export async function generateBucketScenario(
  { subjects, plan }: CampaignResult,
  { scenario, seed }: Bucket,
  background: Background,
): Promise<ScenarioDocument | null> {
  const subject = subjects.find(({ document }) => document.name === scenario)!;
  const input = { subject: toSubjectData(subject), seed, plan };
  const end = await background.run('draw', input, { timeMs: null });
  return end.ended === 'done' ? { ...end.value, seed } : null;
}
