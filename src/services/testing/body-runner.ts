// The body of a `simTest` makes its seeds and planned runs. An experiment is several simulations, and
// sends its own requests. So it runs the test as a scenario, without the assertions of the body.

import {
  isExperiment,
  type Plan,
  type RunOptions,
  type RunResult,
  type Scenario,
} from '../../scenario/index.ts';
import {
  DEFAULT_PLAN,
  hasExperimentPlan,
  resolveStrategy,
  SeedRunner,
  type RunPlan,
  type RunReport,
  type SeedList,
  type Subject,
} from '../../search/index.ts';
import { onNextMacrotask } from '../../sim/index.ts';
import type { DeclaredTest } from './declared-test.ts';
import type { SimWorld } from './sim-world.ts';
import {
  createTestSubject,
  EarlyAwaitError,
  getTestPlan,
  planTestBody,
  runAttempt,
  type Attempt,
} from './test-run.ts';
import { compileTest, createEmptyWorld } from './test-scenario.ts';

/** One run of a test. It has no report if the body did not complete a simulation. */
export interface TestReport extends Pick<Attempt, 'world' | 'error'> {
  readonly report: RunReport | null;
}

interface TestSetup {
  readonly test: DeclaredTest;
  /** The `sim` from which the subject was made. */
  readonly world: SimWorld;
  /** The scenario that the options alone compile to. Null if the test runs as a scenario too. */
  readonly declared: Scenario | null;
  readonly systematicPlan: Plan | null;
}

/** Runs the seeds of a `simTest`, with its body as the executor. */
export class BodyRunner extends SeedRunner {
  /** A mistake in the body is then the first thing that a test reports. */
  readonly startsWithSeed = true;
  readonly #setup: TestSetup;
  readonly #attempts = new WeakMap<RunResult, Attempt>();
  #last: Attempt | null = null;

  private constructor(subject: Subject, plan: RunPlan, setup: TestSetup) {
    super(subject, plan);
    this.#setup = setup;
  }

  /** @param repeatsAll Whether passing runs are also repeated, to check their determinism. */
  static async open(
    test: DeclaredTest,
    file: string,
    seeds: SeedList,
    repeatsAll: boolean,
  ): Promise<BodyRunner> {
    const empty = createEmptyWorld(test);
    const declared = compileTest(test, empty);
    const isScenario = hasExperiments(declared, seeds);
    const world = isScenario ? await planExperiments(test, declared) : empty;
    const subject = createTestSubject(test, world, file);
    const strategy = resolveStrategy({}, [subject], seeds);
    const isPlanned =
      strategy === 'auto' && declared.experiment === undefined && declared.nemesis?.isAuto === true;
    const systematicPlan = isPlanned ? await getTestPlan(test) : null;
    const plan: RunPlan = {
      ...DEFAULT_PLAN,
      // The first seed reports why there is no plan.
      strategy: isPlanned && systematicPlan === null ? 'random' : strategy,
      verifyPercent: repeatsAll ? 100 : 0,
      errorHandlers: false,
    };
    const setup = { test, world, declared: isScenario ? null : declared, systematicPlan };
    return new BodyRunner(subject, plan, setup);
  }

  override getScenario(seed: string): Scenario {
    return this.#setup.declared ?? super.getScenario(seed);
  }

  override getPlan(): Plan {
    return this.#setup.systematicPlan!;
  }

  /** Makes the run that the strategy chooses for one of the test's seeds. */
  async runTest(seed: string): Promise<TestReport> {
    const name = (await onNextMacrotask(() => this.nameRun(seed)))!;
    let report: RunReport;
    try {
      report = await runAwaitingSteps(this.runStepwise(name));
    } catch (error) {
      if (this.#last?.result !== null) throw error;
      return { ...this.#last, report: null };
    }
    const attempt = this.#attempts.get(report.result);
    if (attempt !== undefined) return { ...attempt, report };
    const { world } = this.#setup;
    world.runName = name;
    const [failure] = report.failures;
    const error = failure === undefined ? null : new Error(`seed ${name}: ${failure.sentence}`);
    return { world, error, report };
  }

  protected override *execute(
    scenario: Scenario,
    options: RunOptions,
  ): Generator<unknown, RunResult> {
    if (isExperiment(scenario, options.seed)) return yield* super.execute(scenario, options);
    const callBody = (): Promise<Attempt> =>
      runAttempt(this.#setup.test, options.seed, options.prepare);
    const attempt = (yield callBody) as Attempt;
    this.#last = attempt;
    if (attempt.result === null) throw attempt.error!;
    this.#attempts.set(attempt.result, attempt);
    return attempt.result;
  }
}

/** A step that is a function is called, and the generator receives what it resolves to. */
async function runAwaitingSteps<T>(steps: Generator<unknown, T>): Promise<T> {
  for (let awaited: unknown; ;) {
    const { done, value } = await onNextMacrotask(() => steps.next(awaited));
    if (done === true) return value;
    awaited = typeof value === 'function' ? await (value as () => unknown)() : undefined;
  }
}

function hasExperiments(scenario: Scenario, seeds: SeedList): boolean {
  if (seeds.isNumbered === true)
    return scenario.experiment !== undefined || hasExperimentPlan(scenario);
  const names = Array.from({ length: seeds.count }, (_, position) => seeds.at(position));
  return names.some((name) => isExperiment(scenario, name));
}

async function planExperiments(test: DeclaredTest, declared: Scenario): Promise<SimWorld> {
  try {
    return await onNextMacrotask(() => planTestBody(test));
  } catch (error) {
    const { experimentChecks: checks = [] } = declared;
    if (error instanceof EarlyAwaitError && hasExperimentPlan(declared))
      error.message += `, or ${checks.join(' and ')} cannot run. Await it before the test, or set \`checks: { ${checks.map((check) => `'${check}': false`).join(', ')} }\``;
    throw error;
  }
}
