import {
  AmbientAccessError,
  EndlessEventError,
  getInputs,
  recordInput,
  type HostInput,
} from '../../sim/index.ts';
import {
  PLAN_SEED,
  SetupError,
  withDeadline,
  type Deadline,
  type ExperimentResult,
  type NextStep,
  type RunResult,
  type Stall,
} from '../../scenario/index.ts';
import { type Subject, hasSmallRuns } from '../documents/document.ts';
import { searchForBug, type BugSearchTask } from '../mutants/bug-search.ts';
import { addBranches } from '../campaign/branch-tally.ts';
import { listCodeFiles } from '../campaign/campaign-inputs.ts';
import { selectChangedRuns, type Changes, type PlanSelection } from '../campaign/changed-runs.ts';
import { SeedRunner, type RunPlan, type RunReport } from '../campaign/seed-runner.ts';
import { addScenarioCounts } from '../campaign/scenario-tally.ts';
import { PairCoverage } from '../campaign/pair-coverage.ts';
import {
  addError,
  addReport,
  addUndecided,
  emptyTally,
  findUndecided,
  hasFailure,
  type Tally,
} from '../campaign/tally.ts';
import { CampaignError } from '../campaign/seeds.ts';
import { isKnown } from '../campaign/known-failure.ts';
import { isFollowedBySample, runBatch, runSample } from '../campaign/small-run-batches.ts';
import { mergeSmallRuns } from '../campaign/small-run-tally.ts';
import { getStrategy } from '../strategies/catalogue.ts';
import type { Batch } from '../systematic/search.ts';
import { HeapMonitor } from './heap-monitor.ts';

/** A batch of seeds. Every scenario runs with each seed, in order. */
export interface SeedsTask {
  readonly kind: 'seeds';
  /** Position of the first seed in the campaign's list. */
  readonly from: number;
  readonly seeds: readonly string[];
  /** Index of the only scenario to run. Defaults to all scenarios. */
  readonly subject?: number;
  /** For each scenario, the names of the runs that the seeds 1, 2, 3, ... stand for. Defaults to all. */
  readonly selectedRuns?: readonly (readonly string[])[] | undefined;
  /** For each scenario, a seed that runs before the first of the list, and not again. */
  readonly ownSeeds?: readonly (string | undefined)[] | undefined;
  /** Whether this is a later shard, which leaves `ownSeeds` to the first one. */
  readonly isLaterShard?: boolean;
  /** Whether to sample small runs: between the pairs of faults, or after some seeds of a suite. */
  readonly samplesSmallRuns?: boolean;
  /** If true, a seed that fails is the last one of its part. */
  readonly bail?: boolean | undefined;
  /** The time since the epoch at which to give up on an event that has stalled. */
  readonly deadlineMs?: number | undefined;
}

/** Computes the plan of every scenario, which the worker then keeps. */
interface PlansTask {
  readonly kind: 'plans';
  readonly changes: Changes | null;
  /** The number of faults up to which the batches are counted. By default, the search chooses. */
  readonly depth?: 1 | 2 | undefined;
}

export interface PlansPart {
  /** The number of planned runs or batches of each scenario, or null if a baseline run was aborted. */
  readonly runCounts: readonly number[] | null;
  /** For each scenario. Empty without changes. */
  readonly selections: readonly PlanSelection[];
  /** Why a scenario cannot be searched. The class of an error would not survive the thread. */
  readonly problem?: string | undefined;
}

export type Task = SeedsTask | PlansTask | BugSearchTask;

export type OnPart = (part: unknown) => void;

/** Yielded before a step that may block the thread for a long time. */
export const BLOCKING_STEP = 'verdicts' satisfies NextStep;

/**
 * Results are accumulated for this long before they are reported, so a killed campaign may lose
 * this much work.
 */
const BATCH_MS = 100;

/** The summed results of the seeds at positions [from, to). */
export interface SeedsPart {
  readonly from: number;
  readonly to: number;
  readonly tally: Tally;
  /** The user's files that were first used since the previous part. */
  readonly inputs: readonly HostInput[];
  /** The failed runs of services, so that saving one of them takes no further run. */
  readonly failedRuns?: readonly KeptRun[];
  /** True once a service has thrown as soon as it started. */
  readonly failsAtStartup?: boolean;
  /** Set in a last part without results, if the deadline has aborted a run. */
  readonly stall?: StalledRun;
}

export interface StalledRun extends Stall {
  readonly scenario: string;
  readonly seed: string;
}

/** Serializable data about a run. The caller of the campaign decides what else it holds. */
export interface KeptRun {
  readonly scenarioName: string;
  readonly seed: string;
  /** Present for an experiment, so that explaining it takes no further run. */
  readonly experimentRun?: ExperimentRun;
}

interface ExperimentRun
  extends Pick<RunResult, 'hash' | 'events' | 'properties'>, Pick<RunReport, 'failures'> {
  readonly experiment: ExperimentResult;
}

