import {
  EXPERIMENT_CHECKS,
  formatContractLimit,
  listExperimentChecks,
  type Scenario,
} from '../../scenario/index.ts';
import { CampaignError } from '../campaign/seeds.ts';
import { getRunSubject, hasSmallRuns, type Subject } from '../documents/document.ts';
import type { Strategy, WholePlan } from './strategy.ts';
import { nameRunOfPlan, requirePlannable } from './whole-plan.ts';

const PLAN: WholePlan = {
  nouns: ['experiment', 'experiments'],
  example: '1.e12',
  count: (plans) => plans.listExperiments().length,
  whyEmpty:
    '--strategy experiments found no request to experiment with. Check with `splitbrain run` that the clients send HTTP requests that write data and succeed',
};

/** Overlaps and interrupts the requests to services. */
export const EXPERIMENTS: Strategy = {
  resolve(request) {
    for (const subject of request.subjects) requireServices(subject);
    requirePlannable('experiments', PLAN, request);
    for (const subject of request.subjects) requireChecks(subject);
    return 'experiments';
  },
  nameRun: (plans, number) => nameRunOfPlan(number, plans.listExperiments().length, 'experiment'),
  wholePlan: PLAN,
  runsExperiments: true,
};

/** A scenario that defines one experiment has no plan of them. */
export function hasExperimentPlan({ experiment, experimentChecks }: Scenario): boolean {
  return experiment === undefined && experimentChecks !== undefined;
}

function requireServices(subject: Subject): void {
  if (!hasSmallRuns(subject)) return;
  const { name } = subject.document;
  throw new CampaignError(
    getRunSubject(subject).contract === undefined
      ? `--strategy experiments disturbs the requests to Node.js services, but ${name} has none. Use --strategy random or systematic`
      : formatContractLimit('--strategy experiments', name),
  );
}

function requireChecks({ file, document }: Subject): void {
  if (listExperimentChecks(document).length > 0) return;
  throw new CampaignError(
    `${file}: --strategy experiments needs ${EXPERIMENT_CHECKS.join(' or ')}. Add checks: { ${EXPERIMENT_CHECKS.map((name) => `'${name}': true`).join(', ')} }, or pass --set checks.${EXPERIMENT_CHECKS[0]!}=true`,
  );
}
