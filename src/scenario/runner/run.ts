// Overview: This folder executes a compiled scenario. world.ts connects the nodes, network, disks
// and faults on one discrete-event simulation, with the workload of clients.ts, the roles of
// fault-targets.ts and the recovery of healing.ts. active-run.ts drives it through the fault,
// liveness and idle phases. run.ts and simulate.ts are the public entry points.

import { onNextMacrotask } from '../../sim/index.ts';
import { createAutoSchedule } from '../services/auto/auto-schedule.ts';
import { ControlRuns } from './control-runs.ts';
import { recordCallSites } from '../services/resilience/observations.ts';
import { ResilienceChecks } from '../services/resilience/verdicts.ts';
import { FAULT_FREE, FaultFreeCheck } from '../services/resilience/fault-free-check.ts';
import {
  checkExitsAfterRestart,
  listExitsAfterRestart,
} from '../services/checks/restarted-workers.ts';
import type { NodeExit } from '../services/activity/service-activity.ts';
import { MeasuredRun } from '../run/run-metrics.ts';
import type { RunResult } from '../run/run-result.ts';
import { ActiveRun } from './active-run.ts';
import type { Scenario } from '../model/scenario.ts';
import { findPlannedRun } from '../services/systematic/find-run.ts';
import { startExperiment } from '../services/experiments/run-experiment.ts';

import type { World } from '../run/world.ts';
import { toRunSubject } from '../model/subject.ts';
import type { RunOptions } from '../run/run-options.ts';

/**
 * Runs a scenario once and checks its properties. The run has a fault phase, a heal and a liveness
 * phase. The same scenario, seed and schedule give the same trace hash.
 * @throws AmbientAccessError if simulated code uses the real clock, randomness or timers.
 *
 * @example
 * const scenario = compileScenario(readFileSync('raft.yaml', 'utf8'), 'raft.yaml', PROTOCOLS);
 * const { outcome } = evaluate(runScenario(scenario, { seed: '1' }));
 */
export function runScenario(scenario: Scenario, options: RunOptions): RunResult {
  const steps = startExperiment(scenario, options) ?? runAtOnce(scenario, options);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return withEnumerableMetrics(step.value);
}

function runAtOnce(scenario: Scenario, options: RunOptions): Generator<NextStep, RunResult> {
  const run = startRun(scenario, options);
  run.advance(Infinity);
  return checkFinishedRun(run.finish(), options);
}

function startRun(written: Scenario, options: RunOptions): ActiveRun {
  // A program may have copied the scenario with another `protocol`.
  const subject = toRunSubject(written.protocol);
  const scenario = subject === written.subject ? written : { ...written, subject };
  return new ActiveRun(scenario, withChosenFaults(scenario, options));
}

/** Adds the schedule of a planned run or of `auto`. Both need the baseline, which is a run itself. */
function withChosenFaults(scenario: Scenario, options: RunOptions): RunOptions {
  const planned = findPlannedRun(scenario, options);
  if (planned !== null) return { ...options, ...planned };
  if (scenario.nemesis?.isAuto !== true) return options;
  return { ...options, schedule: options.schedule ?? createAutoSchedule(scenario, options.seed) };
}

/** Makes `figures` an own enumerable property, so that spreading the result copies it. */
function withEnumerableMetrics(result: RunResult): RunResult {
  const measured = new MeasuredRun(result.world, result.history);
  Object.defineProperty(result, MEASURED, { value: measured, configurable: true });
  return Object.defineProperty(result, 'figures', METRICS_DESCRIPTOR);
}

const MEASURED = Symbol('measured');
/**
 * All results share this getter. V8 allocates getters in the old generation, so one for each result
 * would keep its world alive until a full collection.
 */
const METRICS_DESCRIPTOR: PropertyDescriptor = {
  get(this: { readonly [MEASURED]: MeasuredRun }) {
    return this[MEASURED].figures;
  },
  enumerable: true,
  configurable: true,
};

/** The number of events in one step, which takes a fraction of a second. */
const STEP_EVENTS = 20_000;

