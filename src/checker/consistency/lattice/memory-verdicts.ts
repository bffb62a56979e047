import type { History } from '../../../history/history.ts';
import { restrict, type Memory } from '../causal/memory.ts';
import { memoryOf, type MemoryReading } from '../causal/memory-of-history.ts';
import { resolveReads, withCertainReads, type Execution } from '../causal/reads-from.ts';
import type { Violation } from '../causal/violation.ts';
import { compileRegisters } from '../../linearizability/compile/compile-registers.ts';
import { registerTasks } from '../../linearizability/compile/search-tasks.ts';
import { anomaly, because, fact, type Fact } from '../../verdict/fact.ts';
import { quiescentConvergence } from '../convergence/quiescent-convergence.ts';
import { keyText } from '../../../history/formats/operation-text.ts';
import type { Model } from '../../models/model.ts';
import { plainStoreDefinition } from '../../models/register.ts';
import { sequentialConsistency } from '../sequential/sequential-consistency.ts';
import type { SequentialOutcome } from '../sequential/sequential-outcome.ts';
import type { Consistency } from './consistency.ts';
import { MemoryWords } from './explain-memory.ts';
import type { MemoryBudget } from '../../work-budgets.ts';
import { judgeMemory, type MemoryModel, type MemoryOutcome } from './memory-judge.ts';
import { minimalMemoryCore, suspectsOf, type MemoryCore } from './minimal-memory-core.ts';
import type { ModelVerdict } from './model-verdict.ts';
import { judgeSequential } from './sequential-verdict.ts';
import { noOrder, VerdictWords } from './verdict-words.ts';

/** Maps the consistency models with polynomial-time checks to their short names. */
const POLYNOMIAL: ReadonlyMap<Consistency, MemoryModel> = new Map([
  ['causal-memory', 'CM'],
  ['causal-convergence', 'CCv'],
  ['weak-causal', 'CC'],
  ['pram', 'PRAM'],
  ['writes-follow-reads', 'writes-follow-reads'],
  ['monotonic-writes', 'monotonic-writes'],
  ['monotonic-reads', 'monotonic-reads'],
  ['read-your-writes', 'read-your-writes'],
]);

const CORE_SEARCH_STATES = 5_000;
const CORE_PAIRING_WORK = 50_000;

/**
 * Checks a register or key-value history against the requested consistency models, except
 * linearizability.
 */
export class MemoryVerdicts {
  readonly #history: History;
  readonly #reading: Extract<MemoryReading, { kind: 'memory' }>;
  readonly #budget: MemoryBudget;
  readonly #words: VerdictWords;
  readonly #model: Model;
  readonly #independently: boolean;

  /**
   * Returns a string with the reason if the history does not consist of register operations.
   * @throws HistoryError if a value has the wrong shape.
   */
  static of(
    history: History,
    model: Model,
    budget: MemoryBudget,
    independently: boolean,
  ): MemoryVerdicts | string {
    const reading = memoryOf(history);
    return reading.kind === 'memory'
      ? new MemoryVerdicts(history, reading, model, budget, independently)
      : reading.reason;
  }

  private constructor(
    history: History,
    reading: Extract<MemoryReading, { kind: 'memory' }>,
    model: Model,
    budget: MemoryBudget,
    independently: boolean,
  ) {
    this.#independently = independently;
    this.#history = history;
    this.#reading = reading;
    this.#budget = budget;
    this.#words = new VerdictWords(history, model.name);
    this.#model = model;
  }

  get memory(): Memory {
    return this.#reading.memory;
  }