/** Returns what is left of a task after one of its parts. */
export function skipSeeds(task: SeedsTask, { to, stall }: SeedsPart): SeedsTask {
  return { ...task, from: to, seeds: stall === undefined ? task.seeds.slice(to - task.from) : [] };
}

/** The data that a worker receives before its first task. */
export interface TaskContext {
  readonly subjects: readonly Subject[];
  readonly plan: RunPlan;
  readonly keepRun?: ((result: RunResult) => KeptRun) | undefined;
}

/** Performs the tasks of one campaign, and yields each partial result when it is ready. */
export class TaskPerformer {
  readonly heap: HeapMonitor = new HeapMonitor();
  readonly #context: TaskContext;
  readonly #runners: readonly SeedRunner[];
  readonly #pairCoverage = new PairCoverage();
  readonly #codeFiles: readonly string[];
  readonly #failedRuns: KeptRun[] = [];
  #failsAtStartup = false;
  #deadline: Deadline | null = null;
  #stalled: StalledRun | undefined;
  #reportedInputs = 0;

  constructor(context: TaskContext) {
    this.#context = context;
    this.#runners = context.subjects.map((subject) => new SeedRunner(subject, context.plan));
    this.#codeFiles = listCodeFiles(context.subjects);
    for (const file of this.#codeFiles) recordInput('content', file);
  }

  /**
   * Yields the partial results. In between it yields {@link BLOCKING_STEP} or undefined, so that
   * the caller can do other work.
   */
  *perform(task: Task): Generator<unknown, void> {
    if (task.kind === 'hunt') {
      yield* searchForBug(task, this.#context.subjects);
      return;
    }
    yield* task.kind === 'plans' ? this.#computePlans(task) : this.#runSeeds(task);
  }

  *#computePlans({ changes, depth }: PlansTask): Generator<unknown, void> {
    yield BLOCKING_STEP;
    let runCounts: number[] | null = null;
    let selections: PlanSelection[] = [];
    let problem: string | undefined;
    try {
      const plan = getStrategy(this.#context.plan.strategy).wholePlan!;
      const options = { findsFiles: changes !== null, depth };
      runCounts = this.#runners.map((runner) => plan.count(runner, options));
      if (changes !== null)
        selections = this.#context.subjects.map((subject, index) =>
          selectChangedRuns(subject, this.#runners[index]!.getScenario(PLAN_SEED), changes),
        );
    } catch (error) {
      if (error instanceof CampaignError) problem = error.message;
      else if (!(error instanceof AmbientAccessError || error instanceof EndlessEventError))
        throw error;
    }
    yield { runCounts, selections, problem } satisfies PlansPart;
  }

  *#runSeeds(task: SeedsTask): Generator<unknown, void> {
    const { from, seeds } = task;
    const end = from + seeds.length;
    const { deadlineMs = Infinity } = task;
    this.#deadline = { atMs: deadlineMs - performance.timeOrigin };
    for (let first = from; first < end;) {
      const tally = emptyTally();
      const untilMs = performance.now() + BATCH_MS;
      let to = first;
      do {
        const steps = this.#runPosition(to, tally, task);
        for (;;) {
          const step = withDeadline(this.#deadline, () => steps.next());
          if (step.done === true) break;
          yield step.value === BLOCKING_STEP ? BLOCKING_STEP : undefined;
        }
        if (this.#stalled !== undefined) {
          const empty = { from: first, to: first, tally: emptyTally(), inputs: [] };
          yield { ...empty, stall: this.#stalled } satisfies SeedsPart;
          return;
        }
        to += 1;
        if (task.bail === true && hasFailure(tally)) break;
      } while (!this.heap.isHigh() && to < end && performance.now() < untilMs);
      const [inputs, failedRuns] = [this.#takeNewInputs(), this.#failedRuns.splice(0)];
      const failsAtStartup = this.#failsAtStartup;
      yield { from: first, to, tally, inputs, failedRuns, failsAtStartup } satisfies SeedsPart;
      first = to;
    }
  }

  #keepIfFailed({ outcome, failures, result }: RunReport): void {
    const { keepRun } = this.#context;
    const { scenario, experiment, hash, events, properties } = result;
    if (keepRun === undefined || outcome !== 'failed' || scenario.subject.isSlow !== true) return;
    this.#failedRuns.push({
      ...keepRun(result),
      ...(experiment && { experimentRun: { experiment, hash, events, properties, failures } }),
    });
  }

  #takeNewInputs(): readonly HostInput[] {
    if (this.#codeFiles.length === 0) return [];
    const added = getInputs().slice(this.#reportedInputs);
    this.#reportedInputs += added.length;
    return added;
  }

  *#runPosition(position: number, tally: Tally, task: SeedsTask): Generator<unknown, void> {
    const { from, seeds, ownSeeds = [], isLaterShard = false } = task;
    for (const [index, seed] of position === 0 && !isLaterShard ? ownSeeds.entries() : []) {
      if (seed === undefined || (task.subject ?? index) !== index) continue;
      const selectedRuns = ownSeeds.map(() => [seed]);
      yield* this.#runSeed('1', tally, { subject: index, selectedRuns });
    }
    yield* this.#runSeed(seeds[position - from]!, tally, task);
  }

  *#runSeed(
    seed: string,
    tally: Tally,
    { subject: only, selectedRuns, ownSeeds, samplesSmallRuns = false }: Partial<SeedsTask>,
  ): Generator<unknown, void> {
    const { subjects, plan } = this.#context;
    for (const [index, runner] of this.#runners.entries()) {
      if (only !== undefined && index !== only) continue;
      const subject = subjects[index]!;
      const { name } = subject.document;
      let runName: string | null = null;
      try {
        if (getStrategy(plan.strategy).smallRuns === 'enumerates' && hasSmallRuns(subject)) {
          runName = `of batch ${seed}`;
          const batch =
            runner.search.findBatch(Number(seed)) ??
            (samplesSmallRuns
              ? runner.search.drawSample(seed)
              : runner.search.drawPairs(Number(seed)));
          if (batch !== null) yield* this.#runBatch(runner, batch, tally, seed);
          continue;
        }
        runName =
          selectedRuns === undefined
            ? runner.nameRun(seed)
            : (selectedRuns[index]![Number(seed) - 1] ?? null);
        if (runName === null || runName === ownSeeds?.[index]) continue;
        let report = yield* runner.runStepwise(runName);
        if (
          samplesSmallRuns &&
          report.failures.every(({ violated }) => violated) &&
          !needsAttention(name, report, runner) &&
          isFollowedBySample(subject, seed)
        )
          report = (yield* this.#runSample(runner, seed, tally)) ?? report;
        this.#add(tally, name, report, runner, seed);
      } catch (error) {
        // The other seeds would only repeat this message.
        if (error instanceof SetupError && this.#deadline?.stall === undefined) throw error;
        addThrown(tally, name, runName ?? seed, error as Error);
      } finally {
        const stall = this.#deadline?.stall;
        if (stall) this.#stalled ??= { ...stall, scenario: name, seed: runName ?? seed };
      }
    }
  }

  /** @param listed The entry in the campaign's seeds, from which the run has its name. */
  #add(tally: Tally, name: string, report: RunReport, { known }: SeedRunner, listed: string): void {
    const { branches, seed } = report;
    const number = /^\d+$/.test(listed) && { number: Number(listed) };
    if (branches !== undefined) addBranches(tally, branches, { scenario: name, seed, ...number });
    addReport(tally, name, report, known);
    this.#pairCoverage.addNew(tally, report);
    this.#keepIfFailed(report);
    this.#failsAtStartup ||= report.failsAtStartup === true;
  }

  *#runBatch(
    runner: SeedRunner,
    batch: Batch,
    tally: Tally,
    seed: string,
  ): Generator<unknown, void> {
    const { name } = batch.parent.base.document;
    const progress = yield* runBatch(runner, batch, (report) => {
      this.#add(tally, name, report, runner, seed);
      return true;
    });
    mergeSmallRuns(tally, { smallRuns: { [name]: progress } });
  }

