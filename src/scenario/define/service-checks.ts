// Assembles the checks of services, which `scenario/services` implements, for the subject of a run.

import type { RunNote } from '../../sim/index.ts';
import type { CheckResult } from '../checks/check-result.ts';
import type { ServiceChecks } from '../checks/service-checks.ts';
import { REQUESTS_ATOMIC } from '../model/experiment.ts';
import type { Scenario } from '../model/scenario.ts';
import type { FollowUps } from '../run/follow-up.ts';
import type { RunOptions } from '../run/run-options.ts';
import type { PropertyResult, RunResult } from '../run/run-result.ts';
import type { World } from '../run/world.ts';
import { nameService, ServiceActivity } from '../services/activity/service-activity.ts';
import { listServiceNotes } from '../services/activity/service-notes.ts';
import { createAutoSchedule } from '../services/auto/auto-schedule.ts';
import { countAttempts } from '../services/checks/client-attempts.ts';
import { awaitPorts } from '../services/checks/former-ports.ts';
import {
  checkExitsAfterRestart,
  listExitsAfterRestart,
} from '../services/checks/restarted-workers.ts';
import { checkClientExits, checkServiceCoverage } from '../services/checks/service-coverage.ts';
import { startExperiment } from '../services/experiments/run-experiment.ts';
import { finishServices, isFinishing } from '../services/invariants/phase.ts';
import { findInvariantRun } from '../services/invariants/run-state.ts';
import { checkUserInvariants } from '../services/invariants/verdicts.ts';
import { FaultFreeCheck } from '../services/resilience/fault-free-check.ts';
import { observeForChecks } from '../services/resilience/observations.ts';
import { listAwaitedChecks, ResilienceChecks } from '../services/resilience/verdicts.ts';
import { findPlannedRun } from '../services/systematic/find-run.ts';
import { RuleMonitor } from './rule-monitor.ts';

export const SERVICE_CHECKS: ServiceChecks = {
  startExperiment,
  chooseFaults,
  observe,
  countAttempts,
  awaitPorts,
  finish: finishServices,
  isFinishing,
  checkInvariants: checkUserInvariants,
  nameService,
  findEntry: (simulation, node) => ServiceActivity.find(simulation)?.services.get(node)?.entry,
  checkCoverage,
  listNotes,
  followUp: followUpServices,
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

function listNotes(world: World, reports: readonly PropertyResult[]): RunNote[] {
  const { monitor, scenario } = world;
  const notes = listServiceNotes(world, reports);
  if (!(monitor instanceof RuleMonitor) || scenario.experimentChecks?.includes(REQUESTS_ATOMIC))
    return notes;
  return [...notes, ...(monitor.services?.listChangedRepeats() ?? [])];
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
  const checksRestarts = options.judgeRestarts !== false && finished.events < untilEvent;
  const hasChecks = options.defersChecks !== true && finished.scenario.checks !== undefined;
  // The resilience checks continue the simulation, so the others read it first.
  const exits = checksRestarts ? listExitsAfterRestart(finished) : [];
  const faultFreeCheck = hasChecks ? new FaultFreeCheck(finished, owner, untilEvent) : null;
  const resilience = hasChecks ? ResilienceChecks.run(finished, untilEvent) : null;
  let faultFree: World | null | undefined;
  function* runWithoutFaults(): FollowUps<World | null> {
    if (faultFree === undefined) faultFree = yield { options: { seed, schedule: [] } };
    return faultFree;
  }
  let result = yield* checkExitsAfterRestart(finished, exits, runWithoutFaults);
  if (resilience !== null) result = yield* resilience.followUp(result, options, runWithoutFaults);
  return faultFreeCheck === null ? result : yield* faultFreeCheck.followUp(result);
}
