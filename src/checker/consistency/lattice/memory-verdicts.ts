import { inline, joinFacts } from '../../../util/index.ts';
import { formatKey, type History } from '../../../history/index.ts';
import { restrict, type Memory } from '../causal/memory.ts';
import { toMemory, type MemoryConversion } from '../causal/memory-of-history.ts';
import { hasUnexplainedRead } from '../causal/possible-writers.ts';
import { resolveReads, dropAmbiguousReads, type Execution } from '../causal/reads-from.ts';
import type { Violation } from '../causal/violation.ts';
import { compileRegisters } from '../../linearizability/compile/compile-registers.ts';
import {
  compileRegisterTasks,
  type ObjectTask,
} from '../../linearizability/compile/search-tasks.ts';
import { anomaly, because, fact, type Fact } from '../../verdict/fact.ts';
import { checkQuiescentConvergence } from '../convergence/quiescent-convergence.ts';
import type { Model } from '../../models/model.ts';
import { plainStoreDefinition } from '../../models/register.ts';
import {
  checkSequentialExecution,
  checkSequentialMemory,
  checkSequentialObjects,
  DEFAULT_SEQUENTIAL_BUDGET,
} from '../sequential/sequential-consistency.ts';
import type { SequentialOutcome } from '../sequential/sequential-outcome.ts';
import { searchWriters } from '../sequential/writer-search.ts';
import type { Consistency } from './consistency.ts';
import { MemoryExplainer } from './explain-memory.ts';
import { listKeyGroups, shareBudget } from './key-groups.ts';
import type { MemoryBudget } from '../../work-budgets.ts';
import {
  checkExecution,
  checkMemoryModels,
  type MemoryModel,
  type MemoryOutcome,
} from './check-memory-models.ts';
import {
  shrinkMemoryViolation,
  shrinkRepeatedly,
  restrictToViolation,
  type MemoryCore,
} from './minimal-memory-core.ts';
import type { ModelVerdict } from './model-verdict.ts';
import { checkSequential } from './sequential-verdict.ts';
import { createNoOrderAnomaly, VerdictFactory } from './verdict-factory.ts';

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
const MAX_WRITER_SEARCHES = 30;
const MAX_EXACT_CORE_STEPS = 12;
const UNREQUESTED_SEARCH_SHARE = 1 / 4;
/** The models that forbid a read whose possible writers are all overwritten or later. */
const CAUSAL: readonly MemoryModel[] = ['CC', 'CCv', 'CM'];
const UNEXPLAINED_READ = 'ruling out the possible writers of each read';

/**
 * Checks a register or key-value history against the requested consistency models, except
 * linearizability.
 */
