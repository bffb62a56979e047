import type { ScenarioDocument } from '../../search/documents/document.ts';
import type { CampaignResult } from '../../search/campaign/campaign.ts';
import { bucketsOf, type Bucket } from '../../search/campaign/tally.ts';
import { runScenarioInTurns, type Hold } from '../../scenario/run/run.ts';
import type { Background } from '../background/background.ts';
import { subjectData } from '../background/jobs.ts';
import { loadScenario, readText } from '../inputs/find-scenarios.ts';
import { writeRunFolder } from './run-folder.ts';
import { writeResolved } from './scenario-files.ts';

/** The failing run that a campaign saved, and its folder. */
export interface KeptFailure {
  readonly scenario: string;
  readonly seed: string;
  readonly folder: string;
}

/**
 * Reruns the failure in a campaign's largest bucket and saves it as `last-failed`. Returns null if
 * nothing failed or the user interrupted it.
 * @throws CommandError if the files cannot be written.
 */
export async function keepFailure(
  result: CampaignResult,
  background: Background,
  isWanted: () => boolean,
  hold: Hold,
): Promise<KeptFailure | null> {
  const [bucket] = bucketsOf(result.tally);
  if (bucket === undefined) return null;
  const { scenario, seed } = bucket;
  const { plan, subjects } = result;
  let { file } = subjects.find(({ document }) => document.name === scenario)!;
  // The run folder must contain the scenario that the seed generated, not the file it was based on.
  if (plan.swarm || plan.strategy !== 'random') {
    const document = await drawnFor(result, bucket, background);
    if (document === null) return null;
    file = writeResolved(document);
  }
  const run = await runScenarioInTurns(loadScenario(file), { seed }, isWanted, hold);
  if (run === null) return null;
  return { scenario, seed, folder: writeRunFolder(run, readText(file)) };
}

/** Returns the scenario that a bucket's seed generates, or null if a signal arrives first. */
export async function drawnFor(
  { subjects, plan }: CampaignResult,
  { scenario, seed }: Bucket,
  background: Background,
): Promise<ScenarioDocument | null> {
  const subject = subjects.find(({ document }) => document.name === scenario)!;
  const input = { subject: subjectData(subject), seed, plan };
  const end = await background.run('draw', input, { timeMs: null });
  return end.ended === 'done' ? { ...end.value, seed } : null;
}
