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
  /** Default `off`: only the hash. `full` is for `show`: it keeps payloads. */
  readonly trace?: TraceLevel;
  /** Default true. */
  readonly invariants?: boolean;
  /** Run exactly these faults instead of the scenario's and the nemesis'. */
  readonly schedule?: readonly Fault[] | null;
  /** Stop after this many events; the verdicts are then about the run so far. */
  readonly untilEvent?: number;
  /** Freeze messages when sent. */
  readonly freeze?: boolean;
  /**
   * Judge the history while it is made and stop at the first answer that no order explains; its event is the property's.
   * Default false: the history is judged after the run.
   */
  readonly stopAtViolation?: boolean;
  /**
   * Whether a planted bug that broke nothing is compared with correct code, to see whether it ever acted; that may cost a
   * second run. Default true.
   */
  readonly judgeBug?: boolean;
  /** Whether a service that exits after a restart is compared with a run without faults. Default true. */
  readonly judgeRestarts?: boolean;
  /**
   * Default false. True: the same run and the same verdicts in up to a tenth less time. Its hash leaves out what messages, marks and
   * operations hold, and its history is not for a checker that the run itself did not ask.
   */
  readonly verdictsOnly?: boolean;
  /** Called with the world before its first event, to watch it; what it changes is on the caller. */
  readonly prepare?: (world: World) => void;
}

/**
 * Runs a scenario once and checks its properties. The run has a fault phase, a heal and a liveness
 * phase. The same scenario, seed and schedule give the same trace hash.
 * @throws AmbientAccessError if simulated code uses the real clock, randomness or timers.
 *
 * @example
 * const scenario = compileScenario(readFileSync('raft.yaml', 'utf8'), 'raft.yaml', PROTOCOLS);
 * const { outcome } = judge(runScenario(scenario, { seed: '1' }));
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

/** Who copies a result as any plain object copies its figures too. */
function withOwnFigures(result: RunResult): RunResult {
  const measured = new MeasuredRun(result.world, result.history);
  Object.defineProperty(result, MEASURED, { value: measured, configurable: true });
  return Object.defineProperty(result, 'figures', OWN_FIGURES);
}

const MEASURED = Symbol('measured');
/** One getter for all results: V8 keeps each among its old objects, and with it the world behind it until a full collection. */
const OWN_FIGURES: PropertyDescriptor = {
  get(this: { readonly [MEASURED]: MeasuredRun }) {
    return this[MEASURED].figures;
  },
  enumerable: true,
  configurable: true,
};

/** Events of one step: a fraction of a second. */
const STEP_EVENTS = 20_000;

/** Repeats the seed without faults if only that can decide `services-return`. */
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

/** What comes next: more events, or the verdicts, which may take long in one piece. */
export type NextStep = 'events' | 'verdicts';

/** Calls what holds the thread for long; null when it was broken off, and nothing came of it. */
export type Hold = <T>(work: () => T) => { readonly value: T } | null;

/** Holds the thread until the work is done. */
export const holdOn: Hold = (work) => ({ value: work() });

/** As {@link runScenario}, in steps between which the caller may do something else, or leave the run as it is. */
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
 * As {@link runScenario}, but lets the host's event loop have a turn now and then, so that signals are heard. Null when
 * `isWanted` says, after a turn, that nobody waits for the result any more. The verdicts are left to `hold`: no signal is
 * heard meanwhile.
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
