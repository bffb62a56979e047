// Overview: This folder executes a compiled scenario. world.ts builds the nodes, network, disks,
// faults and clients on one discrete-event simulation, and run-under-way.ts drives it through the
// fault, liveness and idle phases. client-driver.ts records the client history. run.ts and
// simulate.ts are the public entry points.

import { inHostTurn } from '../../sim/engine/promise-jobs.ts';
import type { TraceLevel } from '../../sim/engine/trace.ts';
import type { Fault } from '../../sim/faults/fault.ts';
import { BugTwins } from '../checks/bug-twins.ts';
import {
  judgeExitsAfterRestart,
  listExitsAfterRestart,
} from '../checks/services/restarted-workers.ts';
import { MeasuredRun } from '../metrics/run-figures.ts';
import type { RunResult } from './run-result.ts';
import { RunUnderWay } from './run-under-way.ts';
import type { Scenario } from '../scenario.ts';
import type { World } from './world.ts';

/** The options of `runScenario()`. */
export interface RunOptions {
  readonly seed: string;
  /**
   * How much of the trace to keep. `off` (the default) keeps only the hash; `full` also keeps
   * payloads.
   */
  readonly trace?: TraceLevel;
  /** Whether to check the protocol's invariants. Defaults to true. */
  readonly invariants?: boolean;
  /** The exact faults to inject, in place of the scenario's scheduled and random faults. */
  readonly schedule?: readonly Fault[] | null;
  /** Stops the run after this many events. The verdicts then cover only that part. */
  readonly untilEvent?: number;
  /** Whether to freeze messages when they are sent, to detect later mutation. */
  readonly freeze?: boolean;
  /**
   * Whether to check linearizability during the run, and stop at the first response that violates
   * it. Defaults to false: the history is checked after the run.
   */
  readonly stopAtViolation?: boolean;
  /**
   * Whether to repeat a passing run without its planted bug, to check that the bug was triggered.
   * Defaults to true.
   */
  readonly judgeBug?: boolean;
  /**
   * Whether to repeat the run without faults if a service exits after a restart. Defaults to true.
   */
  readonly judgeRestarts?: boolean;
  /**
   * Makes the run up to 10% faster, with the same events and verdicts. The hash then omits
   * payloads, and the history suits only the run's own checkers. Defaults to false.
   */
  readonly verdictsOnly?: boolean;
  /**
   * Called with the world before the first event, to attach observers. Changing the world changes
   * the run.
   */
  readonly prepare?: (world: World) => void;
}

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
  const run = new RunUnderWay(scenario, options);
  run.advance(Infinity);
  const judging = judgeRestarts(run.finish(), options);
  let step = judging.next();
  while (step.done !== true) step = judging.next();
  const twins = new BugTwins(step.value, options);
  while (!twins.advance());
  return withOwnFigures(twins.judged());
}

/** Makes `figures` an own enumerable property, so that spreading the result copies it. */
function withOwnFigures(result: RunResult): RunResult {
  const measured = new MeasuredRun(result.world, result.history);
  Object.defineProperty(result, MEASURED, { value: measured, configurable: true });
  return Object.defineProperty(result, 'figures', OWN_FIGURES);
}

const MEASURED = Symbol('measured');
/**
 * All results share this getter. V8 allocates getters in the old generation, so one for each result
 * would keep its world alive until a full collection.
 */
const OWN_FIGURES: PropertyDescriptor = {
  get(this: { readonly [MEASURED]: MeasuredRun }) {
    return this[MEASURED].figures;
  },
  enumerable: true,
  configurable: true,
};

/** The number of events in one step, which takes a fraction of a second. */
const STEP_EVENTS = 20_000;

/** Repeats the seed without faults if only that can decide `service-recovers`. */
function* judgeRestarts(result: RunResult, options: RunOptions): Generator<NextStep, RunResult> {
  const isAsked =
    options.judgeRestarts !== false && result.events < (options.untilEvent ?? Infinity);
  const exits = isAsked ? listExitsAfterRestart(result) : [];
  if (exits.length === 0) return result;
  const faultFree = new RunUnderWay(result.scenario, { seed: options.seed, schedule: [] });
  for (let events = STEP_EVENTS; !faultFree.advance(events); events += STEP_EVENTS) yield 'events';
  const violation = judgeExitsAfterRestart(exits, faultFree.world);
  if (violation === null) return result;
  const properties = result.properties.map((old) =>
    old.name === violation.name ? violation : old,
  );
  return Object.assign(new MeasuredRun(result.world, result.history), result, { properties });
}

/** The next step of a run: more events, or the final checks, which can block for a long time. */
export type NextStep = 'events' | 'verdicts';

/** Runs work that may block the thread for a long time. Returns null if the work was aborted. */
export type Hold = <T>(work: () => T) => { readonly value: T } | null;

/** Runs the work to completion. */
export const holdOn: Hold = (work) => ({ value: work() });

/**
 * Like {@link runScenario}, as a generator. The caller can do other work between steps, or abandon
 * the run.
 */
export function* runInSteps(
  scenario: Scenario,
  options: RunOptions,
): Generator<NextStep, RunResult> {
  const run = new RunUnderWay(scenario, options);
  for (let events = STEP_EVENTS; !run.advance(events); events += STEP_EVENTS) yield 'events';
  yield 'verdicts';
  const result = run.finish();
  yield 'events';
  const twins = new BugTwins(yield* judgeRestarts(result, options), options);
  while (!twins.advance()) yield 'events';
  return twins.judged();
}

/**
 * Like {@link runScenario}, but yields to the event loop between steps, so that signal handlers can
 * run. Returns null if `isWanted` returns false before a step. The final checks cannot yield, so
 * they run through `runBlocking`.
 */
export async function runScenarioInTurns(
  scenario: Scenario,
  options: RunOptions,
  isWanted: (next: NextStep) => boolean,
  hold: Hold = holdOn,
): Promise<RunResult | null> {
  const steps = runInSteps(scenario, options);
  let next: NextStep | null = null;
  for (;;) {
    const held = await inHostTurn(() => {
      if (next !== null && !isWanted(next)) return null;
      const call = next === 'verdicts' ? hold : holdOn;
      return call(() => steps.next());
    });
    if (held === null) return null;
    if (held.value.done === true) return withOwnFigures(held.value.value);
    next = held.value.value;
  }
}
