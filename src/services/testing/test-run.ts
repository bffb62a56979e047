import { stripVTControlCharacters } from 'node:util';

import { because, fact, isConsistency, renderViolation } from '../../checker/index.ts';
import type { EndedRun, InvariantViolation } from '../../protocols/index.ts';
import {
  confirmMissedBound,
  createProperty,
  describeLines,
  INFERRED_MODEL,
  isCheckName,
  listNodeNames,
  locateAssertion,
  parseRunId,
  PLAN_SEED,
  runScenarioAsync,
  SetupError,
  UNCHECKED_HISTORY,
  UnsupportedFeatureError,
  withProperties,
  type FollowUps,
  type Plan,
  type PropertyResult,
  type RunOptions,
  type RunResult,
  type Scenario,
  type SimulatedRun,
} from '../../scenario/index.ts';
import { isAutoProfile, onNextMacrotask, runPromiseJobs, type RunNote } from '../../sim/index.ts';
import type { Subject } from '../../search/index.ts';
import type { DeclaredTest } from './declared-test.ts';
import { BrokenRule, SimWorld } from './sim-world.ts';
import { EXPECTATIONS, createTestServices, type TestRun } from './test-services.ts';
import { compileTest, writeTestDocument } from './test-scenario.ts';
import { listUserFrames } from './user-frames.ts';
import { toError, omitUndefined } from '../../util/index.ts';
import { BASELINE_SEED, observeBaseline, setBaseline, type Baseline } from '../auto/baseline.ts';
import { getPlan } from '../planned-runs/plan.ts';
import { listWarnings } from '../define/program-spec.ts';
import { toSimulatedRun } from '../define/simulate.ts';
import { followUpServices } from '../define/service-checks.ts';
import type { SimTestOptions } from './sim-test.ts';

/** The result of running a test body with one seed. */
export interface Attempt {
  readonly world: SimWorld;
  /** The error that the test failed with, or null if it passed. */
  readonly error: Error | null;
  /** The run with its final verdicts, or null if the body did not complete one. */
  readonly result: RunResult | null;
}

/** Returns the options of the run, once the body has planned it. */
type ChooseOptions = (scenario: Scenario) => Pick<RunOptions, 'prepare' | 'schedule' | 'relief'>;

type RunBody = (options: RunOptions) => Promise<Attempt>;

interface TestBaseline {
  readonly scenario: Scenario;
  readonly baseline: Baseline;
}

const baselines = new WeakMap<DeclaredTest, Map<string, TestBaseline | null>>();

/** Runs a test body for one seed. The simulation executes when the body calls `sim.run()`. */
export async function runAttempt(
  test: DeclaredTest,
  seed: string,
  prepare?: RunOptions['prepare'],
): Promise<Attempt> {
  const baselineSeed = findBaselineSeed(test, seed);
  const known = baselineSeed === null ? null : await getTestBaseline(test, baselineSeed);
  const runWith: RunBody = (options) =>
    runBody(test, options.seed, (scenario) => {
      if (known !== null) setBaseline(scenario, known.baseline, baselineSeed!);
      const { schedule, prepare, relief } = options;
      return omitUndefined({ schedule, prepare, relief });
    });
  const ran = await runWith({ seed, ...(prepare !== undefined && { prepare }) });
  const { world, error, result } = ran;
  if (result === null) return ran;
  // A body that checks the history itself replaces the inferred model.
  const hasOwnModel = world.hasCheckedHistory && test.options.model === undefined;
  const early = result.properties.filter(({ name }) => !(hasOwnModel && isConsistency(name)));
  const late = early.some(isViolated)
    ? []
    : error === null
      ? await checkFinishedRun(test, result, runWith)
      : [createProperty(EXPECTATIONS, { verdict: 'violated', sentence: error.message })];
  const properties = [
    ...early.filter(({ name }) => late.every((one) => one.name !== name)),
    ...late,
  ];
  const violation = properties.find(isViolated);
  return {
    world,
    error:
      error ??
      (violation === undefined
        ? null
        : new BrokenRule(violation.name, violation.sentence, world.result!)),
    result: withProperties({ ...result, notes: listNotes(result, world) }, properties),
  };
}

function isViolated({ verdict }: PropertyResult): boolean {
  return verdict === 'violated';
}

