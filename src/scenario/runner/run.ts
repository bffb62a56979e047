// Overview: This folder executes a compiled scenario. active-run.ts drives a world through the
// fault, liveness and idle phases. run.ts has the entry points, and makes the further runs that
// checks ask for, such as those of control-runs.ts.

import { keepReadable } from '../../util/index.ts';
import { onNextMacrotask, CHECKPOINT_EVENTS } from '../../sim/index.ts';
import { MeasuredRun } from '../run/run-metrics.ts';
import type { RunResult } from '../run/run-result.ts';
import { ActiveRun } from './active-run.ts';
import type { Scenario } from '../model/scenario.ts';

import type { World } from '../run/world.ts';
import { toRunSubject } from '../model/subject.ts';
import type { RunOptions } from '../run/run-options.ts';
import { findServiceChecks } from '../checks/service-checks.ts';
import { confirmMissedBound } from '../checks/bound-confirmation.ts';
import { checkPlantedBugs } from './control-runs.ts';
import { findShortWork } from './short-work.ts';
import type { FollowUpRun, FollowUps, NextStep } from '../run/follow-up.ts';

/** Runs a scenario once, and checks its properties. See `api/verdicts.ts`. */
export function runScenario(scenario: Scenario, options: RunOptions): RunResult {
  const current = withCurrentSubject(scenario);
  const steps =
    findServiceChecks(current)?.startExperiment?.(current, options) ?? runAtOnce(current, options);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return withEnumerableMetrics(step.value);
}

function runAtOnce(scenario: Scenario, options: RunOptions): Generator<NextStep, RunResult> {
  const run = startRun(scenario, options);
  run.advance(Infinity);
  return checkFinishedRun(run.finish(), options);
}

/** A program may have copied the scenario with another `protocol`. */
function withCurrentSubject(scenario: Scenario): Scenario {
  const subject = toRunSubject(scenario.protocol);
  return subject === scenario.subject ? scenario : { ...scenario, subject };
}

function startRun(scenario: Scenario, options: RunOptions): ActiveRun {
  const chosen = findServiceChecks(scenario)?.chooseFaults?.(scenario, options) ?? options;
  return new ActiveRun(scenario, chosen, chosen.schedule ? null : findShortWork(scenario));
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
/** The number of events after which a check may abandon its follow-up run. */
const BATCH_EVENTS = 8 * CHECKPOINT_EVENTS;

/** Completes the result with the checks that need further runs, and makes those runs. */
function* checkFinishedRun(
  finished: RunResult,
  options: RunOptions,
): Generator<NextStep, RunResult> {
  const checks = followUp(finished, options);
  let step = checks.next();
  if (step.done !== true && options.onSkippedRerun !== undefined) {
    options.onSkippedRerun();
    while (step.done !== true) step = checks.next(null);
    // The checks of services may have continued the run before they asked for another.
    const { trace } = finished;
    return Object.assign(step.value, { hash: trace.hash(), events: trace.events });
  }
  while (step.done !== true) step = checks.next(yield* runFollowUp(finished.scenario, step.value));
  return step.value;
}

function* followUp(finished: RunResult, options: RunOptions): FollowUps {
  const services = findServiceChecks(finished.scenario);
  let result = finished;
  if (options.defersChecks !== true) result = yield* confirmMissedBound(result, options);
  if (services !== undefined) result = yield* services.followUp(result, options);
  keepReadable(result.seed, result.hash);
  return yield* checkPlantedBugs(result, options, finished.hash);
}

function* runFollowUp(
  original: Scenario,
  { scenario = original, options, isDecided }: FollowUpRun,
): Generator<NextStep, World> {
  const run = startRun(scenario, options);
  const batch = isDecided === undefined ? STEP_EVENTS : BATCH_EVENTS;
  for (let events = batch; !run.advance(events) && isDecided?.(run.world) !== true; events += batch)
    yield 'events';
  return run.world;
}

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
  const current = withCurrentSubject(scenario);
  const experiment = findServiceChecks(current)?.startExperiment?.(current, options) ?? null;
  if (experiment !== null) return yield* experiment;
  const run = startRun(current, options);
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
