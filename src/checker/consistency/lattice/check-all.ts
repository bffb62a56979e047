// Overview: Checks one history against the whole hierarchy of consistency models. Each model is
// checked by its own procedure (memory-verdicts.ts, sequential-verdict.ts,
// transaction-verdicts.ts). implications.ts then propagates verdicts along the hierarchy in
// consistency.ts, and throws if two of them contradict each other.

import {
  expectHistory,
  MAPPING_OPTIONS,
  type HistoryMappings,
  type History,
  type HistoryEvent,
} from '../../../history/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { Readings } from '../../readings/readings.ts';
import { CheckError } from '../../check-error.ts';
import { checkModel } from '../../check-model.ts';
import { compileModelTasks } from '../../linearizability/compile/search-tasks.ts';
import {
  measureInconsistencyWindow,
  type InconsistencyWindow,
} from '../convergence/inconsistency-window.ts';
import { toMemory } from '../causal/memory-of-history.ts';
import { mayBeQueue, MODEL_NAMES, findModelEntry } from '../../model-table.ts';
import { findModel, selectVariant } from '../../models/catalogue.ts';
import type { Model } from '../../models/model.ts';
import { prepareModel } from '../../models/prepare-model.ts';
import { Specification } from '../../models/specification.ts';
import { isRegisterModel } from '../../models/register.ts';
import { chooseModel } from '../../recognition/choose-model.ts';
import { readForModel } from '../../recognition/own-model.ts';
import { readValues } from '../../recognition/read-values.ts';
import { listAssumptions } from '../../recognition/ignored-nil-reads.ts';
import { warnOfUnusedInput } from '../../recognition/unused-input.ts';
import { requireTransactionSupport } from '../../recognition/suggest-model.ts';
import type { Budget } from '../../linearizability/search/budget.ts';
import type { Anomaly } from '../../transactions/anomaly.ts';
import { observeSets } from '../../transactions/causal/observe-sets.ts';
import { findUntested, type Untested } from '../../verdict/untested.ts';
import {
  validateOptionNames,
  validateOptions,
  warnOfUnusedOptions,
} from '../../validate-options.ts';
import { getDataType } from '../../workloads/catalogue.ts';
import { canDecide, CAUSAL_RULES, checkObserved } from './causal-verdicts.ts';
import {
  CONSISTENCIES,
  isIsolationLevel,
  parseConsistency,
  type Consistency,
  type ConsistencyName,
} from './consistency.ts';
import { toModelVerdict } from './convert-verdict.ts';
import { applyImplications, isUndecided, listWeakerLevels } from './implications.ts';
import { describeMissingInput, markUncheckedInput } from './missing-input.ts';
import { DEFAULT_MEMORY_BUDGET, type MemoryBudget } from '../../work-budgets.ts';
import { MemoryVerdicts } from './memory-verdicts.ts';
import type { ModelVerdict } from './model-verdict.ts';
import { checkSequential } from './sequential-verdict.ts';
import { settleByTotalOrder } from './total-order.ts';
import { TransactionLevels } from './transaction-levels.ts';
import { VerdictFactory } from './verdict-factory.ts';
import { markChecked } from '../../checked-histories.ts';

/** The options of `checkAll()`. */
export interface CheckAllOptions extends HistoryMappings {
  /** The consistency models to check. Defaults to all of them. */
  readonly only?: readonly ConsistencyName[];
  /**
   * A data type name, or a user-defined sequential specification. By default it is detected from
   * the operation names.
   */
  readonly model?: string | Model;
  /**
   * The state before the first operation. This, `unknownInitial`, `nilRead` and `casFail` mean the
   * same as in `CheckOptions`.
   */
  readonly initial?: unknown;
  readonly unknownInitial?: boolean;
  readonly nilRead?: 'value' | 'unknown';
  readonly casFail?: 'no-effect' | 'compare-failed' | 'compare-if-reported';
  /**
   * Whether values are `[key, value]` pairs of independent objects. By default this is detected
   * from the values.
   */
  readonly independent?: boolean;
  /**
   * The event position from which all replicas have received every write. Used by the
   * `quiescent-convergence` check.
   */
  readonly quietFrom?: number;
  readonly memoryBudget?: Partial<MemoryBudget>;
  /** The budget of the linearizability search. */
  readonly linearizableBudget?: Partial<Budget>;
  /**
   * Checks every model directly, even if another verdict implies the result. Meant for tests.
   * Defaults to false.
   */
  readonly independently?: boolean;
  /**
   * The maximum number of steps in the search for a version order of transactions. Defaults to 400
   * million.
   */
  readonly transactionWork?: number;
  /**
   * Called with each verdict as soon as it is known, so that an interrupted caller keeps partial
   * results.
   */
  readonly onVerdict?: (verdict: ModelVerdict) => void;
}

