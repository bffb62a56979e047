// Assembles what the subject of nodes, and that of services, supply to the core.

import { createProperty, type CheckResult } from '../../scenario/checks/check-result.ts';
import { FULLY_SIMULATED } from '../../scenario/model/property-names.ts';
import { withProperties } from '../../scenario/run/run-metrics.ts';
import type { ServiceChecks, CheckedSubject } from '../../scenario/checks/service-checks.ts';
import type { Scenario } from '../../scenario/model/scenario.ts';
import type { FollowUps } from '../../scenario/run/follow-up.ts';
import type { RunOptions } from '../../scenario/run/run-options.ts';
import { getOutcome, type RunResult } from '../../scenario/run/run-result.ts';
import type { World } from '../../scenario/run/world.ts';
import { nameService, ServiceActivity } from '../activity/service-activity.ts';
import { listServiceNotes } from '../activity/service-notes.ts';
import { createAutoSchedule } from '../auto/auto-schedule.ts';
import { countAttempts } from '../checks/client-attempts.ts';
import { awaitPorts } from '../checks/former-ports.ts';
import { checkExitsAfterRestart, listExitsAfterRestart } from '../checks/restarted-workers.ts';
import { checkClientExits, checkServiceCoverage } from '../checks/service-coverage.ts';
import { startExperiment, findExperiment } from '../experiments/run-experiment.ts';
import { finishServices, isFinishing } from '../invariants/phase.ts';
import { findInvariantRun } from '../invariants/run-state.ts';
import { checkUserInvariants } from '../invariants/verdicts.ts';
import { checkChangedRepeats } from '../fault-tolerance/changed-repeats.ts';
import { FaultFreeCheck } from '../fault-tolerance/fault-free-check.ts';
import { observeForChecks, recordCallSites } from '../fault-tolerance/observations.ts';
import { listAwaitedChecks, ResilienceChecks } from '../fault-tolerance/verdicts.ts';
import { findPlannedRun } from '../planned-runs/find-run.ts';
import { checkPreventedRaces } from '../checks/prevented-races.ts';
import { countRoutes } from '../checks/routes.ts';
import { summarizeServices } from '../checks/service-summary.ts';
import { NODE_TALLIES, SERVICE_TALLIES } from '../campaign/tallies.ts';
import { CachedPackageRuns } from '../campaign/cached-package-runs.ts';
import type { CampaignSubject } from '../../search/campaign/campaign-subject.ts';
import { buildStory } from '../explain-services/build-story.ts';
import { RoleTracker } from '../../scenario/model/roles.ts';
import { listExperiments } from '../experiments/plan-experiments.ts';
import { ServiceRuns } from '../shrink/service-runs.ts';
import type { ShrinkableSubject } from '../../search/shrink/shrinker.ts';
import { getPlan } from '../planned-runs/plan.ts';
import { attributeFiles } from '../planned-runs/changed-sites.ts';

/** They apply to every Node.js process, whether its clients are the user's or a contract's. */
export const PROCESS_CHECKS: ServiceChecks = {
  awaitPorts,
  finish: finishServices,
  isFinishing,
  checkInvariants: checkUserInvariants,
  listNotes: listServiceNotes,
  followUp: followUpServices,
};

/** The further checks read or repeat the requests of the user's own clients. */
const SERVICE_CHECKS: ServiceChecks = {
  ...PROCESS_CHECKS,
  startExperiment,
  chooseFaults,
  observe,
  countAttempts,
  nameService,
  findEntry: (simulation, node) => ServiceActivity.find(simulation)?.services.get(node)?.entry,
  checkCoverage,
  summarize: summarizeServices,
  countRoutes,
};

type Members = Partial<CheckedSubject> &
  Pick<CheckedSubject, 'selfDriven' | 'createRoles' | 'serviceChecks'> &
  CampaignSubject &
  ShrinkableSubject;

/** User-defined nodes may have servers and clients around them. */
export const NODE_MEMBERS: Members = {
  selfDriven: true,
  defaultProfile: 'nodes',
  createRoles: (hosts) => new RoleTracker(hosts),
  serviceChecks: SERVICE_CHECKS,
  tallies: NODE_TALLIES,
  createRuns: (execute) => new CachedPackageRuns(execute),
};

