// Decides whether a campaign exercised `requests-linearizable` and `requests-atomic`.

import { getStrategy } from '../strategies/catalogue.ts';
import {
  adviseOnTurningOff,
  listExperimentChecks,
  listRequiredExperimentChecks,
  REQUESTS_ATOMIC,
} from '../../scenario/index.ts';
import type { CampaignOutcome } from './campaign.ts';
import {
  countOrdinaryRuns,
  listExperimentCoverage,
  type ExperimentCoverage,
} from './experiment-tally.ts';
import { countScenario } from './scenario-tally.ts';

type Campaign = Pick<CampaignOutcome, 'tally' | 'subjects'> &
  Partial<Pick<CampaignOutcome, 'selection' | 'header' | 'plan'>>;

interface UnexercisedCheck {
  readonly scenario: string;
  readonly check: string;
  /** The cause and the fix. */
  readonly reason: string;
}

/**
 * Lists the checks that are on, and of which no experiment was carried out. A shard, a later range
 * of seeds or another strategy is a part of a search, so it need not have an experiment.
 */
export function listUnexercisedExperimentChecks(campaign: Campaign): UnexercisedCheck[] {
  const { tally, subjects, selection } = campaign;
  if (tally.failed > 0) return [];
  const coverages = listExperimentCoverage(tally, selection);
  return subjects.flatMap(({ document }) => {
    const { name: scenario } = document;
    const required = listRequiredExperimentChecks(document);
    const coverage = coverages.find((found) => found.scenario === scenario);
    const selected = selection?.plans.find((plan) => plan.scenario === scenario);
    const hasEmptyPlan = selected?.experimentCount === 0 && selected.runs.length > 0;
    return listExperimentChecks(document).flatMap((check) => {
      const reason = !required.includes(check)
        ? coverage && explainFailedPlan(campaign, coverage, check)
        : hasEmptyPlan
          ? explainEmptyPlan(check)
          : coverage && explain(campaign, coverage, check);
      return reason === undefined ? [] : { scenario, check, reason };
    });
  });
}

/** Lists the scenarios of which a whole search ran only the experiments that precede seed 1. */
export function listScenariosWithoutSeeds(campaign: Campaign): string[] {
  const { tally } = campaign;
  if (tally.failed > 0 || !isWholeSearch(campaign)) return [];
  return listExperimentCoverage(tally)
    .filter(
      ({ scenario, planned, remaining }) =>
        countScenario(tally, scenario).runs === planned - remaining,
    )
    .map(({ scenario }) => scenario);
}

/** A check that is on by default may have no experiment, or one that a short campaign leaves out. */
function explainFailedPlan(
  campaign: Campaign,
  coverage: ExperimentCoverage,
  check: string,
): string | undefined {
  const { planned } = coverage.checks.find((counts) => counts.check === check)!;
  const tried = campaign.tally.verdicts[`${coverage.scenario}/${check}`]?.vacuous;
  return tried === planned ? explain(campaign, coverage, check) : undefined;
}

/** Returns undefined if the check was exercised, or is left to another part of the search. */
function explain(
  campaign: Campaign,
  coverage: ExperimentCoverage,
  check: string,
): string | undefined {
  const { planned, covered } = coverage.checks.find((counts) => counts.check === check)!;
  if (covered > 0) return undefined;
  if (planned === 0) return explainEmptyPlan(check);
  const { tally } = campaign;
  const { vacuous: tried = 0, inconclusive } =
    tally.verdicts[`${coverage.scenario}/${check}`] ?? {};
  // Such a run has given its own reason.
  if (inconclusive !== undefined) return undefined;
  const hasOnlyExperiments = countOrdinaryRuns(tally) === 0 && !isWholeSearch(campaign);
  const isFinished = tried === planned || coverage.remaining === 0 || hasOnlyExperiments;
  if (tried > 0 && isFinished)
    return `no experiment could be carried out (${tried} tried). ${adviseOnTurningOff(check)}`;
  return isWholeSearch(campaign)
    ? `the campaign ended before it carried out an experiment (${planned} planned). Run more seeds.`
    : undefined;
}

/** Returns what the check needs for an experiment, and how to turn it off. */
function explainEmptyPlan(check: string): string {
  const need =
    check === REQUESTS_ATOMIC
      ? 'an HTTP/1 request that succeeds, and calls a server or a mock or commits to SQLite'
      : 'an HTTP/1 request that writes data and succeeds';
  return `it needs ${need}, and the clients sent none. ${adviseOnTurningOff(check)}`;
}

/** The seeds of merged shards are a list of ranges. */
function isWholeSearch({ plan, header }: Campaign): boolean {
  const { mixesPlans = false } = getStrategy(plan?.strategy ?? 'random');
  return mixesPlans && header?.shard === null && /(?:^| )1\.\./.test(header.seeds);
}
