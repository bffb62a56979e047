import { isConsistency, withWorkMeter } from '../../checker/index.ts';
import {
  CHECKERS_AGREE,
  parseDurationUs,
  PROTOCOLS,
  type RunOptions,
  type RunResult,
  type RunSubject,
  type Scenario,
} from '../../scenario/index.ts';
import { compareText, omit, ScenarioError } from '../../util/index.ts';
import {
  compileDocument,
  getRunSubject,
  type ScenarioDocument,
  type Subject,
} from '../documents/document.ts';
import { type SearchRuns, PLAIN_RUNS } from '../campaign/search-runs.ts';
import { listViolations, type Failure } from '../campaign/signature.ts';
import { OriginalBug } from './original-bug.ts';
import { classifyRerun, type RerunOutcome } from './rerun-outcome.ts';

/** A document that was run. `failure` is null if the target failure did not occur. */
export interface Trial {
  readonly document: ScenarioDocument;
  readonly failure: Failure | null;
  readonly result: RunResult;
}

export interface TrialLimits {
  readonly maxRuns: number;
  /** The limit on the events and the checker's states of all runs. Explaining gets a quarter again. */
  readonly maxEvents?: number;
  /** Wall-clock limit for shrinking. */
  readonly maxMs: number;
  /** Wall-clock limit for explaining the shrunk run. */
  readonly explainMs: number;
}

export const MAX_RUNS = 4_000;
export const MAX_EVENTS = 3_000_000;
/** Compiling a fault or an operation costs about as much as this many events. */
const EVENTS_PER_ITEM = 4;
/** The same for the rest of a scenario, and for building its world. */
const EVENTS_PER_RUN = 200;
/** The checker's limit for one attempt. A state costs about as much as an event. */
const MAX_CHECKER_STATES = 20_000;

type Limit = 'runs' | 'work' | 'time';

/** `fails` if the failure still occurs, and otherwise what happened to it. */
type Verdict = 'fails' | RerunOutcome;

/** Thrown when the budget for explaining is spent. The results so far remain valid. */
export class BudgetError extends Error {}

/**
 * Runs candidate documents with one seed, and checks whether they still show the same bug.
 * A run in progress at the time limit is abandoned.
 */
export class Trials {
  readonly seed: string;
  readonly runSubject: RunSubject;
  readonly bug: OriginalBug;
  runs = 0;
  /** The cost of all runs so far, in events. */
  work = 0;
  /** The number of attempts that were abandoned at `maxCheckerStates`. */
  tooCostly = 0;
  maxCheckerStates = MAX_CHECKER_STATES;
  /** Whether a failing run is repeated without the subject's shortcuts, which is much slower. */
  confirmsFailures = true;
  /** While set, a failing run is rejected if it has more events than the best one. */
  rejectsLongerRuns = false;
  /** The latest failing trial. Passes keep only failing documents, so it is the smallest so far. */
  best: Trial;
  readonly #failure: Failure;
  readonly #subject: Subject;
  readonly #limits: TrialLimits;
  readonly #startMs = performance.now();
  #deadlineMs: number;
  readonly #known = new Map<string, Verdict>();
  /** The longest duration in which each script has lacked the failure. See {@link toScriptKey}. */
  readonly #passed = new Map<string, { readonly durationUs: number; readonly verdict: Verdict }>();
  #maxWork: number;
  readonly #compiled = new WeakMap<ScenarioDocument, Scenario | null>();
  #lastRun: number;
  #stoppedBy: Limit | null | undefined;
  readonly #runs: SearchRuns;
  readonly #onBest: (trials: Trials) => void;
  /** Limits each candidate's run, so that no change makes it much longer than the original. */
  readonly #maxEvents: number;

  constructor(
    subject: Subject,
    seed: string,
    first: Trial & { readonly failure: Failure },
    limits: TrialLimits,
    onBest: (trials: Trials) => void = () => undefined,
    runs: SearchRuns = PLAIN_RUNS,
  ) {
    this.#subject = subject;
    this.seed = seed;
    this.runSubject = getRunSubject(subject);
    this.#failure = first.failure;
    this.best = first;
    this.#limits = limits;
    this.#deadlineMs = this.#startMs + limits.maxMs;
    this.#onBest = onBest;
    this.#runs = runs;
    this.#lastRun = limits.maxRuns;
    this.#maxWork = limits.maxEvents ?? Infinity;
    this.bug = new OriginalBug(first, this.runSubject, (document, options) =>
      this.#runCorrectCode(document, options),
    );
    // A crash can end a run of services early, so its length says little about a passing run.
    this.#maxEvents = this.variesOnlyFaults ? Infinity : 2 * first.result.events + 20_000;
  }

  get variesOnlyFaults(): boolean {
    return this.runSubject.searchSettings?.variesOnlyFaults === true;
  }