  /**
   * Returns the first sampled run that did not pass. It is counted in place of the seed's own run,
   * so N seeds remain N results, and samples cannot hide what the seeds did not exercise.
   */
  *#runSample(
    runner: SeedRunner,
    seed: string,
    tally: Tally,
  ): Generator<unknown, RunReport | undefined> {
    const { name } = runner.subject.document;
    const sample = yield* runSample(runner, seed, (report) => needsAttention(name, report, runner));
    if (sample !== null) mergeSmallRuns(tally, { smallRuns: { [name]: sample.progress } });
    return sample?.found;
  }
}

function needsAttention(
  scenario: string,
  { failures, divergence, result }: RunReport,
  { known }: SeedRunner,
): boolean {
  return (
    divergence !== null ||
    findUndecided(result.properties) !== undefined ||
    failures.some((failure) => failure.violated && !isKnown(known, scenario, failure))
  );
}

/**
 * Records an exception from outside the nodes, such as in a property or the checker. The other
 * seeds continue.
 */
function addThrown(tally: Tally, scenario: string, seed: string, error: Error): void {
  // Node.js may put a line of source code before the message.
  const topFrame = /^\s+(at .*)/m.exec(error.stack ?? '')?.[1] ?? '';
  if (error instanceof AmbientAccessError) {
    tally.runs += 1;
    addScenarioCounts(tally, scenario, { runs: 1 });
    tally.divergenceCount += 1;
    tally.divergences.push(`${scenario} seed ${seed}: ${error.message}`);
    return;
  }
  if (error instanceof EndlessEventError) {
    addUndecided(tally, { scenario, seed, name: 'endless event', message: error.message });
    return;
  }
  addError(tally, {
    scenario,
    seed,
    name: error.name,
    message: `${error.message} ${topFrame}`.trim(),
  });
}
