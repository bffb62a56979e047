import type { Figure } from '../../protocols/kit/protocol.ts';
import { isShipped } from '../../scenario/registry.ts';
import { outcomeOf, type RunOutcome, type RunResult } from '../../scenario/run/run-result.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { ANSWERED } from '../../scenario/checks/services/service-watch.ts';
import type { World } from '../../scenario/run/world.ts';
import type { SimulationObserver } from '../../sim/engine/ports.ts';
import { AbstractStates } from '../strategies/abstract-states.ts';
import { Lineages } from '../strategies/lineage.ts';
import { priorityDocument } from '../strategies/priorities.ts';
import { drawnDocument } from '../strategies/swarm.ts';
import {
  compileDocument,
  withDocument,
  type ScenarioDocument,
  type Subject,
} from '../documents/document.ts';
import { findDivergence } from './divergence.ts';
import { SearchRuns } from './search-runs.ts';
import type { KnownFailure } from './known-failure.ts';
import type { Strategy } from './seeds.ts';
import { failuresOf, type Failure } from './signature.ts';

/** How each seed of a campaign is turned into a run. */
export interface RunPlan {
  /** Draw the configuration from the seed too. */
  readonly swarm: boolean;
  readonly strategy: Strategy;
  /** Share of passing runs that run twice, in percent; failures always do. */
  readonly verifyPercent: number;
  /** False: only what clients see judges the run. */
  readonly invariants: boolean;
  /** Collect what runs measure. Absent: they are not asked, which is faster. */
  readonly figures?: true;
  /** Failures that fail no run. Absent: none. */
  readonly known?: readonly KnownFailure[];
}

export const DEFAULT_PLAN: RunPlan = {
  swarm: false,
  strategy: 'random',
  verifyPercent: 1,
  invariants: true,
};

/** What a campaign keeps of one run. */
export interface RunReport {
  readonly seed: string;
  /** Of a run that is not `verified`, it may leave out contents. */
  readonly hash: string;
  readonly outcome: RunOutcome;
  readonly failures: readonly Failure[];
  /** Null: this run was not run twice, or both were equal; otherwise where they part. */
  readonly divergence: string | null;
  readonly verified: boolean;
  /** The marks that nodes made. */
  readonly marks: ReadonlySet<string>;
  /** Absent: nobody asked. */
  readonly figures?: readonly Figure[];
  readonly result: RunResult;
}

/** The document that a seed stands for under a plan; a guided one runs those seeds again that it learned from. */
export function planDocument(subject: Subject, seed: string, plan: RunPlan): ScenarioDocument {
  if (plan.strategy === 'guided')
    return new Lineages(subject, plan.swarm, plan.invariants).documentOf(seed);
  const drawn = drawnDocument(subject, seed, plan.swarm);
  return plan.strategy === 'pct' ? priorityDocument(drawn, seed) : drawn;
}

/** Where one run in so many fails, to hash all costs less than to make those again. */
const HASHED_AFTER_FAILURE = 16;

/** Runs one seed of a scenario and, when the plan says so, runs it again and compares. */
export class SeedRunner {
  readonly #subject: Subject;
  readonly #plan: RunPlan;
  readonly #lineages: Lineages | null;
  readonly #runs = new SearchRuns();
  #scenario: Scenario | null = null;
  /** The first run is, too: V8 throws its optimized code away when it meets a way that nobody took before. */
  #hashedRunsLeft = 1;

  constructor(subject: Subject, plan: RunPlan) {
    this.#subject = subject;
    this.#plan = plan;
    this.#lineages =
      plan.strategy === 'guided' ? new Lineages(subject, plan.swarm, plan.invariants) : null;
  }

  run(seed: string): RunReport {
    const steps = this.inSteps(seed);
    for (;;) {
      const step = steps.next();
      if (step.done === true) return step.value;
    }
  }