  /** Checks the requested models, and calls `report` with each verdict as soon as it is known. */
  judge(
    asked: readonly Consistency[],
    quietFrom: number | undefined,
    known: (verdict: ModelVerdict) => ModelVerdict,
  ): ModelVerdict[] {
    const models = asked.flatMap((name) => POLYNOMIAL.get(name) ?? []);
    const outcomes = judgeMemory(
      this.memory,
      models,
      this.#budget.pairingWork,
      this.#independently,
    );
    return asked.flatMap((name): ModelVerdict[] => {
      const model = POLYNOMIAL.get(name);
      if (model !== undefined) return [known(this.#polynomial(name, model, outcomes.get(model)!))];
      if (name === 'sequential') return [known(this.#sequential(outcomes))];
      if (name === 'quiescent-convergence') return [known(this.#convergence(quietFrom))];
      return [];
    });
  }

  #polynomial(name: Consistency, model: MemoryModel, outcome: MemoryOutcome): ModelVerdict {
    const repeated = outcome.tried > 1;
    const procedure = repeated
      ? `${procedureOf(model)}, for each of ${outcome.tried} possible reads-from relations (a value was written twice)`
      : procedureOf(model);
    switch (outcome.verdict) {
      case 'holds': {
        const refused = this.#reading.refusedComparisons.length;
        if (refused === 0) return this.#words.holds(name, procedure);
        return this.#words.notJudged(
          name,
          `the comparison failed in ${refused} compare-and-set${refused === 1 ? '' : 's'} (first: #${this.#reading.refusedComparisons[0]!}), which the ` +
            'definition of this model does not cover; the other operations show no violation',
        );
      }
      case 'inconclusive': {
        const read = this.memory.operation[outcome.ambiguousStep]!;
        return this.#words.inconclusive(
          name,
          procedure,
          `some values were written more than once, so the write that #${read} read is ambiguous. The budget ran out after ${outcome.tried} ` +
            'possible reads-from relations. Write each value only once, or raise --budget (in the library: memoryBudget.pairingWork).',
        );
      }
      case 'violated': {
        const suspects = repeated ? this.memory : suspectsOf(outcome.execution, outcome.violation);
        const violates = (memory: Memory): boolean =>
          judgeMemory(memory, [model], CORE_PAIRING_WORK).get(model)!.verdict === 'violated';
        const core = minimalMemoryCore(suspects, violates);
        return this.#explained(name, procedure, core, (memory) => {
          const small = judgeMemory(memory, [model], CORE_PAIRING_WORK).get(model)!;
          return small.verdict === 'violated' && small.tried === 1 ? small : undefined;
        });
      }
    }
  }

  #sequential(outcomes: ReadonlyMap<MemoryModel, MemoryOutcome>): ModelVerdict {
    const outcome = this.#refutedBy(outcomes) ?? this.#orderOfCertain();
    if (outcome.verdict !== 'violated' && !this.#isPlain) return this.#searched();
    switch (outcome.verdict) {
      case 'holds':
        return this.#words.holds('sequential', outcome.procedure, outcome.order);
      case 'inconclusive':
        return this.#words.inconclusive('sequential', outcome.procedure, outcome.reason);
      case 'violated': {
        const { proof } = outcome;
        const suspects =
          proof === undefined ? this.memory : suspectsOf(proof.execution, proof.violation);
        const budget = { ...this.#budget, searchStates: CORE_SEARCH_STATES };
        const core = minimalMemoryCore(
          suspects,
          (memory) => sequentialConsistency(memory, budget).verdict === 'violated',
        );
        return this.#explained('sequential', outcome.procedure, core, (memory) => {
          const small = sequentialConsistency(memory, budget);
          if (small.verdict !== 'violated') return undefined;
          return proofOfWeaker(memory) ?? small.proof;
        });
      }
    }
  }

  /**
   * Reuses a causal violation, which also violates sequential consistency: the saturation rules
   * include the causal ones.
   */
  #refutedBy(outcomes: ReadonlyMap<MemoryModel, MemoryOutcome>): SequentialOutcome | undefined {
    if (this.#independently) return undefined;
    for (const model of ['CC', 'CCv', 'CM'] as const) {
      const outcome = outcomes.get(model);
      if (outcome?.verdict !== 'violated' || outcome.tried > 1) continue;
      return { verdict: 'violated', procedure: procedureOf(model), proof: outcome };
    }
    return undefined;
  }