export class MemoryVerdicts {
  readonly #history: History;
  readonly #reading: Extract<MemoryConversion, { kind: 'memory' }>;
  readonly #budget: MemoryBudget;
  readonly #factory: VerdictFactory;
  readonly #model: Model;
  readonly #independently: boolean;
  /** Undefined if a read has several possible writers. */
  readonly #execution: Execution | undefined;
  #unexplained: Memory | null | undefined;
  #isSequential: boolean | undefined;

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
    const reading = toMemory(history);
    return reading.kind === 'memory'
      ? new MemoryVerdicts(history, reading, model, budget, independently)
      : reading.reason;
  }

  private constructor(
    history: History,
    reading: Extract<MemoryConversion, { kind: 'memory' }>,
    model: Model,
    budget: MemoryBudget,
    independently: boolean,
  ) {
    this.#independently = independently;
    this.#history = history;
    this.#reading = reading;
    this.#budget = budget;
    this.#factory = new VerdictFactory(history, model.name);
    this.#model = model;
    const resolution = resolveReads(reading.memory);
    this.#execution = resolution.kind === 'unique' ? resolution.execution : undefined;
  }

  get memory(): Memory {
    return this.#reading.memory;
  }

  /** Checks the requested models, and calls `report` with each verdict as soon as it is known. */
  check(
    requested: readonly Consistency[],
    quietFrom: number | undefined,
    report: (verdict: ModelVerdict) => ModelVerdict,
  ): ModelVerdict[] {
    const models = requested.flatMap((name) => POLYNOMIAL.get(name) ?? []);
    const outcomes = this.#checkModels(
      models,
      Math.min(this.#budget.pairingWork, CORE_PAIRING_WORK),
      this.#budget.pairingWork,
    );
    // The long search checks all open models together, and only once.
    let long: Map<MemoryModel, MemoryOutcome> | undefined;
    const searchLong = (model: MemoryModel): MemoryOutcome => {
      const open = models
        .slice(models.indexOf(model))
        .filter((one) => isAmbiguous(outcomes.get(one)!));
      return (long ??= this.#checkModels(open, this.#budget.pairingWork)).get(model)!;
    };
    return requested.flatMap((name): ModelVerdict[] => {
      const model = POLYNOMIAL.get(name);
      if (model !== undefined)
        return [report(this.#decide(name, model, outcomes.get(model)!, searchLong))];
      if (name === 'sequential') return [report(this.#checkSequential(outcomes))];
      if (name === 'quiescent-convergence') return [report(this.#checkConvergence(quietFrom))];
      return [];
    });
  }

  #checkModels(
    models: readonly MemoryModel[],
    pairingWork: number,
    guessWork = 0,
  ): Map<MemoryModel, MemoryOutcome> {
    if (models.length === 0) return new Map();
    const budget = this.#budget;
    return this.#execution === undefined
      ? checkMemoryModels(this.memory, models, pairingWork, this.#independently, budget, guessWork)
      : checkExecution(this.#execution, models, this.#independently, budget);
  }

  /** If a short search among repeated values did not finish, tries cheaper methods before a long one. */
  #decide(
    name: Consistency,
    model: MemoryModel,
    quick: MemoryOutcome,
    searchLong: (model: MemoryModel) => MemoryOutcome,
  ): ModelVerdict {
    if (!isAmbiguous(quick)) return this.#toVerdict(name, model, quick);
    return (
      (CAUSAL.includes(model)
        ? this.#findUnexplainedRead(
            name,
            (memory) => checkCore(memory, model).verdict === 'violated',
          )
        : undefined) ??
      this.#checkKeysAlone(name, model) ??
      this.#inferFromSequential(name) ??
      this.#toVerdict(name, model, searchLong(model))
    );
  }

  /** `violates` is the exact check of the level. */
  #findUnexplainedRead(
    name: Consistency,
    violates: (memory: Memory) => boolean,
  ): ModelVerdict | undefined {
    const isUnexplained = (memory: Memory): boolean =>
      hasUnexplainedRead(memory, this.#budget.saturationWork);
    if (this.#unexplained === undefined)
      this.#unexplained = isUnexplained(this.memory)
        ? shrinkRepeatedly(this.memory, isUnexplained)
        : null;
    const suspects = this.#unexplained;
    if (suspects === null) return undefined;
    const core =
      suspects.steps <= MAX_EXACT_CORE_STEPS
        ? shrinkMemoryViolation(suspects, violates)
        : { operations: Array.from(suspects.operation).sort((a, b) => a - b), minimal: false };
    return this.#explainCore(name, UNEXPLAINED_READ, core, (memory) =>
      getProof(checkCore(memory, 'CC')),
    );
  }

  #inferFromSequential(name: Consistency): ModelVerdict | undefined {
    if (this.#independently) return undefined;
    const searchStates = Math.ceil(this.#budget.searchStates * UNREQUESTED_SEARCH_SHARE);
    this.#isSequential ??=
      checkSequentialObjects(this.#history, this.#compileTasks(), { ...this.#budget, searchStates })
        .verdict === 'holds';
    return this.#isSequential
      ? this.#factory.holds(name, 'implication from sequential')
      : undefined;
  }

  #checkKeysAlone(name: Consistency, model: MemoryModel): ModelVerdict | undefined {
    const { memory } = this;
    const sizes = new Array<number>(memory.keys).fill(0);
    for (const key of memory.key) sizes[key]! += 1;
    const groups = listKeyGroups(sizes);
    const work = shareBudget(this.#budget.pairingWork, groups.length);
    for (const group of groups) {
      const part = restrict(memory, (step) => group.has(memory.key[step]!));
      const outcome = checkMemoryModels(part, [model], work, false, this.#budget).get(model)!;
      if (outcome.verdict === 'violated') return this.#toVerdict(name, model, outcome, part);
    }
    return undefined;
  }

  #toVerdict(
    name: Consistency,
    model: MemoryModel,
    outcome: MemoryOutcome,
    checked: Memory = this.memory,
  ): ModelVerdict {
    const repeated = outcome.tried > 1;
    const procedure = repeated
      ? `${describeProcedure(model)}, for each of ${outcome.tried} possible reads-from relations (a value was written twice)`
      : describeProcedure(model);
    switch (outcome.verdict) {
      case 'holds': {
        const refused = this.#reading.failedComparisons.length;
        if (refused === 0) return this.#factory.holds(name, procedure);
        return this.#factory.notChecked(
          name,
          `the comparison failed in ${refused} compare-and-set${refused === 1 ? '' : 's'} (first: #${this.#reading.failedComparisons[0]!}), which the ` +
            'definition of this model does not cover; the other operations show no violation',
        );
      }
      case 'inconclusive': {
        if (outcome.ambiguousStep === undefined)
          return this.#factory.inconclusive(
            name,
            procedure,
            "the budget ran out in the search for an order of one client's overlapping reads. Raise --budget (in the library: memoryBudget.searchStates).",
          );
        const read = this.memory.operation[outcome.ambiguousStep]!;
        return this.#factory.inconclusive(
          name,
          procedure,
          `some values were written more than once, so the write that #${read} read is ambiguous. The budget ran out after ${outcome.tried} ` +
            'possible reads-from relations. Write each value only once, or raise --budget (in the library: memoryBudget.pairingWork).',
        );
      }
      case 'violated': {
        const suspects =
          repeated || outcome.violation === undefined
            ? checked
            : restrictToViolation(outcome.execution, outcome.violation);
        const violates = (memory: Memory): boolean =>
          checkCore(memory, model).verdict === 'violated';
        const core = shrinkMemoryViolation(suspects, violates);
        return this.#explainCore(name, procedure, core, (memory) =>
          getProof(checkCore(memory, model)),
        );
      }
    }
  }

  #checkSequential(outcomes: ReadonlyMap<MemoryModel, MemoryOutcome>): ModelVerdict {
    const outcome = this.#findCausalViolation(outcomes) ?? this.#checkUnambiguousPart();
    if (outcome.verdict !== 'violated' && !this.isUnambiguous) return this.#searchValues();
    switch (outcome.verdict) {
      case 'holds':
        return this.#factory.holds('sequential', outcome.procedure, outcome.order);
      case 'inconclusive':
        return this.#factory.inconclusive('sequential', outcome.procedure, outcome.reason);
      case 'violated': {
        const { proof } = outcome;
        const suspects =
          proof === undefined ? this.memory : restrictToViolation(proof.execution, proof.violation);
        const budget = { ...this.#budget, searchStates: CORE_SEARCH_STATES };
        const core = shrinkMemoryViolation(
          suspects,
          (memory) => checkSequentialMemory(memory, budget).verdict === 'violated',
        );
        return this.#explainCore('sequential', outcome.procedure, core, (memory) => {
          const small = checkSequentialMemory(memory, budget);
          if (small.verdict !== 'violated') return undefined;
          return findWeakerViolation(memory) ?? small.proof;
        });
      }
    }
  }

  /**
   * Reuses a causal violation, which also violates sequential consistency: the saturation rules
   * include the causal ones.
   */
  #findCausalViolation(
    outcomes: ReadonlyMap<MemoryModel, MemoryOutcome>,
  ): SequentialOutcome | undefined {
    if (this.#independently) return undefined;
    for (const model of CAUSAL) {
      const proof = getProof(outcomes.get(model));
      if (proof !== undefined)
        return { verdict: 'violated', procedure: describeProcedure(model), proof };
    }
    return undefined;
  }

  /**
   * Whether no compare-and-set failed its comparison and every read has exactly one possible
   * writer.
   */
  get isUnambiguous(): boolean {
    return this.#reading.failedComparisons.length === 0 && this.#execution !== undefined;
  }

  /**
   * Checks only the unambiguous operations. A violation among them is a violation of the whole
   * history.
   */
  #checkUnambiguousPart(): SequentialOutcome {
    if (this.isUnambiguous) return checkSequentialExecution(this.#execution!, this.#budget);
    const memory = dropAmbiguousReads(this.memory);
    return checkSequentialMemory(memory, { ...this.#budget, searchStates: CORE_SEARCH_STATES });
  }

  /**
   * Searches over register values. This is needed if a read has several possible writers or a
   * comparison failed.
   */
  #searchValues(): ModelVerdict {
    const budget = { ...this.#budget, searchStates: CORE_SEARCH_STATES };
    return checkSequential({
      history: this.#history,
      model: this.#model,
      tasks: this.#compileTasks(),
      budget: this.#budget,
      factory: this.#factory,
      findViolation: () =>
        this.#findUnexplainedRead(
          'sequential',
          (memory) => checkSequentialMemory(memory, budget).verdict === 'violated',
        ),
      searchOtherwise: () => this.#searchWriters(),
    });
  }

  #searchWriters(): ModelVerdict | undefined {
    const outcome = searchWriters(this.memory, this.#budget);
    if (outcome?.verdict === 'holds' && this.#reading.failedComparisons.length === 0)
      return this.#factory.holds('sequential', outcome.procedure, outcome.order);
    if (outcome?.verdict !== 'violated') return undefined;
    const core = shrinkMemoryViolation(
      this.memory,
      (memory) => searchWriters(memory, this.#budget)?.verdict === 'violated',
      MAX_WRITER_SEARCHES,
    );
    return this.#explainCore('sequential', outcome.procedure, core, () => undefined);
  }

  #compileTasks(): ObjectTask[] {
    const registers = compileRegisters(this.#history, plainStoreDefinition, this.#history.dialect);
    return compileRegisterTasks(this.#history, registers, new Set(registers.object));
  }

  #checkConvergence(quietFrom: number | undefined): ModelVerdict {
    const name = 'quiescent-convergence';
    const outcome = checkQuiescentConvergence(this.#history, this.memory, quietFrom);
    switch (outcome.verdict) {
      case 'holds':
        return this.#factory.holds(
          name,
          `comparing ${outcome.reads} reads of ${outcome.keys} quiescent keys`,
        );
      case 'not judged':
        return this.#factory.notChecked(name, outcome.reason);
      case 'violated': {
        const { key } = this.#history.operation(outcome.operations[0]!);
        const where = key === undefined ? 'the value' : formatKey(key);
        const ids = outcome.operations.map((index) => `#${index}`);
        const last = ids.at(-1)!;
        const reasons: Record<typeof outcome.why, Fact> = {
          disagreement: fact`Both ${ids.join(' and ')} started after the last write of ${where} had completed, but they read different values.`,
          overwritten: fact`${last} started after the last write of ${where} had completed, but it read the value of ${ids[0]!}, which ${ids[1] ?? ''} had overwritten in causal order.`,
          'never written': fact`${last} read a value that was never written.`,
          'initial value': fact`${last} started after the last write of ${where} had completed, but it read the initial value, which ${ids[0]!} had overwritten.`,
        };
        return this.#factory.violated(
          name,
          'comparing the reads of quiescent keys',
          { operations: outcome.operations, minimal: true },
          anomaly(
            'not converged',
            fact`writes to ${where} had stopped, but ${inline(joinFacts(ids.slice(-2)))} do not agree on the final value.`,
          ),
          [{ kind: outcome.why, ...reasons[outcome.why] }],
        );
      }
    }
  }

  /**
   * Explains a counterexample by checking it again in isolation, which gives the shortest proof.
   */
  #explainCore(
    name: Consistency,
    procedure: string,
    core: MemoryCore,
    prove: (memory: Memory) => Proof | undefined,
  ): ModelVerdict {
    const inCore = new Set(core.operations);
    const proof = prove(restrict(this.memory, (step) => inCore.has(this.memory.operation[step]!)));
    if (proof === undefined)
      return this.#factory.violated(
        name,
        procedure,
        core,
        createNoOrderAnomaly(
          fact`these ${core.operations.length} operations explains all their results`,
        ),
        [
          core.minimal
            ? because(
                'all tried',
                fact`Every order was tried. Each of these operations is needed, or wrote a value that another one read.`,
              )
            : because(
                'all tried',
                fact`Every order of the operations was tried. The budget ran out before the counterexample was minimal.`,
              ),
        ],
      );
    const explainer = new MemoryExplainer(
      this.#history,
      proof.execution,
      this.#reading.failedWrites,
    );
    const { violation } = proof;
    const dirty =
      violation.kind === 'thin-air' ? explainer.findFailedWrite(violation.read) : undefined;
    const operations =
      dirty === undefined ? core.operations : [...core.operations, dirty].sort((a, b) => a - b);
    return this.#factory.violated(
      name,
      procedure,
      { ...core, operations },
      explainer.anomaly(violation),
      explainer.reasons(violation),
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
function findWeakerViolation(memory: Memory): Proof | undefined {
  for (const model of SIMPLEST_FIRST) {
    const proof = getProof(checkCore(memory, model));
    if (proof !== undefined) return proof;
  }
  return undefined;
}

const isAmbiguous = (outcome: MemoryOutcome): boolean =>
  outcome.verdict === 'inconclusive' && outcome.ambiguousStep !== undefined;

function checkCore(memory: Memory, model: MemoryModel): MemoryOutcome {
  const budget = { ...DEFAULT_SEQUENTIAL_BUDGET, searchStates: CORE_SEARCH_STATES };
  return checkMemoryModels(memory, [model], CORE_PAIRING_WORK, false, budget).get(model)!;
}

/** Returns the one chain of reasons behind a violation. A search through several cases has none. */
function getProof(outcome: MemoryOutcome | undefined): Proof | undefined {
  if (outcome?.verdict !== 'violated' || outcome.tried > 1) return undefined;
  const { execution, violation } = outcome;
  return violation && { execution, violation };
}

interface Proof {
  readonly execution: Execution;
  readonly violation: Violation;
}

function describeProcedure(model: MemoryModel): string {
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
