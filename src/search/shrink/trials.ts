import type { ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import type { RunOptions } from '../../scenario/run/run.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import { ScenarioError } from '../../scenario/spec/scenario-error.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import {
  compileDocument,
  withDocument,
  type ScenarioDocument,
  type Subject,
} from '../documents/document.ts';
import { SearchRuns } from '../campaign/search-runs.ts';
import { violationsOf, type Failure } from '../campaign/signature.ts';
import { classifyRerun, type RerunOutcome } from './rerun-outcome.ts';

/** A document that was run, and the failure looked for in it: null when it is not there. */
export interface Trial {
  readonly document: ScenarioDocument;
  readonly failure: Failure | null;
  readonly result: RunResult;
}

export interface TrialLimits {
  readonly maxRuns: number;
  /** Real time for making it smaller. */
  readonly maxMs: number;
  /** Real time for explaining what is left. */
  readonly explainMs: number;
}

/** The time for explaining has ended: what is known by then stands. */
export class TimeSpent extends Error {}

/**
 * Runs changed documents under one seed and says whether the failure of the same signature is still there. A run that is
 * under way when the time ends is left as it is.
 */
export class Trials {
  readonly seed: string;
  readonly signature: string;
  readonly protocol: ProtocolDefinition;
  runs = 0;
  /** The last document that failed: passes keep what fails, so it is the smallest found. */
  best: Trial;
  readonly #subject: Subject;
  readonly #limits: TrialLimits;
  readonly #startMs = performance.now();
  #deadlineMs: number;
  readonly #known = new Map<string, boolean>();
  readonly #runs = new SearchRuns();
  readonly #onBest: (trials: Trials) => void;
  /** No change may cost more than this. */
  readonly #maxEvents: number;

  constructor(
    subject: Subject,
    seed: string,
    first: Trial & { readonly failure: Failure },
    limits: TrialLimits,
    onBest: (trials: Trials) => void = () => undefined,
  ) {
    this.#subject = subject;
    this.seed = seed;
    this.protocol = subject.protocols[subject.document.protocol]!;
    this.signature = first.failure.signature;
    this.best = first;
    this.#limits = limits;
    this.#deadlineMs = this.#startMs + limits.maxMs;
    this.#onBest = onBest;
    this.#maxEvents = 2 * first.result.events + 20_000;
  }

  get exhausted(): boolean {
    return this.runs >= this.#limits.maxRuns || this.isTimeUp;
  }

  /** Of the phase that is on: making it smaller, or explaining it. */
  get isTimeUp(): boolean {
    return this.isDeadlinePast();
  }

  /** A method, since its answer changes while one function runs. */
  isDeadlinePast(): boolean {
    return performance.now() >= this.#deadlineMs;
  }

  elapsedMs(): number {
    return performance.now() - this.#startMs;
  }

  /** From now on the time for explaining runs. */
  beginExplaining(): void {
    this.#deadlineMs = performance.now() + this.#limits.explainMs;
  }

  /** Whether the failure is still there; false also for a document that does not compile, and when the budget is spent. */
  fails(document: ScenarioDocument): boolean {
    const key = JSON.stringify(document);
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    if (this.exhausted) return false;
    const trial = this.run(document);
    const fails = trial !== null && trial.failure !== null;
    this.#known.set(key, fails);
    if (fails) {
      this.best = trial;
      this.#onBest(this);
    }
    return fails;
  }

  /** Null when it does not compile, when its run throws, and when the time ends first. */
  run(document: ScenarioDocument, seed: string = this.seed): Trial | null {
    const scenario = this.compile(document);
    if (scenario === null) return null;
    this.runs += 1;
    const result = this.execute(scenario, { seed, untilEvent: this.#maxEvents });
    if (result === null) return null;
    const failure = violationsOf(result).find(({ signature }) => signature === this.signature);
    return { document, failure: failure ?? null, result };
  }

  /** As {@link run}, for who explains: whether it fails. @throws TimeSpent instead of an answer that nobody knows. */
  stillFails(document: ScenarioDocument, seed: string = this.seed): boolean {
    const trial = this.runInTime(document, seed);
    return trial !== null && trial.failure !== null;
  }

  /** Returns what a run without the failure shows about it, compared with the smallest failing run. */
  classify(result: RunResult | null): RerunOutcome {
    const { result: failing, failure } = this.best;
    const violation = failing.properties.find(({ name }) => name === failure?.property)!;
    return classifyRerun(failing, violation, result);
  }

  /** Like {@link run}. @throws TimeSpent if the time ends first. */
  runInTime(document: ScenarioDocument, seed: string = this.seed): Trial | null {
    if (this.isTimeUp) throw new TimeSpent();
    const trial = this.run(document, seed);
    // The run itself takes time.
    if (trial === null && this.isDeadlinePast()) throw new TimeSpent();
    return trial;
  }

  /** Null when the change made it a scenario that cannot be. */
  compile(document: ScenarioDocument): Scenario | null {
    try {
      return compileDocument(withDocument(this.#subject, document));
    } catch (error) {
      if (error instanceof ScenarioError) return null;
      throw error;
    }
  }

  /** Null when the run throws, or is not wanted any more. */
  execute(scenario: Scenario, options: RunOptions): RunResult | null {
    try {
      const isFound = (run: RunResult): boolean =>
        violationsOf(run).some(({ signature }) => signature === this.signature);
      const steps = this.#runs.run(scenario, { ...options, judgeBug: false }, isFound);
      for (;;) {
        const step = steps.next();
        if (step.done === true) return step.value;
        if (this.isTimeUp) return null;
      }
    } catch {
      // A change may bring out another bug, in a property or in the checker: it is not the one looked for.
      return null;
    }
  }
}