/** Runs the checks that continue the run, or that compare it with another one. */
function* checkFinishedRun(
  finished: RunResult,
  options: RunOptions,
): Generator<NextStep, RunResult> {
  const judgesRestarts =
    options.judgeRestarts !== false && finished.events < (options.untilEvent ?? Infinity);
  const exits = judgesRestarts ? listExitsAfterRestart(finished) : [];
  const { scenario } = finished;
  const hasChecks = options.defersChecks !== true && scenario.checks !== undefined;
  const baseline = hasChecks
    ? new FaultFreeCheck(finished, scenario.subject, options.untilEvent)
    : null;
  const checks = hasChecks ? ResilienceChecks.run(finished, options.untilEvent) : null;
  let result = finished;
  if (exits.length > 0 || checks?.needsFaultFreeRun === true) {
    const faultFree = yield* runToEnd(scenario, { seed: options.seed, schedule: [] });
    result = checkRestarts(finished, exits, faultFree);
    checks?.compareWith(faultFree);
  }
  if (checks?.needsCallSites === true) {
    const again = { ...options, trace: 'off', prepare: recordCallSites } as const;
    checks.attributeCalls(yield* runToEnd(scenario, withChosenFaults(scenario, again)));
  }
  result = checks?.addTo(result) ?? result;
  if (baseline !== null) {
    for (let seed = baseline.nextSeed; seed !== null; seed = baseline.nextSeed)
      baseline.add(seed, yield* runToEnd(scenario, { seed, ...FAULT_FREE }));
    result = baseline.addTo(result);
  }
  const controlRuns = new ControlRuns(result, options, finished.hash);
  while (!controlRuns.advance()) yield 'events';
  return controlRuns.getResult();
}

function* runToEnd(scenario: Scenario, options: RunOptions): Generator<NextStep, World> {
  const run = new ActiveRun(scenario, options);
  for (let events = STEP_EVENTS; !run.advance(events); events += STEP_EVENTS) yield 'events';
  return run.world;
}

/** Decides `service-recovers` for the services that exited after a restart. */
function checkRestarts(result: RunResult, exits: readonly NodeExit[], faultFree: World): RunResult {
  const violation = checkExitsAfterRestart(exits, faultFree);
  if (violation === null) return result;
  const properties = result.properties.map((old) =>
    old.name === violation.name ? violation : old,
  );
  return Object.assign(new MeasuredRun(result.world, result.history), result, { properties });
}

/** The next step of a run: more events, or the final checks, which can block for a long time. */
export type NextStep = 'events' | 'verdicts';

/** Runs work that may block the thread for a long time. Returns null if the work was aborted. */
export type BlockingRunner = <T>(work: () => T) => { readonly value: T } | null;

/** Runs the work to completion. */
export const runToCompletion: BlockingRunner = (work) => ({ value: work() });

/**
 * Like {@link runScenario}, as a generator. The caller can do other work between steps, or abandon
 * the run.
 */
export function* runInSteps(
  scenario: Scenario,
  options: RunOptions,
): Generator<NextStep, RunResult> {
  const experiment = startExperiment(scenario, options);
  if (experiment !== null) return yield* experiment;
  const run = startRun(scenario, options);
  for (let events = STEP_EVENTS; !run.advance(events); events += STEP_EVENTS) yield 'events';
  yield 'verdicts';
  const result = run.finish();
  yield 'events';
  return yield* checkFinishedRun(result, options);
}

/**
 * Like {@link runScenario}, but yields to the event loop between steps, so that signal handlers can
 * run. Returns null if `isWanted` returns false before a step. The final checks cannot yield, so
 * they run through `runBlocking`. The other steps run through `runEvents`.
 */
export async function runScenarioAsync(
  scenario: Scenario,
  options: RunOptions,
  isWanted: (next: NextStep) => boolean,
  runBlocking: BlockingRunner = runToCompletion,
  runEvents: BlockingRunner = runToCompletion,
): Promise<RunResult | null> {
  const steps = runInSteps(scenario, options);
  let next: NextStep | null = null;
  for (;;) {
    const outcome = await onNextMacrotask(() => {
      if (next !== null && !isWanted(next)) return null;
      const call = next === 'verdicts' ? runBlocking : runEvents;
      return call(() => steps.next());
    });
    if (outcome === null) return null;
    if (outcome.value.done === true) return withEnumerableMetrics(outcome.value.value);
    next = outcome.value.value;
  }
}
