// Overview: Checks one history against the whole hierarchy of consistency models. Each model is
// checked by its own procedure (memory-verdicts.ts, sequential-verdict.ts,
// transaction-verdicts.ts). implications.ts then propagates verdicts along the hierarchy in
// consistency.ts, and throws if two of them contradict each other.

import { expectHistory, type History, type HistoryEvent } from '../../../history/index.ts';
import { factText } from '../../verdict/fact.ts';
import { CheckError } from '../../check-error.ts';
import { check } from '../../check.ts';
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
import { readValues } from '../../recognition/read-values.ts';
import { listAssumptions } from '../../recognition/ignored-nil-reads.ts';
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
import type { Verdict } from '../../verdict/verdict.ts';
import { getDataType } from '../../workloads/catalogue.ts';
import { canDecide, CAUSAL_RULES, checkObserved } from './causal-verdicts.ts';
import { CONSISTENCIES, type Consistency } from './consistency.ts';
import { applyImplications, followsFromLinearizable } from './implications.ts';
import { DEFAULT_MEMORY_BUDGET, type MemoryBudget } from '../../work-budgets.ts';
import { toStoredCasFail } from '../../../util/index.ts';
import { MemoryVerdicts } from './memory-verdicts.ts';
import type { ModelVerdict } from './model-verdict.ts';
import { checkSequential } from './sequential-verdict.ts';
import { settleByTotalOrder } from './total-order.ts';
import { isIsolationLevel, TransactionLevels } from './transaction-levels.ts';
import { VerdictFactory } from './verdict-factory.ts';

