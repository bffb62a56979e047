import type { Figure } from '../../protocols/index.ts';
import {
  assumesBound,
  getOutcome,
  PLAN_SEED,
  RESPONSES_METRIC,
  selectsSmallRun,
  type Experiment,
  type Plan,
  type RunOptions,
  type RunOutcome,
  type RunResult,
  type Scenario,
  type World,
  runInSteps,
} from '../../scenario/index.ts';
import type { SimulationObserver } from '../../sim/index.ts';
import { hashKey, type RunBranches } from '../../util/index.ts';
import { getStrategy } from '../strategies/catalogue.ts';
import { hasExperimentPlan } from '../strategies/experiments.ts';
import type { Strategy, StrategyName, SubjectPlans } from '../strategies/strategy.ts';
import { applySwarm } from '../strategies/swarm.ts';
import {
  compileDocument,
  withDocument,
  getRunSubject,
  type ScenarioDocument,
  type Subject,
  hasSmallRuns,
} from '../documents/document.ts';
import { isSuite } from '../documents/suite.ts';
import { SystematicSearch } from '../systematic/search.ts';
import type { Trial } from '../systematic/trial.ts';
import { findDivergence } from './divergence.ts';
import { measureOutages, type OutageTallies } from './outage-tally.ts';
import { type SearchRuns } from './search-runs.ts';
import { selectKnown, type KnownFailure } from './known-failure.ts';
import { hasViolation, listFailures, type Failure } from './signature.ts';
import { isStartupFailure } from './startup-failure.ts';
import { createRuns, getTallies } from './campaign-subject.ts';

/** Settings that determine how a campaign turns each seed into a run. */
export interface RunPlan {
  /** Also randomizes the configuration for each seed. */
  readonly swarm: boolean;
  readonly strategy: StrategyName;
  /** The strategy of a stored result, if it no longer exists. Its seeds cannot be run again. */
  readonly removedStrategy?: string | undefined;
  /**
   * Percentage of passing runs that are repeated to check determinism. Failing runs are always
   * repeated.
   */
  readonly verifyPercent: number;
  /** Replaces `verifyPercent` for the built-in protocols, unless a rule was changed. */
  readonly builtInVerifyPercent?: number | undefined;
  /** If false, only the client history is checked, and not the protocol's invariants. */
  readonly invariants: boolean;
  /** Collects metrics, which makes runs slower. */
  readonly figures?: true;
  /** If true, the summary lists the error handlers that never ran. If false, no branch is recorded. */
  readonly errorHandlers?: boolean;
  /** Failures that do not fail a run. Their scenarios need `runToEnd`, or they hide what follows. */
  readonly known?: readonly KnownFailure[];
}

export const DEFAULT_PLAN: RunPlan = {
  swarm: false,
  strategy: 'random',
  verifyPercent: 1,
  invariants: true,
};

/** CI repeats every run of the user's code. The built-in protocols have determinism tests. */
export const CI_VERIFICATION: Partial<RunPlan> = { verifyPercent: 100, builtInVerifyPercent: 5 };

/** The data that a campaign takes from one run. */
export interface RunReport {
  readonly seed: string;
  readonly hash: string;
  readonly outcome: RunOutcome;
  readonly failures: readonly Failure[];
  /** Describes where the repeated run differed. Null if it matched, or the run was not repeated. */
  readonly divergence: string | null;
  readonly verified: boolean;
  /** The names of the marks that nodes emitted. */
  readonly marks: ReadonlySet<string>;
  /** Missing unless the run recorded the branches of the user's code. @internal */
  readonly branches?: RunBranches | undefined;
  /** Missing unless the plan collects metrics. */
  readonly figures?: readonly Figure[];
  /** Missing unless all seeds share the scenario's scheduled faults. @internal */
  readonly outages?: OutageTallies;
  /** True if a service throws as soon as it starts, so that further seeds are pointless. */
  readonly failsAtStartup?: boolean;
  /** The scenario's experiments, if the campaign includes them or this run is one of them. */
  readonly experiments?: readonly Experiment[];
  readonly result: RunResult;
}

interface Recorded {
  branches?: RunBranches | undefined;
}

/** Generates the scenario for a seed. */
export function generateDocument(subject: Subject, seed: string, plan: RunPlan): ScenarioDocument {
  return new SeedRunner(subject, plan).getDocument(seed);
}

/** Runs the seeds of one scenario, and repeats some of them to check determinism. */
export class SeedRunner implements SubjectPlans {
  /** @internal */
  readonly subject: Subject;
  readonly plan: RunPlan;
  readonly #strategy: Strategy;
  readonly #runs: SearchRuns;
  #scenario: Scenario | null = null;
  #search: SystematicSearch | null = null;
  #hasBaseline = false;