  /** As {@link run}; between two steps the caller may do something else, or leave the run as it is. */
  *inSteps(seed: string): Generator<unknown, RunReport> {
    const scenario = this.scenarioOf(seed);
    const marks = new Set<string>();
    const look: { states?: AbstractStates } = {};
    const prepare = (world: World): void => {
      if (this.#lineages !== null) look.states = new AbstractStates(world);
      collectMarks(world, marks);
    };
    const isDrawn = isChosen(seed, this.#plan.verifyPercent);
    const isVerified = (run: RunResult): boolean => isDrawn || hasViolation(run);
    const run = (isHashed: boolean): Generator<unknown, RunResult> =>
      this.#runs.run(
        scenario,
        { seed, invariants: this.#plan.invariants, verdictsOnly: !isHashed, prepare },
        isVerified,
      );
    const isHashed = isDrawn || this.#hashesNext(scenario);
    let result = yield* run(isHashed);
    const hasFailed = hasViolation(result);
    if (hasFailed) this.#hashedRunsLeft = HASHED_AFTER_FAILURE;
    if (hasFailed && !isHashed) {
      const hashed = yield* run(true);
      // A failure that does not come again must not get lost: it is told as two runs that differ.
      if (hashed.events === result.events && hasViolation(hashed)) result = hashed;
    }
    if (look.states !== undefined) this.#lineages?.learn(seed, result, look.states);
    if (scenario.protocol.asksItself === true && isUnanswered(result)) marks.add(UNANSWERED);
    const outcome = outcomeOf(result.properties);
    const failures = failuresOf(result);
    const verified = isDrawn || hasFailed;
    return {
      seed,
      hash: result.hash,
      outcome,
      failures,
      divergence: verified ? yield* findDivergence(scenario, result, this.#plan.invariants) : null,
      verified,
      marks,
      ...(this.#plan.figures === true ? { figures: result.figures } : {}),
      result,
    };
  }

  /**
   * Nobody reads the hash of a run that passes and is not run twice, and one that fails can be made again. But a planted bug is judged by
   * hashes, and people's own code may not repeat.
   */
  #hashesNext({ protocol, bug }: Scenario): boolean {
    if (bug !== null || !isShipped(protocol)) return true;
    if (this.#hashedRunsLeft === 0) return false;
    this.#hashedRunsLeft -= 1;
    return true;
  }

  /** The scenario that a seed stands for; without a swarm or priorities the same for all. */
  scenarioOf(seed: string): Scenario {
    const { swarm, strategy } = this.#plan;
    if (!swarm && strategy === 'random') return (this.#scenario ??= compileDocument(this.#subject));
    const document =
      this.#lineages?.documentOf(seed) ?? planDocument(this.#subject, seed, this.#plan);
    return compileDocument(withDocument(this.#subject, document));
  }
}

/** In place: V8 gives copies of an observer shapes of their own, and every event asks it. */
function collectMarks({ simulation }: World, marks: Set<string>): void {
  marks.clear();
  const observer = (simulation.observer ??= {});
  const onMark = observer.onMark?.bind(observer);
  // Not assigned as it is written: V8 would put it among the old objects, and it would keep the world until a full collection.
  const collect: SimulationObserver['onMark'] = (node, name, detail) => {
    marks.add(name);
    onMark?.(node, name, detail);
  };
  observer.onMark = collect;
}

function hasViolation(result: RunResult): boolean {
  return failuresOf(result).some(({ violated }) => violated);
}

/** A mark of runs in which no service answered anybody: each of them passes. */
export const UNANSWERED = 'nothing-answered';

function isUnanswered({ figures }: RunResult): boolean {
  return figures.some(({ name, value }) => name === ANSWERED && value === 0);
}

/** Whether a passing seed is run twice: a matter of the seed alone, not of which worker has it. */
function isChosen(seed: string, percent: number): boolean {
  if (percent >= 100) return true;
  let hash = 0x811c9dc5;
  for (let at = 0; at < seed.length; at += 1)
    hash = Math.imul(hash ^ seed.charCodeAt(at), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b);
  return ((hash ^ (hash >>> 13)) >>> 0) % 10_000 < percent * 100;
}
