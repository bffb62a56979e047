// Compares what a campaign was asked for with what it ran.

import { getStrategy } from '../strategies/catalogue.ts';
import {
  listEnabledChecks,
  listExperimentChecks,
  LIVENESS,
  resolvePropertyName,
} from '../../scenario/index.ts';
import { compileDocument, findRunSubject, type Subject } from '../documents/document.ts';
import { isSuite } from '../documents/suite.ts';
import type { Omission } from '../documents/omission.ts';
import { WORKER_KILLED } from '../pool/isolated-worker.ts';
import type { StalledRun } from '../pool/tasks.ts';
import type { CampaignOutcome } from './campaign.ts';
import { listExperimentCoverage } from './experiment-tally.ts';
import { listPlanCoverage } from './plan-tally.ts';
import { countScenario } from './scenario-tally.ts';
import { listSmallRunCoverage } from './small-run-tally.ts';

/** Lists the omissions that the campaign recorded, and those that follow from its tally. */
export function listOmissions(result: CampaignOutcome): Omission[] {
  const { omissions = [], subjects, tally } = result;
  if (tally.runs === 0) return [...omissions];
  return [
    ...omissions,
    ...subjects.flatMap((subject) =>
      countScenario(tally, subject.document.name).runs === 0
        ? omitScenario(result, subject)
        : [
            ...listOmittedChecks(result, subject),
            ...listBlockedChecks(result, subject),
            ...listOmittedRecovery(result, subject),
          ],
    ),
    ...listUnfinishedPlans(result),
    ...listUnfinishedSearches(result),
  ];
}

const END_CAUSES: Readonly<Record<Exclude<CampaignOutcome['ended'], 'complete'>, string>> = {
  time: 'the time limit was reached',
  interrupted: 'the campaign was interrupted',
  'state-file': 'the state file could not be written',
  'worker-killed': WORKER_KILLED,
  bail: 'the campaign stopped at the first failure',
};

/**
 * Returns the omission of a campaign that ended before its last seed.
 * @param left The number of seeds that did not run, or Infinity if there is no last seed.
 */
export function listOmittedSeeds(
  name: string,
  ended: CampaignOutcome['ended'],
  left: number,
): Omission[] {
  const isBounded = left !== Infinity;
  if (ended === 'complete' || left === 0 || (ended === 'time' && !isBounded)) return [];
  return [
    {
      kind: 'seed',
      name,
      reason: `${isBounded ? left : 'some'} of the seeds ${name} did not run: ${END_CAUSES[ended]}`,
      ...(isBounded && { count: left }),
      isIntended: ended === 'time' || ended === 'bail',
    },
  ];
}

/** A program may need a few seconds to load. An event that has used more probably never ends. */
const MAX_HARMLESS_STALL_CPU_MS = 3_000;

/** @param runs The number of runs that have finished. */
export function omitStalledRun(
  { scenario, seed, message, cpuMs }: StalledRun,
  runs: number,
): Omission {
  return {
    kind: 'seed',
    name: seed,
    scenario,
    reason: `${scenario} seed ${seed} was cut off by the time limit: ${message}`,
    count: 1,
    isIntended: runs > 0 && cpuMs <= MAX_HARMLESS_STALL_CPU_MS,
  };
}

function omitScenario(
  { header, selection }: CampaignOutcome,
  { document: { name } }: Subject,
): Omission {
  const reason = `${name} did not run: none of its planned runs was selected`;
  // Other shards have its runs, or no change affects it.
  return {
    kind: 'scenario',
    name,
    reason,
    isIntended: header.shard !== null || selection !== undefined,
  };
}

/** Lists the checks that are on, but belong to a kind of run that the campaign did not have. */
function listOmittedChecks({ tally }: CampaignOutcome, { document }: Subject): Omission[] {
  const { name: scenario } = document;
  if (Object.keys(tally.verdicts).length === 0) return [];
  return [...listEnabledChecks(document), ...listExperimentChecks(document)]
    .filter((name) => !(`${scenario}/${name}` in tally.verdicts))
    .filter((name) => tally.experiments?.[scenario]?.[name] === undefined)
    .map((name) => ({
      kind: 'check',
      name,
      scenario,
      reason: `${scenario}/${name} is on, but this selection of runs has none that checks it`,
      isIntended: true,
    }));
}

/** Lists the declared properties that no run decided, although none failed. */
function listBlockedChecks({ tally }: CampaignOutcome, { document }: Subject): Omission[] {
  if (tally.failed + tally.inconclusive > 0) return [];
  const { name: scenario, properties = {} } = document;
  return Object.keys(properties)
    .map(resolvePropertyName)
    .filter((name) => {
      const { cutShort, holds, violated } = tally.verdicts[`${scenario}/${name}`] ?? {};
      return cutShort !== undefined && (holds ?? violated) === undefined;
    })
    .map((name) => ({
      kind: 'check',
      name,
      scenario,
      reason: `${scenario}/${name} was not decided in any run, because a known or expected failure cut it short`,
    }));
}

/** A suite checks recovery only where the user's settings allow for it. */
function listOmittedRecovery({ tally }: CampaignOutcome, subject: Subject): Omission[] {
  const { name: scenario, pinned = [], liveness } = subject.document;
  if (!isSuite(subject.document) || !pinned.some((key) => key.startsWith('config'))) return [];
  if (tally.failed > 0 || liveness === 'none') return [];
  if (findRunSubject(subject)?.isBuiltIn !== true) return [];
  if (tally.verdicts[`${scenario}/${LIVENESS}`] === undefined)
    return [
      {
        kind: 'check',
        name: LIVENESS,
        scenario,
        reason: `${scenario}/${LIVENESS} was not checked, because responses take longer than the timeouts under \`config\`. Raise them, or set \`liveness: none\``,
      },
    ];
  const { subject: protocol, config } = compileDocument(subject);
  const excuse = protocol.quorumCore?.excuse?.(config) ?? null;
  if (excuse === null) return [];
  const reason = `${scenario}: the recovery of a quorum alone, because ${excuse}`;
  return [{ kind: 'fault', name: 'quorum-core', scenario, reason, isIntended: true }];
}

function listUnfinishedPlans({ tally, selection }: CampaignOutcome): Omission[] {
  return [
    ...listPlanCoverage(tally, selection).map((plan) => ({ ...plan, name: 'systematic runs' })),
    ...listExperimentCoverage(tally, selection).map((plan) => ({ ...plan, name: 'experiments' })),
  ]
    .filter(({ remaining }) => remaining > 0)
    .map(({ name, scenario, remaining }) => ({
      kind: 'plan',
      name,
      scenario,
      reason: `${remaining} of the ${name} of ${scenario} did not run`,
      isIntended: true,
    }));
}

function listUnfinishedSearches({ tally, plan }: CampaignOutcome): Omission[] {
  if (getStrategy(plan.strategy).smallRuns !== 'enumerates') return [];
  return listSmallRunCoverage(tally)
    .filter(({ enumeratedDepth }) => enumeratedDepth < 2)
    .map(({ scenario, enumeratedDepth }) => ({
      kind: 'plan',
      name: 'systematic runs',
      scenario,
      reason: `the ${enumeratedDepth === 0 ? 'single faults and the ' : ''}pairs of faults of ${scenario} are incomplete`,
      isIntended: true,
    }));
}