  constructor(subject: Subject, plan: RunPlan) {
    this.subject = subject;
    this.plan = plan;
    this.#strategy = getStrategy(plan.strategy);
    this.#runs = createRuns(getRunSubject(subject), this.execute.bind(this));
  }

  /** Makes one run. A subclass may make it in another way, such as through the body of a test. */
  protected execute(scenario: Scenario, options: RunOptions): Generator<unknown, RunResult> {
    return runInSteps(scenario, options);
  }

  /** Returns the name of the run for one of the campaign's seeds, or null if there is none. */
  nameRun(seed: string): string | null {
    return this.#strategy.nameRun === undefined ? seed : this.#strategy.nameRun(this, seed);
  }

  /** Returns the plan of experiments. The first call records a run without faults. */
  listExperiments(): readonly Experiment[] {
    return this.#runs.listExperiments?.(this.getScenario(PLAN_SEED)) ?? [];
  }

  /**
   * Returns the systematic plan. The first call runs the baseline.
   * @param findsFiles Whether the baseline records the files in each call's stack, for `--changed`.
   */
  getPlan(findsFiles = false): Plan {
    const scenario = this.getScenario(PLAN_SEED);
    // If every seed is repeated with fresh processes, the cache needs no check of its own.
    if (!this.#hasBaseline)
      this.#runs.runBaseline?.(scenario, this.plan.verifyPercent < 100, findsFiles);
    this.#hasBaseline = true;
    return scenario.subject.planner!.getPlan(scenario, PLAN_SEED);
  }

  /** The known failures of this scenario. @internal */
  get known(): readonly KnownFailure[] {
    return selectKnown(this.plan.known ?? [], this.subject.document);
  }

  /** The systematic search of a protocol or an adapter. @internal */
  get search(): SystematicSearch {
    return (this.#search ??= new SystematicSearch(this.subject, this.plan.swarm));
  }

  /**
   * Runs a trial of that search. One that fails or is verified runs again from its scenario, as a
   * replay would. Returns null if it failed after a longer delay than the scenario assumes.
   * @internal
   */
  *runTrial(trial: Trial): Generator<unknown, RunReport | null> {
    const { name: seed, base, faults } = trial;
    const { invariants, figures = false } = this.plan;
    const marks = new Set<string>();
    const recorded: Recorded = {};
    const options = trial.createRunOptions();
    const prepare = (world: World): void => {
      options.prepare?.(world);
      recorded.branches = this.#recordBranches(world);
      collectMarks(world, marks);
    };
    const result = yield* this.#runs.run(
      base.scenario,
      { ...options, invariants, prepare },
      () => false,
    );
    const failures = listFailures(result);
    const hasFailed = failures.some(({ violated }) => violated);
    const isBeyondBounds =
      hasFailed &&
      result.world.delays?.listBrokenBounds().some((one) => assumesBound(base.scenario, one)) ===
        true;
    const isDisturbed = faults.length + base.noise.length > 0;
    if (isBeyondBounds && isDisturbed) return null;
    if (!hasFailed && !figures && isDisturbed && !this.#isSampled(base.scenario, seed)) {
      const outcome = getOutcome(result.properties);
      return {
        seed,
        hash: result.hash,
        outcome,
        failures,
        divergence: null,
        verified: false,
        marks,
        ...recorded,
        result,
      };
    }
    const scenario = compileDocument(withDocument(this.subject, trial.toDocument()));
    const report = yield* this.#runScenario(scenario, seed);
    if (!hasFailed || hasViolation(report.result)) return report;
    const divergence = `two runs of ${scenario.name} seed ${seed} differ: only the first violated ${failures[0]!.property}. Likely cause: state outside the nodes, such as a module variable.`;
    return { ...report, divergence };
  }

  run(seed: string): RunReport {
    const steps = this.runStepwise(seed);
    for (;;) {
      const step = steps.next();
      if (step.done === true) return step.value;
    }
  }

  /** Like {@link run}, but yields so that the caller can do other work or abandon the run. */
  *runStepwise(seed: string): Generator<unknown, RunReport> {
    const scenario = this.getScenario(seed);
    const report = yield* this.#runScenario(scenario, seed);
    const hasOutages =
      scenario === this.#scenario && scenario.faults.length > 0 && !scenario.subject.selfDriven;
    return hasOutages ? { ...report, outages: measureOutages(report.result) } : report;
  }

  *#runScenario(scenario: Scenario, seed: string): Generator<unknown, RunReport> {
    const marks = new Set<string>();
    const recorded: Recorded = {};
    const prepare = (world: World): void => {
      recorded.branches = this.#recordBranches(world);
      collectMarks(world, marks);
    };
    const isSampled = this.#isSampled(scenario, seed);
    const isVerified = (run: RunResult): boolean => isSampled || hasViolation(run);
    const { invariants, figures = false } = this.plan;
    const verdictsOnly = !figures && scenario.subject.isBuiltIn;
    const options = { seed, invariants, verdictsOnly, prepare };
    const result = yield* this.#runs.run(scenario, options, isVerified);
    const hasFailed = hasViolation(result);
    if (scenario.subject.selfDriven && isUnanswered(result)) marks.add(UNANSWERED);
    const outcome = getOutcome(result.properties);
    const failures = listFailures(result);
    const verified = isSampled || hasFailed;
    const needsRepeat = verified && this.#runs.isRepeated?.(result) !== true;
    const hasExperiments =
      typeof result.experiment?.number === 'number' ||
      (this.#strategy.runsExperiments === true && hasExperimentPlan(scenario));
    return {
      seed,
      hash: result.hash,
      outcome,
      failures,
      divergence: needsRepeat
        ? yield* findDivergence(
            scenario,
            result,
            invariants,
            this.execute.bind(this),
            this.#runs.repeat?.bind(this.#runs),
          )
        : null,
      verified,
      failsAtStartup: hasFailed && (yield* isStartupFailure(result)),
      marks,
      ...recorded,
      ...(figures && { figures: result.figures }),
      ...(hasExperiments && { experiments: scenario.subject.planner!.listExperiments(scenario) }),
      result,
    };
  }

  #recordBranches(world: World): RunBranches | undefined {
    if (this.plan.errorHandlers === false) return undefined;
    return getTallies(world.scenario.subject).recordBranches?.(world);
  }