  /**
   * Whether no compare-and-set failed its comparison and every read has exactly one possible
   * writer.
   */
  get #isPlain(): boolean {
    return (
      this.#reading.refusedComparisons.length === 0 && resolveReads(this.memory).kind === 'unique'
    );
  }

  /**
   * Checks only the unambiguous operations. A violation among them is a violation of the whole
   * history.
   */
  #orderOfCertain(): SequentialOutcome {
    if (this.#isPlain) return sequentialConsistency(this.memory, this.#budget);
    const memory = withCertainReads(this.memory);
    return sequentialConsistency(memory, { ...this.#budget, searchStates: CORE_SEARCH_STATES });
  }

  /**
   * Searches over register values. This is needed if a read has several possible writers or a
   * comparison failed.
   */
  #searched(): ModelVerdict {
    const registers = compileRegisters(this.#history, plainStoreDefinition, this.#history.dialect);
    return judgeSequential({
      history: this.#history,
      model: this.#model,
      tasks: registerTasks(this.#history, registers, new Set(registers.object)),
      budget: this.#budget,
      words: this.#words,
      independently: this.#independently,
    });
  }

  #convergence(quietFrom: number | undefined): ModelVerdict {
    const name = 'quiescent-convergence';
    const outcome = quiescentConvergence(this.#history, this.memory, quietFrom);
    switch (outcome.verdict) {
      case 'holds':
        return this.#words.holds(
          name,
          `comparing ${outcome.reads} reads of ${outcome.keys} quiescent keys`,
        );
      case 'not judged':
        return this.#words.notJudged(name, outcome.reason);
      case 'violated': {
        const { key } = this.#history.operation(outcome.operations[0]!);
        const where = key === undefined ? 'the value' : keyText(key);
        const ids = outcome.operations.map((index) => `#${index}`);
        const last = ids.at(-1)!;
        const reasons: Record<typeof outcome.why, Fact> = {
          disagreement: fact`Both ${ids.join(' and ')} started after the last write of ${where} had completed, but they read different values.`,
          overwritten: fact`${last} started after the last write of ${where} had completed, but it read the value of ${ids[0]!}, which ${ids[1] ?? ''} had overwritten in causal order.`,
          'never written': fact`${last} read a value that was never written.`,
          'initial value': fact`${last} started after the last write of ${where} had completed, but it read the initial value, which ${ids[0]!} had overwritten.`,
        };
        return this.#words.violated(
          name,
          'comparing the reads of quiescent keys',
          { operations: outcome.operations, minimal: true },
          anomaly(
            'not converged',
            fact`writes to ${where} had stopped, but ${ids.slice(-2).join(' and ')} do not agree on the final value.`,
          ),
          [{ kind: outcome.why, ...reasons[outcome.why] }],
        );
      }
    }
  }

  /**
   * Explains a counterexample by checking it again in isolation, which gives the shortest proof.
   */
  #explained(
    name: Consistency,
    procedure: string,
    core: MemoryCore,
    prove: (memory: Memory) => Proof | undefined,
  ): ModelVerdict {
    const inCore = new Set(core.operations);
    const proof = prove(restrict(this.memory, (step) => inCore.has(this.memory.operation[step]!)));
    if (proof === undefined)
      return this.#words.violated(
        name,
        procedure,
        core,
        noOrder(fact`these ${core.operations.length} operations explains all their results`),
        [
          core.minimal
            ? because(
                'all tried',
                fact`Every order was tried. Without any one of these operations, a valid order exists.`,
              )
            : because(
                'all tried',
                fact`Every order of the operations was tried. The budget ran out before the counterexample was minimal.`,
              ),
        ],
      );
    const words = new MemoryWords(this.#history, proof.execution, this.#reading.failedWrites);
    const { violation } = proof;
    const dirty = violation.kind === 'thin-air' ? words.dirtySource(violation.read) : undefined;
    const operations =
      dirty === undefined ? core.operations : [...core.operations, dirty].sort((a, b) => a - b);
    return this.#words.violated(
      name,
      procedure,
      { ...core, operations },
      words.anomaly(violation),
      words.reasons(violation),
    );
  }
}

/**
 * Weakest models first, because a client that misses its own write is easier to understand than a
 * long cycle.
 */
const SIMPLEST_FIRST: readonly MemoryModel[] = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
  'CC',
];

/**
 * Looks for a violation of a weaker model. It also violates sequential consistency and has a
 * shorter explanation.
 */
function proofOfWeaker(memory: Memory): Proof | undefined {
  for (const model of SIMPLEST_FIRST) {
    const outcome = judgeMemory(memory, [model], CORE_PAIRING_WORK).get(model)!;
    if (outcome.verdict === 'violated' && outcome.tried === 1) return outcome;
  }
  return undefined;
}

interface Proof {
  readonly execution: Execution;
  readonly violation: Violation;
}

function procedureOf(model: MemoryModel): string {
  switch (model) {
    case 'CC':
    case 'CCv':
      return 'vector clocks';
    case 'CM':
    case 'PRAM':
      return "saturation of each process's view";
    case 'read-your-writes':
    case 'monotonic-reads':
    case 'monotonic-writes':
    case 'writes-follow-reads':
      return 'ordering the writes visible to each session';
  }
}