/** A run starts Node.js processes, which costs far more than its events. */
export const SERVICE_MEMBERS: Members = {
  ...NODE_MEMBERS,
  serviceChecks: {
    ...SERVICE_CHECKS,
    storyteller: {
      prepare: recordCallSites,
      canExplain: ({ simulation }) => ServiceActivity.find(simulation) !== null,
      explain: buildStory,
    },
  },
  createRoles: (hosts) => new RoleTracker(hosts, false),
  isSlow: true,
  defaultProfile: 'services',
  planner: { getPlan, findPlannedRun, listExperiments, findExperiment, attributeFiles },
  tallies: SERVICE_TALLIES,
  createShrinker: () => new ServiceRuns(),
  searchSettings: {
    maxShrinkRuns: 50,
    maxShrinkEvents: Infinity,
    maxNearbyRuns: 12,
    variesOnlyFaults: true,
  },
  advice: {
    changedHash:
      'A run can also differ if you start it in another folder of the project, or if its client sends an absolute path.',
  },
};

function observe(world: World): void {
  observeForChecks(world);
  // The invariants of a clients file are known only once a client has loaded it.
  world.listAwaited = () => [
    ...(findInvariantRun(world.simulation)?.checks.map(({ name }) => name) ?? []),
    ...listAwaitedChecks(world),
  ];
}

/** A planned run and `auto` both need the baseline, which is a run itself. */
function chooseFaults(scenario: Scenario, options: RunOptions): RunOptions {
  const planned = findPlannedRun(scenario, options);
  if (planned !== null) return { ...options, ...planned };
  if (scenario.nemesis?.isAuto !== true) return options;
  return { ...options, schedule: options.schedule ?? createAutoSchedule(scenario, options.seed) };
}

function checkCoverage(world: World): CheckResult | null {
  const checks = checkServiceCoverage(world);
  if (checks === null) return null;
  const gap = checks.find((check) => check.gap !== null)?.gap ?? null;
  return (
    checkClientExits(world) ??
    (gap === null
      ? { verdict: 'holds' }
      : { verdict: 'vacuous', sentence: gap.reason, because: gap.advice })
  );
}

/**
 * See {@link ServiceChecks.followUp}.
 * @param owner Identifies the code under test, for the cache of runs without faults.
 */
export function* followUpServices(
  finished: RunResult,
  options: RunOptions,
  owner: object = finished.scenario.subject,
): FollowUps {
  const { seed, untilEvent = Infinity } = options;
  const isComplete = options.judgeRestarts !== false && finished.events < untilEvent;
  const hasChecks = options.defersChecks !== true && finished.scenario.checks !== undefined;
  // The resilience checks continue the simulation, so the others read it first.
  const exits = isComplete ? listExitsAfterRestart(finished) : [];
  const mayBePrevented = isComplete && finished.scenario.subject.selfDriven;
  const prevented = mayBePrevented ? checkPreventedRaces(finished.world.simulation) : null;
  const faultFreeCheck = hasChecks ? new FaultFreeCheck(finished, owner, untilEvent) : null;
  const resilience = hasChecks ? ResilienceChecks.run(finished, untilEvent) : null;
  let faultFree: World | null | undefined;
  function* runWithoutFaults(): FollowUps<World | null> {
    if (faultFree === undefined) faultFree = yield { options: { seed, schedule: [] } };
    return faultFree;
  }
  let result = yield* checkExitsAfterRestart(finished, exits, runWithoutFaults);
  if (resilience !== null) result = yield* resilience.followUp(result, options, runWithoutFaults);
  if (faultFreeCheck !== null) result = yield* faultFreeCheck.followUp(result);
  if (isComplete) result = yield* checkChangedRepeats(result);
  if (prevented === null || getOutcome(result.properties) !== 'passed') return result;
  return withProperties(result, [...result.properties, createProperty(FULLY_SIMULATED, prevented)]);
}