function listNotes({ notes, scenario }: RunResult, world: SimWorld): RunNote[] {
  const omitted = world.hasCheckedHistory ? [INFERRED_MODEL, UNCHECKED_HISTORY] : [];
  return [...notes.filter(({ kind }) => !omitted.includes(kind)), ...listWarnings(scenario)];
}

/** Returns the systematic plan, or null if the body fails before `sim.run()`. */
export async function getTestPlan(test: DeclaredTest): Promise<Plan | null> {
  const known = await getTestBaseline(test, BASELINE_SEED);
  return known && getPlan(known.scenario, PLAN_SEED);
}

/** Returns the seed of the baseline that the faults of this seed are chosen from, if any. */
function findBaselineSeed({ options, spec }: DeclaredTest, seed: string): string | null {
  if (options.watched === undefined) return null;
  const isAuto = [spec.faults, spec.nemesis].some(
    (one) => !Array.isArray(one) && isAutoProfile(one),
  );
  const id = parseRunId(seed);
  if (id.kind === 'planned') return id.seed;
  return isAuto ? BASELINE_SEED : null;
}

/** The baseline gets its own call of the body, because the body's variables belong to one run. */
async function getTestBaseline(test: DeclaredTest, seed: string): Promise<TestBaseline | null> {
  if (!baselines.has(test)) baselines.set(test, new Map());
  const known = baselines.get(test)!;
  if (!known.has(seed)) {
    let read = (): TestBaseline | null => null;
    await runBody(test, seed, ({ faults }) => ({
      schedule: faults,
      prepare: (world) => {
        const { scenario } = world;
        const readBaseline = observeBaseline(world);
        read = () => {
          const baseline = readBaseline();
          setBaseline(scenario, baseline, seed);
          return { scenario, baseline };
        };
      },
    }));
    known.set(seed, read());
  }
  return known.get(seed)!;
}

async function runBody(test: DeclaredTest, seed: string, options: ChooseOptions): Promise<Attempt> {
  let result = null as RunResult | null;
  // A planned run must repeat its baseline, even if the body depends on `sim.seed`.
  const id = parseRunId(seed);
  const world = new SimWorld(
    test.options.watched !== undefined && id.kind === 'planned' ? id.seed : seed,
    async (sim) => {
      result = await simulateFor(test, sim, options);
      return deliverRun(test, sim, result);
    },
    test.options,
  );
  world.runName = seed;
  try {
    await test.body(world);
    return { world, error: result === null ? createEarlyReturnError(test.name) : null, result };
  } catch (error) {
    return { world, error: toError(error), result };
  }
}

/**
 * Runs the checks that continue the run, or that compare it with a fault-free one. That run calls
 * the body again, because the body's variables belong to one run.
 */
async function checkFinishedRun(
  test: DeclaredTest,
  run: RunResult,
  runAgain: RunBody,
): Promise<PropertyResult[]> {
  const complete = async (checks: FollowUps): Promise<readonly PropertyResult[]> => {
    let step = await onNextMacrotask(() => checks.next());
    while (step.done !== true) {
      const { result } = await runAgain(step.value.options);
      step = await onNextMacrotask(() => checks.next(result?.world ?? null));
    }
    return step.value.properties;
  };
  const options = { seed: run.seed };
  const confirmed = await complete(confirmMissedBound(run, options));
  const missed = confirmed.filter((property) => !run.properties.includes(property));
  if (missed.length > 0) return missed;
  const properties = await complete(followUpServices(run, options, test));
  return properties.filter(
    (property) => isCheckName(property.name) || !run.properties.includes(property),
  );
}

async function simulateFor(
  test: DeclaredTest,
  world: SimWorld,
  chooseOptions: ChooseOptions,
): Promise<RunResult> {
  const { runName: seed } = world;
  const scenario = compileTest(test, world);
  const options: RunOptions = {
    seed,
    trace: 'events',
    freeze: true,
    judgeRestarts: false,
    defersChecks: true,
    ...chooseOptions(scenario),
  };
  return (await runScenarioAsync(scenario, options, () => true))!;
}

function deliverRun(test: DeclaredTest, world: SimWorld, result: RunResult): SimulatedRun {
  // The body has not made its assertions yet.
  const properties = result.properties.filter(({ name }) => name !== EXPECTATIONS);
  // It may check the history itself, and so replace the inferred model.
  const isDeferred = (name: string): boolean =>
    test.options.model === undefined && isConsistency(name);
  const violation = properties.find(
    ({ name, verdict }) => verdict === 'violated' && !isDeferred(name),
  );
  if (violation !== undefined)
    world.wrongAnswers = { rule: violation.name, message: violation.sentence };
  try {
    return { ...toSimulatedRun(result), verdicts: properties };
  } catch (error) {
    if (error instanceof UnsupportedFeatureError) world.limit = error;
    throw error;
  }
}

