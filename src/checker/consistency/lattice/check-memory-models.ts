import { CausalOrder } from '../causal/causal-models.ts';
import { WriterGuesser } from '../causal/guess-writers.ts';
import type { Memory } from '../causal/memory.ts';
import { checkCausalMemory, checkPram, type ViewFailure } from '../causal/process-view.ts';
import { resolveReads, dropAmbiguousReads, type Execution } from '../causal/reads-from.ts';
import type { Violation } from '../causal/violation.ts';
import {
  DEFAULT_SEQUENTIAL_BUDGET,
  type SequentialBudget,
} from '../sequential/sequential-consistency.ts';
import { checkSessionGuarantee } from '../session/session-guarantees.ts';
import type { SessionGuarantee } from '../session/visibility-path.ts';

/**
 * The shared-memory models that can be checked in polynomial time once the reads-from relation is
 * known.
 */
export type MemoryModel = 'CC' | 'CCv' | 'CM' | 'PRAM' | SessionGuarantee;

export type MemoryOutcome =
  | { readonly verdict: 'holds'; readonly execution: Execution; readonly tried: number }
  | {
      readonly verdict: 'violated';
      readonly execution: Execution;
      /** Undefined if an exhaustive search found no view. */
      readonly violation: Violation | undefined;
      /**
       * The number of reads-from relations that were refuted. It is 1 if all written values are
       * distinct.
       */
      readonly tried: number;
    }
  | {
      readonly verdict: 'inconclusive';
      readonly tried: number;
      /** A read with several possible writers. Absent if the search for a view gave up. */
      readonly ambiguousStep?: number;
    };

/**
 * The default budget for enumerating reads-from relations when values repeat, in steps summed over
 * all attempts.
 */
const DEFAULT_PAIRING_WORK = 2_000_000;
const GUESSES_PER_CHOICE = 10;

/**
 * Checks all `models` together and shares their intermediate results. A verdict that follows from
 * another one is not recomputed, unless `independently` is set to test the implications.
 * @param guessWork The budget for guessing a valid reads-from relation before enumerating them all.
 */
export function checkMemoryModels(
  memory: Memory,
  models: readonly MemoryModel[],
  pairingWork = DEFAULT_PAIRING_WORK,
  independently = false,
  budget: SequentialBudget = DEFAULT_SEQUENTIAL_BUDGET,
  guessWork = 0,
): Map<MemoryModel, MemoryOutcome> {
  const outcomes = new Map<MemoryModel, MemoryOutcome>();
  const resolution = resolveReads(memory);
  if (resolution.kind === 'unique')
    return checkExecution(resolution.execution, models, independently, budget);
  const certain = resolveReads(dropAmbiguousReads(memory));
  if (certain.kind === 'unique') {
    const checker = new ExecutionChecker(certain.execution, models, independently, budget);
    for (const model of models) {
      const result = toOutcome(checker, model, 1);
      if (result.verdict === 'violated') outcomes.set(model, result);
    }
    if (outcomes.size === models.length) return outcomes;
  }
  const createChecker = (execution: Execution): ExecutionChecker =>
    new ExecutionChecker(execution, models, independently, budget);
  for (const model of guessWork > 0 ? models : []) {
    const checker = outcomes.has(model)
      ? undefined
      : guessExecution(memory, model, guessWork, createChecker);
    if (checker === undefined) continue;
    for (const other of models)
      if (!outcomes.has(other) && checker.violation(other) === undefined)
        outcomes.set(other, toOutcome(checker, other, 1));
  }
  if (outcomes.size === models.length) return outcomes;
  const refuted = new Map<MemoryModel, MemoryOutcome>();
  let tried = 0;
  for (const execution of resolution.executions) {
    tried += 1;
    const checker = createChecker(execution);
    for (const model of models) {
      if (outcomes.has(model)) continue;
      const result = toOutcome(checker, model, tried);
      (result.verdict === 'violated' ? refuted : outcomes).set(model, result);
    }
    if (outcomes.size === models.length) return outcomes;
    if (tried * (memory.steps + 1) >= pairingWork) {
      for (const model of models)
        if (!outcomes.has(model))
          outcomes.set(model, { verdict: 'inconclusive', tried, ambiguousStep: resolution.step });
      return outcomes;
    }
  }
  for (const [model, result] of refuted) if (!outcomes.has(model)) outcomes.set(model, result);
  return outcomes;
}

