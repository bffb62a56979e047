import type { ScenarioDocument } from '../../search/documents/document.ts';
import type { CampaignResult } from '../../search/campaign/campaign.ts';
import { bucketsOf, type Bucket } from '../../search/campaign/tally.ts';
import { runScenarioInTurns, type Hold } from '../../scenario/run/run.ts';
import type { Background } from '../background/background.ts';
import { subjectData } from '../background/jobs.ts';
import { loadScenario, readText } from '../inputs/find-scenarios.ts';
import { writeRunFolder } from './run-folder.ts';
import { writeResolved } from './scenario-files.ts';

/** The run that stands for a campaign's failures, and where its files are. */
export interface KeptFailure {
  readonly scenario: string;
  readonly seed: string;
  readonly folder: string;
}

/**
 * Runs the first failure of a campaign again, that of its most frequent bucket, and leaves it as `run` would have: as
 * `last-failed`. Null when nothing failed, or nobody waits for it. @throws CommandError when its files cannot be written.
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
  // What a seed draws is a scenario of its own: the folder's text is what was run, not the file that it was drawn from.
  if (plan.swarm || plan.strategy !== 'random') {
    const document = await drawnFor(result, bucket, background);
    if (document === null) return null;
    file = writeResolved(document);
  }
  const run = await runScenarioInTurns(loadScenario(file), { seed }, isWanted, hold);
  if (run === null) return null;
  return { scenario, seed, folder: writeRunFolder(run, readText(file)) };
}

/** What the seed of a bucket stands for, resolved; null when a signal came first. */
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