/** The options of `checkAll()`. */
export interface CheckAllOptions {
  /** The consistency models to check. Defaults to all of them. */
  readonly only?: readonly Consistency[];
  /**
   * A data type name, or a user-defined sequential specification. By default it is detected from
   * the operation names.
   */
  readonly model?: string | Model;
  /**
   * The state before the first operation. This, `nilRead` and `casFail` mean the same as in
   * `CheckOptions`.
   */
  readonly initial?: unknown;
  readonly nilRead?: 'value' | 'unknown';
  readonly casFail?: 'no-effect' | 'compare-failed' | 'compare-if-reported' | 'compare-if-said';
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

const OPTION_NAMES: readonly (keyof CheckAllOptions)[] = [
  ...(['only', 'model', 'initial', 'nilRead', 'casFail', 'independent', 'quietFrom'] as const),
  ...([
    'memoryBudget',
    'linearizableBudget',
    'independently',
    'transactionWork',
    'onVerdict',
  ] as const),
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
  /**
   * Measures how stale the reads were. Undefined unless the history consists of register
   * operations.
   */
  readonly window: InconsistencyWindow | undefined;
}

/**
 * Checks a history against every consistency model. A model that does not apply is reported as `not
 * judged`, with the reason.
 * @throws CheckError or HistoryError if the history is empty or has malformed values.
 * @throws LatticeContradiction if two verdicts contradict each other, which is a bug in the
 *   checker.
 *
 * @example
 * const { history } = await readHistory('history.jsonl');
 * const { verdicts } = checkAll(history, { only: ['linearizable', 'sequential'] });
 */
export function checkAll(
  input: History | readonly HistoryEvent[],
  options: CheckAllOptions = {},
): LatticeReport {
  const history = expectHistory(input, 'checkAll');
  validateOptionNames('checkAll', options, OPTION_NAMES);
  const unknown = options.only?.find((name) => !CONSISTENCIES.includes(name));
  if (unknown !== undefined)
    throw new CheckError(
      {},
      `the option "only" contains the unknown consistency model ${JSON.stringify(unknown)}`,
      `one of ${CONSISTENCIES.join(', ')}`,
      'Correct the name.',
    );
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
    ...(options.casFail === undefined ? {} : { casFail: toStoredCasFail(options.casFail) }),
  });
  const requested = CONSISTENCIES.filter((name) => options.only?.includes(name) ?? true);
  const transactional =
    reading?.transactions === true &&
    (options.model === undefined || isTransactionModel(options.model));
  const evidence = reading === undefined ? [] : listAssumptions(reading, read);
  const model = transactional
    ? 'transactions'
    : resolveModel(read, options.model, reading?.transactions ?? false);
  if (typeof model === 'object') validateOptions(read, model, options);
  const prepared = typeof model === 'object' ? prepareModel(read, model) : undefined;
  // Computed only after a model has passed, because by then every value has been validated.
  let untested: Untested | undefined;
  const complete = (verdict: ModelVerdict): ModelVerdict => {
    if (verdict.verdict === 'not judged') return verdict;
    const annotated = evidence.length === 0 ? verdict : { ...verdict, evidence };
    if (verdict.verdict !== 'holds') return annotated;
    untested ??= findUntested(prepared?.history ?? read, prepared?.model ?? 'transactions');
    return { ...annotated, ...untested };
  };
  const report: ReportVerdict = (verdict) => {
    options.onVerdict?.(complete(verdict));
    return verdict;
  };
  const parts = transactional
    ? checkIsolationLevels(read, requested, options, report)
    : checkObjectModels(read, requested, options, model, report);
  const verdicts = applyImplications(
    new Map(parts.verdicts.map((verdict) => [verdict.consistency, verdict])),
    parts.factory,
    (level) => followsFromLinearizable(read, level, options.quietFrom),
  );
  let window: InconsistencyWindow | undefined;
  return {
    operations: history.length,
    model: parts.model,
    verdicts: requested.map((name) =>
      warnOfUnusedOptions(complete(verdicts.get(name)!), parts.model, options),
    ),
    anomalies: parts.anomalies,
    // Measured on first use, because it can take longer than the checks.
    get window() {
      return (window ??= measureWindow(read, model));
    },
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

type Parts = Omit<LatticeReport, 'operations' | 'window'> & { readonly factory: VerdictFactory };

const isTransactionModel = (model: string | Model): boolean =>
  typeof model === 'string' && findModelEntry(model)?.kind === 'transactions';

function checkIsolationLevels(
  history: History,
  requested: readonly Consistency[],
  options: CheckAllOptions,
  report: ReportVerdict,
): Parts {
  const { pairingWork } = { ...DEFAULT_MEMORY_BUDGET, ...options.memoryBudget };
  const levels = new TransactionLevels(history, pairingWork, options.transactionWork);
  const { model, factory } = levels;
  validateOptions(history, model, options);
  const verdicts = requested.map((name) => {
    const verdict = levels.check(name);
    return verdict.verdict === 'not judged' ? verdict : report(verdict);
  });
  return { model, factory, verdicts, anomalies: levels.anomalies };
}

function checkObjectModels(
  history: History,
  requested: readonly Consistency[],
  options: CheckAllOptions,
  model: Model | string,
  report: ReportVerdict,
): Parts {
  const name = typeof model === 'string' ? 'unknown' : model.name;
  const factory = new VerdictFactory(history, name);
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
    return {
      model: name,
      factory,
      verdicts: [
        ...verdicts,
        ...others.map((consistency) => factory.notChecked(consistency, model)),
      ],
      anomalies: [],
    };
  if (others.includes('linearizable'))
    verdicts.push(
      report(
        toLinearizableVerdict(
          check(history, {
            model,
            budget: options.linearizableBudget ?? {},
            ...(options.independent === undefined ? {} : { independent: options.independent }),
          }),
        ),
      ),
    );
  const budget = { ...DEFAULT_MEMORY_BUDGET, ...options.memoryBudget };
  if (options.independently !== true) {
    const query = {
      history,
      model,
      linearizable: verdicts.find(({ consistency }) => consistency === 'linearizable'),
      linearizableBudget: options.linearizableBudget,
      searchStates: budget.searchStates,
    };
    verdicts.push(...settleByTotalOrder(query, others, factory).map(report));
  }
  const left = others.filter((level) => !verdicts.some(({ consistency }) => consistency === level));
  if (left.length === 0) return { model: name, factory, verdicts, anomalies: [] };
  const memory = isRegisterModel(model)
    ? MemoryVerdicts.of(history, model, budget, options.independently ?? false)
    : `this level cannot be decided for these operations of the model ${name}`;
  if (typeof memory !== 'string')
    return {
      model: name,
      factory,
      verdicts: [...verdicts, ...memory.check(left, options.quietFrom, report)],
      anomalies: [],
    };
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
  return { model: name, factory, verdicts, anomalies: [] };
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

function toLinearizableVerdict(verdict: Verdict): ModelVerdict {
  return {
    verdict: verdict.verdict,
    consistency: 'linearizable',
    model: verdict.model,
    procedure: verdict.procedure,
    operations: verdict.operations,
    core: verdict.core,
    coreIsMinimal: verdict.coreIsMinimal,
    anomaly: verdict.anomaly,
    reasons: verdict.reasons ?? [],
    summary: verdict.summary,
    because: (verdict.reasons ?? []).map((reason) => factText(reason)),
    explanation: verdict.explanation,
    reason: verdict.inconclusive?.advice,
    anomalies: [],
    order: undefined,
  };
}