/** Returns the checker of an execution that satisfies the model. Undefined proves nothing. */
function guessExecution(
  memory: Memory,
  model: MemoryModel,
  work: number,
  createChecker: (execution: Execution) => ExecutionChecker,
): ExecutionChecker | undefined {
  const guesser = WriterGuesser.of(memory);
  if (guesser === undefined) return undefined;
  const maxGuesses = Math.min(
    GUESSES_PER_CHOICE * guesser.choices,
    Math.floor(work / memory.steps),
  );
  for (let guesses = 0; guesses < maxGuesses; guesses += 1) {
    const checker = createChecker(guesser.guess());
    const failure = checker.violation(model);
    if (failure === undefined) return checker;
    if (failure.kind === 'undecided' || failure.kind === 'no view') break;
    guesser.penalize(checker.execution, failure);
  }
  return undefined;
}

/** Checks `models` for a history in which every read has one possible writer. */
export function checkExecution(
  execution: Execution,
  models: readonly MemoryModel[],
  independently: boolean,
  budget: SequentialBudget,
): Map<MemoryModel, MemoryOutcome> {
  const checker = new ExecutionChecker(execution, models, independently, budget);
  return new Map(models.map((model) => [model, toOutcome(checker, model, 1)]));
}

function toOutcome(checker: ExecutionChecker, model: MemoryModel, tried: number): MemoryOutcome {
  const { execution } = checker;
  const failure = checker.violation(model);
  if (failure === undefined) return { verdict: 'holds', execution, tried };
  if (failure.kind === 'undecided') return { verdict: 'inconclusive', tried };
  const violation = failure.kind === 'no view' ? undefined : failure;
  return { verdict: 'violated', execution, violation, tried };
}

/** Checks one execution against several models, computing the causal order only once. */
class ExecutionChecker {
  readonly execution: Execution;
  /** The models that are tried first, because they imply others. CCv is cheap enough to always be. */
  readonly #others: readonly MemoryModel[];
  readonly #known = new Map<MemoryModel, ViewFailure | undefined>();
  readonly #budget: SequentialBudget;
  #causal: CausalOrder | undefined;

  constructor(
    execution: Execution,
    requested: readonly MemoryModel[],
    independently: boolean,
    budget: SequentialBudget,
  ) {
    this.#budget = budget;
    this.execution = execution;
    this.#others = independently ? [] : [...requested, 'CCv'];
  }

  violation(model: MemoryModel): ViewFailure | undefined {
    if (!this.#known.has(model)) this.#known.set(model, this.#check(model));
    return this.#known.get(model);
  }

  #check(model: MemoryModel): ViewFailure | undefined {
    switch (model) {
      case 'CC':
        return this.#order.checkWeakCausal();
      case 'CCv':
        return this.violation('CC') ?? this.#order.checkConvergence();
      case 'CM':
        return this.violation('CC') ?? checkCausalMemory(this.#order, this.#budget);
      case 'PRAM':
        return this.#holds('CM') ? undefined : checkPram(this.execution, this.#budget);
      case 'read-your-writes':
      case 'monotonic-reads':
      case 'monotonic-writes':
      case 'writes-follow-reads':
        // CCv gives one global write order, which also serves as the order for each session.
        return this.#holds('CCv') ? undefined : checkSessionGuarantee(this.execution, model);
    }
  }

  #holds(stronger: MemoryModel): boolean {
    return this.#others.includes(stronger) && this.violation(stronger) === undefined;
  }

  get #order(): CausalOrder {
    this.#causal ??= new CausalOrder(this.execution);
    return this.#causal;
  }
}