  #isSampled({ subject }: Scenario, seed: string): boolean {
    const { verifyPercent, builtInVerifyPercent: percent } = this.plan;
    if (percent === undefined || !subject.isBuiltIn) return shouldVerify(seed, verifyPercent);
    // Numbered seeds are sampled evenly from 1, because a hash can miss all of a short range.
    if (/^[1-9]\d{0,11}$/.test(seed)) return ((Number(seed) - 1) * percent) % 100 < percent;
    return shouldVerify(seed, percent);
  }

  /**
   * Returns the scenario for a seed. Unless it is generated, all seeds share one.
   */
  getScenario(seed: string): Scenario {
    if (!hasScenarioPerSeed(this.plan, this.subject.document, seed))
      return (this.#scenario ??= compileDocument(this.subject));
    return compileDocument(withDocument(this.subject, this.getDocument(seed)));
  }

  /** @internal */
  getDocument(seed: string): ScenarioDocument {
    const { subject } = this;
    if (selectsSmallRun(seed, subject.document.seed) && hasSmallRuns(subject))
      return this.search.findTrial(seed).toDocument();
    return applySwarm(subject, seed, this.plan.swarm);
  }
}

/**
 * Modifies the observer in place. A copy would get a new V8 hidden class, which slows down every
 * event.
 */
function collectMarks({ simulation }: World, marks: Set<string>): void {
  marks.clear();
  const observer = (simulation.observer ??= {});
  const onMark = observer.onMark?.bind(observer);
  // V8 allocates a function that is assigned directly to a property in the old generation. It would
  // then keep the world alive until a full collection.
  const collect: SimulationObserver['onMark'] = (node, name, detail) => {
    marks.add(name);
    onMark?.(node, name, detail);
  };
  observer.onMark = collect;
}

/** Marks a run in which no service responded to any request. Such a run passes trivially. */
export const UNANSWERED = 'nothing-answered';

function isUnanswered({ figures }: RunResult): boolean {
  return figures.some(({ name, value }) => name === RESPONSES_METRIC && value === 0);
}

/**
 * Decides whether a passing seed is repeated. This depends only on the seed, and not on the worker.
 */
function shouldVerify(seed: string, percent: number): boolean {
  if (percent >= 100) return true;
  const hash = Math.imul(hashKey(seed), 0x85ebca6b);
  return ((hash ^ (hash >>> 13)) >>> 0) % 10_000 < percent * 100;
}

/** Returns true if the seed runs a scenario that it generates from the document. */
export function hasScenarioPerSeed(
  { swarm }: Pick<RunPlan, 'swarm'>,
  document: Pick<ScenarioDocument, 'tags' | 'seed'>,
  seed: string,
): boolean {
  return swarm || isSuite(document) || selectsSmallRun(seed, document.seed);
}