function createEarlyReturnError(name: string): SetupError {
  return new SetupError(
    `${name}: the test body returned without \`await sim.run(...)\`, so nothing was simulated`,
  );
}

/** Such a body cannot be run as a scenario. */
export class EarlyAwaitError extends Error {}

/** Throws if the outcome of a resumed body cannot be trusted. */
type CheckEnd = (hasReturned: boolean) => void;

interface TestBody extends Pick<DeclaredTest, 'name' | 'body'> {
  readonly options: Pick<SimTestOptions, 'nodes' | 'duration' | 'always' | 'eventually'>;
}

/**
 * Inverts control so that a test can be run like any scenario, for example by the shrinker. The
 * body executes up to `sim.run()` before the run starts, and is resumed when the run ends.
 */
export class ResumableTestBody implements TestRun {
  readonly world: SimWorld;
  readonly #name: string;
  readonly #nodes: readonly string[];
  #resume: (run: SimulatedRun) => void = () => undefined;
  #error: Error | null = null;
  #hasReturned = false;
  readonly #checkEnd: CheckEnd | undefined;

  /** @throws Error if the body awaits anything before it calls `sim.run()`. */
  constructor({ name, options, body }: TestBody, seed: string, checkEnd?: CheckEnd) {
    this.#name = name;
    this.#checkEnd = checkEnd;
    this.#nodes = listNodeNames(options.nodes ?? {});
    this.world = new SimWorld(
      seed,
      () =>
        new Promise((resolve) => {
          this.#resume = resolve;
        }),
      options,
    );
    void Promise.resolve(body(this.world))
      .catch((error: unknown) => {
        this.#error = toError(error);
      })
      .then(() => {
        this.#hasReturned = true;
      });
    if (!this.world.hasRun)
      throw new EarlyAwaitError(
        `${name}: the test body must not await anything before \`sim.run(...)\``,
      );
  }

  end(run: EndedRun): readonly InvariantViolation[] {
    // In this case `sim.run()` would throw, so the rest of the body does not run.
    if (run.unsupported.length > 0) return [];
    runPromiseJobs();
    if (this.#hasReturned && this.#error === null) throw createEarlyReturnError(this.#name);
    this.#resume({
      ...run,
      nodes: this.#nodes.length > 0 ? this.#nodes : [...this.world.running.keys()],
      always: this.world.listRules(),
      broken: null,
    });
    runPromiseJobs();
    this.#checkEnd?.(this.#hasReturned);
    return this.#error === null ? [] : [toAssertionViolation(this.#error)];
  }
}

/**
 * Converts a failed assertion to a violation. Its kind includes the line number, so that different
 * assertions count as different failures.
 */
function toAssertionViolation(error: Error): InvariantViolation {
  const frames = listUserFrames(error).filter((one) => !one.includes('node_modules'));
  const [frame] = frames;
  return {
    invariant: EXPECTATIONS,
    ...renderViolation(
      {
        ...fact`${stripVTControlCharacters(error.message).trim()}`,
        kind: error.name + describeLines(frames),
      },
      frame === undefined ? [] : [because('stack frame', fact`${frame.trim()}`)],
    ),
    assertionSite: describeLines(frames),
    identity: {
      kind: error.name,
      place: frame === undefined ? {} : locateAssertion(frames),
    },
    nodes: [],
  };
}

/** Converts a test to a scenario and its protocol. `file` is the file that declares the test. */
export function createTestSubject(
  test: DeclaredTest,
  world: SimWorld,
  file: string,
  checkEnd?: CheckEnd,
): Subject {
  const protocol = createTestServices(
    test,
    world.listRules(),
    (seed) => new ResumableTestBody(test, seed, checkEnd),
  );
  return {
    document: writeTestDocument(test, world),
    file,
    protocols: { [test.name]: protocol },
  };
}

/** Runs the body up to `sim.run()`, and returns what it plans for a seed. */
export function planTestBody(test: DeclaredTest, seed = '1'): SimWorld {
  return new ResumableTestBody(test, seed).world;
}