  /** Whether each run starts processes. Passes then skip the attempts that seldom succeed. */
  get isCostly(): boolean {
    return this.runSubject.searchSettings?.isCostly === true;
  }

  get maxRuns(): number {
    return this.#limits.maxRuns;
  }

  /** Refers to the current phase: shrinking or explaining. */
  get exhausted(): boolean {
    return this.reachedLimit !== null;
  }

  get reachedLimit(): Limit | null {
    if (this.runs >= this.#lastRun) return 'runs';
    if (this.work >= this.#maxWork) return 'work';
    return this.isDeadlinePast() ? 'time' : null;
  }

  /** The limit that ended shrinking. */
  get stoppedBy(): Limit | null {
    return this.#stoppedBy === undefined ? this.reachedLimit : this.#stoppedBy;
  }

  /** This is a method so that TypeScript does not narrow its result, which changes over time. */
  isDeadlinePast(): boolean {
    return performance.now() >= this.#deadlineMs;
  }

  elapsedMs(): number {
    return performance.now() - this.#startMs;
  }

  /** Starts the budget for explaining. */
  beginExplaining(): void {
    this.#stoppedBy = this.reachedLimit;
    const { explainMs, maxRuns } = this.#limits;
    this.#lastRun = explainMs === Infinity ? this.runs + Math.ceil(maxRuns / 2) : Infinity;
    this.#maxWork = this.work + (this.#limits.maxEvents ?? Infinity) / 4;
    this.#deadlineMs = performance.now() + explainMs;
  }

  /**
   * Returns true if the failure still occurs. Returns false if the document is invalid or the
   * budget is spent.
   */
  fails(document: ScenarioDocument): boolean {
    return this.check(document) === 'fails';
  }

  /** Runs the document unless it has run before. Returns null if the budget is spent. */
  check(
    document: ScenarioDocument,
    isAcceptable: (trial: Trial) => boolean = () => true,
  ): Verdict | null {
    const key = toKey(document);
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    const scriptKey = this.isCostly ? toScriptKey(document) : null;
    const durationUs = parseDurationUs(document.duration);
    const passed = scriptKey === null ? undefined : this.#passed.get(scriptKey);
    if (passed !== undefined && durationUs <= passed.durationUs) return passed.verdict;
    if (this.exhausted) return null;
    const { tooCostly } = this;
    const trial = this.run(document);
    // A later attempt may have the budget that this one lacked.
    if (trial === null && (this.isDeadlinePast() || this.tooCostly > tooCostly)) return null;
    const maxEvents = this.rejectsLongerRuns ? this.best.result.events : Infinity;
    const fails =
      trial !== null &&
      trial.result.events <= maxEvents &&
      isAcceptable(trial) &&
      this.bug.isShownBy(trial);
    const verdict = fails ? 'fails' : this.classify(trial?.result ?? null);
    this.#known.set(key, verdict);
    if (scriptKey !== null && trial?.failure === null)
      this.#passed.set(scriptKey, { durationUs, verdict });
    if (fails) this.keep(trial);
    return verdict;
  }

  /** Makes a failing trial the best one. */
  keep(trial: Trial): void {
    this.best = trial;
    this.#known.set(toKey(trial.document), 'fails');
    this.#onBest(this);
  }

  /** Returns the run of a document that is known to fail, or null if time runs out. */
  recall(document: ScenarioDocument): Trial | null {
    const isBest = toKey(document) === toKey(this.best.document);
    return isBest ? this.best : this.run(document);
  }

  /** Like {@link run}, but ignores the time limit. */
  verify(document: ScenarioDocument): Trial | null {
    const deadlineMs = this.#deadlineMs;
    this.#deadlineMs = Infinity;
    const trial = this.run(document);
    this.#deadlineMs = deadlineMs;
    return trial;
  }

  /** Discards all results, and starts again from a failing trial. */
  restart(first: Trial): void {
    this.#known.clear();
    this.#passed.clear();
    this.best = first;
    this.#onBest(this);
  }

  /** Returns null if the document is invalid, the run throws, or time runs out. */
  run(document: ScenarioDocument, options: Partial<RunOptions> = {}): Trial | null {
    const result = this.#attempt(this.compile(document), options);
    return result && { document, failure: this.#findFailure(result) ?? null, result };
  }

  /** Returns null if the correct code is not known, or cannot run the document. */
  #runCorrectCode(document: ScenarioDocument, options: Partial<RunOptions>): RunResult | null {
    if (document.bug !== undefined) {
      const scenario = this.compile(document);
      return this.#attempt(scenario && { ...scenario, bug: null }, options);
    }
    const { basedOn: protocol } = this.runSubject;
    if (protocol === undefined) return null;
    return this.#attempt(this.compile({ ...omit(document, 'protocolFile'), protocol }), options);
  }

  #attempt(scenario: Scenario | null, options: Partial<RunOptions>): RunResult | null {
    if (scenario === null) return null;
    this.runs += 1;
    const { property } = this.#failure;
    return this.execute(scenario, {
      seed: this.seed,
      untilEvent: this.#maxEvents,
      ...(!this.#needsAllVerdicts && property !== CHECKERS_AGREE && { onlyLevels: [property] }),
      ...options,
    });
  }

  /** An explanation says that a run passes. For services, the search's own runs supply it. */
  get #needsAllVerdicts(): boolean {
    return this.#stoppedBy !== undefined || this.variesOnlyFaults;
  }

  /** An anomaly of a history stays the same failure if other kinds of operation show it. */
  #findFailure(result: RunResult): Failure | undefined {
    const identify = ({ property, kind, signature, place }: Failure): string =>
      JSON.stringify([property, isConsistency(property) ? kind : signature, place]);
    return listViolations(result).find((one) => identify(one) === identify(this.#failure));
  }

  /**
   * Returns true if the failure still occurs.
   * @throws BudgetError if the budget is spent first.
   */
  stillFails(document: ScenarioDocument, seed: string = this.seed): boolean {
    const trial = this.runInTime(document, seed);
    return trial !== null && trial.failure !== null;
  }

  /** Classifies a run without the failure by comparing it with the smallest failing run. */
  classify(result: RunResult | null): RerunOutcome {
    const { result: failing, failure } = this.best;
    const violation = failing.properties.find(({ name }) => name === failure?.property)!;
    return classifyRerun(failing, violation, result);
  }

  /**
   * Like {@link run}.
   * @throws BudgetError if the budget is spent first.
   */
  runInTime(document: ScenarioDocument, seed: string = this.seed): Trial | null {
    if (this.exhausted) throw new BudgetError();
    const trial = this.run(document, { seed });
    // The deadline may have passed during the run.
    if (trial === null && this.isDeadlinePast()) throw new BudgetError();
    return trial;
  }

  /** Runs a valid document so that its network lists the `sentMessages`. */
  recordMessages(document: ScenarioDocument): RunResult | null {
    let sent: RunResult['world']['network']['sentMessages'] = null;
    const result = this.execute(this.compile(document)!, {
      seed: this.seed,
      trace: 'events',
      onlyLevels: [],
      prepare: ({ network }) => {
        sent = network.sentMessages = [];
      },
    });
    // With cached packages, the result comes from an identical run that had no observer.
    if (result !== null) result.world.network.sentMessages = sent;
    return result;
  }

  /** Returns null if the change made the scenario invalid. */
  compile(document: ScenarioDocument): Scenario | null {
    if (!this.#compiled.has(document)) this.#compiled.set(document, this.#compile(document));
    return this.#compiled.get(document)!;
  }

  #compile(document: ScenarioDocument): Scenario | null {
    try {
      const protocols =
        document.protocol in this.#subject.protocols ? this.#subject.protocols : PROTOCOLS;
      return compileDocument({ ...this.#subject, document, protocols });
    } catch (error) {
      if (error instanceof ScenarioError) return null;
      throw error;
    }
  }

  /** Returns null if the run throws, its history is too costly to check, or time runs out. */
  execute(scenario: Scenario, options: RunOptions): RunResult | null {
    const meter = { spent: 0, limit: this.#needsAllVerdicts ? Infinity : this.maxCheckerStates };
    try {
      const isFound = (run: RunResult): boolean =>
        this.confirmsFailures && this.#findFailure(run) !== undefined;
      const steps = this.#runs.run(scenario, { ...options, judgeBug: false }, isFound);
      for (;;) {
        const step = withWorkMeter(meter, () => steps.next());
        if (step.done === true) {
          this.work += step.value.events;
          return step.value;
        }
        if (this.isDeadlinePast()) return null;
      }
    } catch {
      // A change can trigger another bug, in a property or the checker. That is not the failure
      // being shrunk.
      return null;
    } finally {
      this.work +=
        meter.spent +
        EVENTS_PER_RUN +
        EVENTS_PER_ITEM * (scenario.faults.length + scenario.script.length);
      if (meter.spent > meter.limit) this.tooCostly += 1;
    }
  }
}

/** Documents that differ only in the order of their keys, or in empty lists, are the same run. */
function toKey(document: ScenarioDocument): string {
  const entries = Object.entries({ faults: [], script: [], ...document });
  return JSON.stringify(entries.sort(([a], [b]) => compareText(a, b)));
}

/**
 * Identifies a document apart from its duration, if a shorter run is only the start of a longer
 * one. If the longer run lacks the failure, so does the shorter.
 */
function toScriptKey(document: ScenarioDocument): string | null {
  const { liveness, workload, nemesis } = document;
  return liveness === 'none' && workload === undefined && nemesis === undefined
    ? toKey({ ...document, duration: '' })
    : null;
}