const UNREQUESTED_SEARCH_STATES = 2_000;

const OPTION_NAMES: readonly (keyof CheckAllOptions)[] = [
  ...(['only', 'model', 'initial', 'nilRead', 'casFail', 'independent', 'quietFrom'] as const),
  ...([
    'memoryBudget',
    'linearizableBudget',
    'independently',
    'transactionWork',
    'onVerdict',
    'unknownInitial',
  ] as const),
  ...MAPPING_OPTIONS,
];

/** The result of `checkAll()`: one verdict for each consistency model. */
export interface LatticeReport {
  readonly operations: number;
  /** The data type that was checked. */
  readonly model: string;
  /** One verdict per requested model, in the order of `CONSISTENCIES`. */
  readonly verdicts: readonly ModelVerdict[];
  /** Every anomaly found in a transactional history. Empty for other histories. */
  readonly anomalies: readonly Anomaly[];
  /** Set if a value was written twice. `anomalies` then lacks those that involve its reads. */
  readonly hasAmbiguousReads?: true;
  /**
   * Measures how stale the reads were. Undefined unless the history consists of register
   * operations.
   */
  readonly window: InconsistencyWindow | undefined;
}

/** Checks a history against every consistency model. See `api/verdicts.ts`. */
export function checkAll(
  input: History | readonly HistoryEvent[],
  options: CheckAllOptions = {},
): LatticeReport {
  const history = markChecked(expectHistory(input, 'checkAll', options));
  validateOptionNames('checkAll', options, OPTION_NAMES);
  const readings = new Readings(readForModel(history, options), options);
  const { onVerdict, ...query } = options;
  const reports = new Map<History, LatticeReport>();
  const settle = (verdict: ModelVerdict): ModelVerdict => {
    const settled = readings.settle(
      verdict,
      (other) =>
        getOrCreate(reports, other, () => checkLattice(other, query)).verdicts.find(
          ({ consistency }) => consistency === verdict.consistency,
        ) ?? verdict,
    );
    if ('verdict' in settled) return settled;
    return {
      ...verdict,
      ...settled,
      verdict: 'inconclusive',
      reason: settled.summary,
      core: [],
      anomaly: undefined,
      reasons: [],
      because: [],
      anomalies: [],
      order: undefined,
    };
  };
  const report = checkLattice(readings.chosen, {
    ...query,
    ...(onVerdict && {
      onVerdict: (verdict: ModelVerdict) => {
        onVerdict(settle(verdict));
      },
    }),
  });
  // Not a spread, which would compute `window`.
  return Object.assign(report, { verdicts: report.verdicts.map(settle) });
}

/** Implements `checkAll()`. `known` is a verdict that the caller has already computed. */
export function checkLattice(
  history: History,
  options: CheckAllOptions,
  known?: ModelVerdict,
): LatticeReport {
  const only = options.only?.map((name) => parseConsistency(name, 'only'));
  if (history.length === 0)
    throw new CheckError(
      { file: history.columns.file },
      'the history has no operations',
      'at least one invocation',
      'Nothing was checked. Record some operations first.',
    );
  const isUserDefined = typeof options.model === 'object' && options.independent === undefined;
  const keepNames = !mayBeQueue(options.model);
  const reading = isUserDefined ? undefined : readValues(history, options.independent, keepNames);
  const read = (reading?.history ?? history).withDialect({
    ...('initial' in options ? { initial: options.initial } : {}),
    ...(options.nilRead === undefined ? {} : { nilRead: options.nilRead }),
    ...(options.casFail === undefined ? {} : { casFail: options.casFail }),
  });
  const requested = CONSISTENCIES.filter((name) => only?.includes(name) ?? true);
  const transactional =
    reading?.transactions === true &&
    (options.model === undefined || isTransactionModel(options.model));
  const evidence = reading === undefined ? [] : listAssumptions(reading, read);
  const model = transactional
    ? 'transactions'
    : resolveModel(read, options.model, reading?.transactions ?? false);
  if (typeof model === 'object') validateOptions(read, model, options);
  const prepared = typeof model === 'object' ? prepareModel(read, model) : undefined;
  const checker = transactional
    ? createTransactionChecker(read, options)
    : createObjectChecker(read, options, model);
  let isStrict: boolean | undefined;
  const passesInRealTime = (): boolean =>
    (isStrict ??=
      checker.check([transactional ? 'strict-serializable' : 'linearizable'])[0]!.verdict ===
      'holds');
  // Computed only after a model has passed, because by then every value has been validated.
  let untested: Untested | undefined;
  let marked: History | undefined;
  const complete = (verdict: ModelVerdict): ModelVerdict => {
    if (verdict.verdict === 'not judged') return verdict;
    const annotated = warnOfUnusedInput(
      evidence.length === 0 ? verdict : { ...verdict, evidence },
      history,
      typeof options.model === 'object',
    );
    if (verdict.verdict !== 'holds') return annotated;
    const { consistency } = verdict;
    marked ??= markUncheckedInput(history, options);
    const missing = describeMissingInput(marked, consistency, passesInRealTime);
    if (missing !== undefined)
      return {
        ...annotated,
        ...checker.factory.inconclusive(consistency, 'examining the recorded part', missing),
      };
    untested ??= findUntested(prepared?.history ?? read, prepared?.model ?? 'transactions');
    return { ...annotated, ...untested };
  };
  const report: ReportVerdict = (verdict) => {
    options.onVerdict?.(complete(verdict));
    return verdict;
  };
  const listWeaker = (level: Consistency): Consistency[] =>
    listWeakerLevels(level, read, transactional ? 'transactions' : 'operations', options.quietFrom);
  const propagate = (found: readonly ModelVerdict[]): Map<Consistency, ModelVerdict> =>
    applyImplications(
      new Map(found.map((verdict) => [verdict.consistency, verdict])),
      checker.factory,
      listWeaker,
    );
  let verdicts = propagate(known === undefined ? checker.check(requested, report) : [known]);
  // A weaker level is often easier to decide, and its violation settles the requested one.
  const weaker = requested.filter((level) => isUndecided(verdicts.get(level)!)).flatMap(listWeaker);
  const extra = CONSISTENCIES.filter((level) => weaker.includes(level) && !verdicts.has(level));
  if (extra.length > 0) {
    const quick = transactional
      ? checker
      : createObjectChecker(read, limitSearches(options), model);
    verdicts = propagate([...verdicts.values(), ...quick.check(extra)]);
  }
  // A stronger level has its own search, and its pass settles the requested one too.
  const strongest: readonly Consistency[] = transactional
    ? ['strict-serializable', 'strong-session-serializable', 'serializable']
    : ['sequential'];
  for (const strong of strongest) {
    const settles = requested.some(
      (level) => isUndecided(verdicts.get(level)!) && listWeaker(strong).includes(level),
    );
    if (settles && !verdicts.has(strong) && options.independently !== true)
      verdicts = propagate([...verdicts.values(), ...checker.check([strong])]);
  }
  let window: InconsistencyWindow | undefined;
  return {
    operations: history.length,
    model: checker.model,
    verdicts: requested.map((name) =>
      warnOfUnusedOptions(complete(verdicts.get(name)!), checker.model, options),
    ),
    anomalies: checker.anomalies,
    ...(checker.hasAmbiguousReads === true && { hasAmbiguousReads: true }),
    // Measured on first use, because it can take longer than the checks.
    get window() {
      return (window ??= measureWindow(read, model));
    },
  };
}

/** An exponential search has just given up, so those for unrequested levels would rarely finish. */
function limitSearches(options: CheckAllOptions): CheckAllOptions {
  const searchStates = Math.min(
    options.memoryBudget?.searchStates ?? Infinity,
    UNREQUESTED_SEARCH_STATES,
  );
  return {
    ...options,
    linearizableBudget: { configurations: searchStates },
    memoryBudget: { ...options.memoryBudget, searchStates },
  };
}

function measureWindow(history: History, model: Model | string): InconsistencyWindow | undefined {
  if (typeof model === 'string' || !isRegisterModel(model)) return undefined;
  const reading = toMemory(history);
  return reading.kind === 'memory'
    ? measureInconsistencyWindow(history, reading.memory)
    : undefined;
}

/** Reports a verdict to `onVerdict` and returns it unchanged. */
type ReportVerdict = (verdict: ModelVerdict) => ModelVerdict;

/** Checks each level of one history by its own procedure. */
interface LevelChecker {
  readonly model: string;
  readonly factory: VerdictFactory;
  readonly anomalies: readonly Anomaly[];
  readonly hasAmbiguousReads?: boolean;
  check(levels: readonly Consistency[], report?: ReportVerdict): ModelVerdict[];
}

const isTransactionModel = (model: string | Model): boolean =>
  typeof model === 'string' && findModelEntry(model)?.kind === 'transactions';

function createTransactionChecker(history: History, options: CheckAllOptions): LevelChecker {
  const { pairingWork } = { ...DEFAULT_MEMORY_BUDGET, ...options.memoryBudget };
  const levels = new TransactionLevels(history, pairingWork, options.transactionWork);
  const { model, factory, hasAmbiguousReads } = levels;
  validateOptions(history, model, options);
  return {
    model,
    factory,
    hasAmbiguousReads,
    get anomalies() {
      return levels.anomalies;
    },
    check: (requested, report) =>
      requested.map((name) => {
        const verdict = levels.check(name);
        if (verdict.verdict !== 'not judged') report?.(verdict);
        return verdict;
      }),
  };
}

function createObjectChecker(
  history: History,
  options: CheckAllOptions,
  model: Model | string,
): LevelChecker {
  const name = typeof model === 'string' ? 'unknown' : model.name;
  const factory = new VerdictFactory(history, name);
  return {
    model: name,
    factory,
    anomalies: [],
    check: (requested, report = (verdict) => verdict) =>
      checkObjectModels(history, requested, options, model, factory, report),
  };
}

function checkObjectModels(
  history: History,
  requested: readonly Consistency[],
  options: CheckAllOptions,
  model: Model | string,
  factory: VerdictFactory,
  report: ReportVerdict,
): ModelVerdict[] {
  const verdicts: ModelVerdict[] = requested
    .filter(isIsolationLevel)
    .map((level) =>
      factory.notChecked(
        level,
        'this isolation level applies to transactions, but the history contains single operations; check linearizable or sequential',
      ),
    );
  const others = requested.filter((consistency) => !isIsolationLevel(consistency));
  if (typeof model === 'string')
    return [...verdicts, ...others.map((consistency) => factory.notChecked(consistency, model))];
  const { name } = model;
  if (others.includes('linearizable'))
    verdicts.push(
      report(
        toModelVerdict(
          checkModel(history, {
            model,
            budget: options.linearizableBudget ?? {},
            ...(options.independent === undefined ? {} : { independent: options.independent }),
          }),
        ),
      ),
    );
  const budget = { ...DEFAULT_MEMORY_BUDGET, ...options.memoryBudget };
  let converted: MemoryVerdicts | string | undefined;
  const getMemory = (): MemoryVerdicts | string =>
    (converted ??= isRegisterModel(model)
      ? MemoryVerdicts.of(history, model, budget, options.independently ?? false)
      : `this level cannot be decided for these operations of the model ${name}`);
  if (options.independently !== true) {
    const query = {
      history,
      model,
      linearizable: verdicts.find(({ consistency }) => consistency === 'linearizable'),
      linearizableBudget: options.linearizableBudget,
      searchStates: budget.searchStates,
      isUnambiguous: () => {
        const memory = getMemory();
        return typeof memory !== 'string' && memory.isUnambiguous;
      },
    };
    verdicts.push(...settleByTotalOrder(query, others, factory).map(report));
  }
  const left = others.filter((level) => !verdicts.some(({ consistency }) => consistency === level));
  if (left.length === 0) return verdicts;
  const memory = getMemory();
  if (typeof memory !== 'string')
    return [...verdicts, ...memory.check(left, options.quietFrom, report)];
  const { history: parsed, searched } = prepareModel(history, model);
  const isSet = name === 'set' && !(model instanceof Specification);
  const decidable = isSet ? 'linearizable, sequential or causal' : 'linearizable or sequential';
  for (const consistency of left) {
    const rule = isSet ? CAUSAL_RULES[consistency] : undefined;
    const observed = rule && observeSets(parsed, searched);
    if (rule !== undefined && canDecide(observed!, rule)) {
      const query = { level: consistency, rule, factory, pairingWork: budget.pairingWork };
      verdicts.push(report(checkObserved(observed!, query)));
      continue;
    }
    verdicts.push(
      consistency === 'sequential'
        ? checkSequential({
            history: parsed,
            model: searched,
            tasks: compileModelTasks(parsed, searched, parsed.dialect),
            budget,
            factory,
          })
        : factory.notChecked(consistency, `${memory}; check ${decidable}`),
    );
  }
  return verdicts;
}

/** Returns the requested or detected model, or a string that explains why there is none. */
function resolveModel(
  history: History,
  requested: string | Model | undefined,
  transactions: boolean,
): Model | string {
  if (typeof requested === 'object') return Specification.of(requested);
  const choice = requested === undefined ? chooseModel(history) : undefined;
  const name = requested === undefined ? choice?.model : findModelEntry(requested)?.name;
  const { functions } = history.columns;
  if (name === undefined && requested === undefined)
    return `cannot detect the model from the operations ${functions.join(', ')}; choose one with --model`;
  const model = name === undefined ? undefined : findModel(getDataType(name) ?? name);
  if (model !== undefined) {
    if (transactions) requireTransactionSupport(history, model);
    return selectVariant(model, functions);
  }
  if (name !== undefined)
    return `${name} is a workload with its own invariants; check it without a consistency model`;
  throw new CheckError(
    {},
    `unknown model ${JSON.stringify(requested)}`,
    `one of ${MODEL_NAMES}`,
    'Choose one of these, or pass your own sequential specification.',
  );
}
