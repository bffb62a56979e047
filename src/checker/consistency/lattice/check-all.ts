import type { History } from '../../../history/history.ts';
import { factText } from '../../verdict/fact.ts';
import { CheckError } from '../../check-error.ts';
import { check } from '../../check.ts';
import { modelTasks } from '../../linearizability/compile/search-tasks.ts';
import {
  inconsistencyWindow,
  type InconsistencyWindow,
} from '../convergence/inconsistency-window.ts';
import { mayBeQueue, MODEL_NAMES, modelEntry } from '../../model-table.ts';
import { modelNamed, variantFor } from '../../models/catalogue.ts';
import type { Model } from '../../models/model.ts';
import { prepareModel } from '../../models/prepare-model.ts';
import { Specification } from '../../models/specification.ts';
import { isRegisterModel } from '../../models/register.ts';
import { chooseModel } from '../../recognition/choose-model.ts';
import { readValues } from '../../recognition/read-values.ts';
import { takenForGranted } from '../../recognition/silent-reads.ts';
import { refuseTransactions } from '../../recognition/right-model.ts';
import type { Budget } from '../../linearizability/search/budget.ts';
import { analyseTransactions } from '../../transactions/analysis.ts';
import type { Anomaly } from '../../transactions/anomaly.ts';
import { ISOLATION_LEVELS, type IsolationLevel } from '../../transactions/isolation.ts';
import { findUntested, type Untested } from '../../verdict/untested.ts';
import {
  validateOptionNames,
  validateOptions,
  warnOfUnusedOptions,
} from '../../validate-options.ts';
import type { Verdict } from '../../verdict/verdict.ts';
import { dataTypeOf } from '../../workloads/catalogue.ts';
import { CONSISTENCIES, type Consistency } from './consistency.ts';
import { applyImplications } from './implications.ts';
import { DEFAULT_MEMORY_BUDGET, type MemoryBudget } from '../../work-budgets.ts';
import { toStoredCasFail } from '../../../util/aliases.ts';
import { MemoryVerdicts } from './memory-verdicts.ts';
import type { ModelVerdict } from './model-verdict.ts';
import { judgeSequential } from './sequential-verdict.ts';
import { TransactionVerdicts, transactionWords } from './transaction-verdicts.ts';
import { VerdictWords } from './verdict-words.ts';

/** The options of `checkAll()`. */
export interface CheckAllOptions {
  /** Which consistencies; default: all. */
  readonly only?: readonly Consistency[];
  /** A data type by name, or a specification of one's own; default: what the names of the operations suggest. */
  readonly model?: string | Model;
  /** The state before the first operation, whether an ok read of null saw null, what a failed cas means: see CheckOptions. */
  readonly initial?: unknown;
  readonly nilRead?: 'value' | 'unknown';
  readonly casFail?: 'no-effect' | 'compare-failed' | 'compare-if-reported' | 'compare-if-said';
  /** Whether values are `[key, value]` pairs of independent objects; default: what the values themselves tell. */
  readonly independent?: boolean;
  /** Position in the order of events from which on all replicas have heard everything; see `quiescentConvergence`. */
  readonly quietFrom?: number;
  readonly memoryBudget?: Partial<MemoryBudget>;
  /** For linearizability. */
  readonly linearizableBudget?: Partial<Budget>;
  /** Judge every model by itself, even where its verdict follows from another one's. For tests; default false. */
  readonly independently?: boolean;
  /** For transactions: steps that the search for an order of versions may take; default 400 million. */
  readonly transactionWork?: number;
  /** Hears each verdict as soon as it is known, for callers that may be interrupted. */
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
  /** The data type that was judged. */
  readonly model: string;
  /** In the order of CONSISTENCIES. */
  readonly verdicts: readonly ModelVerdict[];
  /** Of transactional histories: everything found, by name. */
  readonly anomalies: readonly Anomaly[];
  /** How stale reads were; absent when the history is no memory or values repeat. */
  readonly window: InconsistencyWindow | undefined;
}

/**
 * Checks a history against every consistency model. A model that does not apply is reported as `not
 * judged`, with the reason.
 * @throws CheckError or HistoryError if the history is empty or has malformed values.
 * @throws LatticeContradiction if two verdicts contradict each other, which is a bug in the
 *   checker.
 */
export function checkAll(history: History, options: CheckAllOptions = {}): LatticeReport {
  validateOptionNames('checkAll', options, OPTION_NAMES);
  const unknown = options.only?.find((name) => !CONSISTENCIES.includes(name));
  if (unknown !== undefined)
    throw new CheckError(
      {},
      `the option only names the unknown consistency ${JSON.stringify(unknown)}`,
      `one of ${CONSISTENCIES.join(', ')}`,
      'Correct it.',
    );
  if (history.length === 0)
    throw new CheckError(
      { file: history.columns.file },
      'a history without operations',
      'at least one invocation',
      'Nothing was judged: record some operations first.',
    );
  const own = typeof options.model === 'object' && options.independent === undefined;
  const ownNames = !mayBeQueue(options.model);
  const reading = own ? undefined : readValues(history, options.independent, ownNames);
  const read = (reading?.history ?? history).withDialect({
    ...('initial' in options ? { initial: options.initial } : {}),
    ...(options.nilRead === undefined ? {} : { nilRead: options.nilRead }),
    ...(options.casFail === undefined ? {} : { casFail: toStoredCasFail(options.casFail) }),
  });
  const asked = CONSISTENCIES.filter((name) => options.only?.includes(name) ?? true);
  const transactional =
    reading?.transactions === true &&
    (options.model === undefined || isTransactionModel(options.model));
  const evidence = reading === undefined ? [] : takenForGranted(reading, read);
  const model = transactional
    ? 'transactions'
    : modelFor(read, options.model, reading?.transactions ?? false);
  if (typeof model === 'object') validateOptions(read, model, options);
  const prepared = typeof model === 'object' ? prepareModel(read, model) : undefined;
  // Asked when something holds: by then every value is known to have the right shape.
  let untested: Untested | undefined;
  const complete = (verdict: ModelVerdict): ModelVerdict => {
    if (verdict.verdict === 'not judged') return verdict;
    const told = evidence.length === 0 ? verdict : { ...verdict, evidence };
    if (verdict.verdict !== 'holds') return told;
    untested ??= findUntested(prepared?.history ?? read, prepared?.model ?? 'transactions');
    return { ...told, ...untested };
  };
  const known: Known = (verdict) => {
    options.onVerdict?.(complete(verdict));
    return verdict;
  };
  const parts = transactional
    ? transactionParts(read, asked, options, known)
    : objectParts(read, asked, options, model, known);
  const verdicts = applyImplications(
    new Map(parts.verdicts.map((verdict) => [verdict.consistency, verdict])),
    parts.words,
  );
  return {
    operations: history.length,
    model: parts.model,
    verdicts: asked.map((name) =>
      warnOfUnusedOptions(complete(verdicts.get(name)!), parts.model, options),
    ),
    anomalies: parts.anomalies,
    window: parts.window,
  };
}

/** Passes a verdict on, and gives it back. */
type Known = (verdict: ModelVerdict) => ModelVerdict;

type Parts = Omit<LatticeReport, 'operations'> & { readonly words: VerdictWords };

const isIsolationLevel = (name: Consistency): name is IsolationLevel =>
  (ISOLATION_LEVELS as readonly string[]).includes(name);

const isTransactionModel = (model: string | Model): boolean =>
  typeof model === 'string' && modelEntry(model)?.kind === 'transactions';

function transactionParts(
  history: History,
  asked: readonly Consistency[],
  options: CheckAllOptions,
  known: Known,
): Parts {
  const analysis = analyseTransactions(history);
  const model = analysis.kind === 'not judged' ? 'transactions' : analysis.kind;
  validateOptions(history, model, options);
  const words =
    analysis.kind === 'not judged'
      ? new VerdictWords(history, model)
      : transactionWords(history, analysis);
  const judge =
    analysis.kind === 'not judged'
      ? undefined
      : new TransactionVerdicts(history, analysis, options.transactionWork);
  const verdicts = asked.map((name) => {
    if (!isIsolationLevel(name))
      return words.notJudged(name, 'it is about single operations, and these are transactions');
    if (analysis.kind === 'not judged') return words.notJudged(name, analysis.reason);
    return known(judge!.judge(name));
  });
  return { model, words, verdicts, anomalies: judge?.anomalies ?? [], window: undefined };
}

function objectParts(
  history: History,
  asked: readonly Consistency[],
  options: CheckAllOptions,
  model: Model | string,
  known: Known,
): Parts {
  const name = typeof model === 'string' ? 'unknown' : model.name;
  const words = new VerdictWords(history, name);
  const verdicts: ModelVerdict[] = asked
    .filter(isIsolationLevel)
    .map((level) =>
      words.notJudged(level, 'it is about transactions, and these are single operations'),
    );
  const others = asked.filter((consistency) => !isIsolationLevel(consistency));
  if (typeof model === 'string')
    return {
      model: name,
      words,
      verdicts: [...verdicts, ...others.map((consistency) => words.notJudged(consistency, model))],
      anomalies: [],
      window: undefined,
    };
  if (others.includes('linearizable'))
    verdicts.push(
      known(
        linearizable(
          check(history, {
            model,
            budget: options.linearizableBudget ?? {},
            ...(options.independent === undefined ? {} : { independent: options.independent }),
          }),
        ),
      ),
    );
  // A linearization is a sequential order: no need to look for another one.
  const linearized =
    verdicts.at(-1)?.consistency === 'linearizable' && verdicts.at(-1)?.verdict === 'holds';
  const skipped = linearized && options.independently !== true;
  const left = skipped ? others.filter((consistency) => consistency !== 'sequential') : others;
  if (skipped && others.includes('sequential'))
    verdicts.push(known(words.holds('sequential', 'implied by linearizable')));
  const budget = { ...DEFAULT_MEMORY_BUDGET, ...options.memoryBudget };
  const memory = isRegisterModel(model)
    ? MemoryVerdicts.of(history, model, budget, options.independently ?? false)
    : `it is defined here for registers and key-value stores, not for ${name}`;
  if (typeof memory !== 'string')
    return {
      model: name,
      words,
      verdicts: [...verdicts, ...memory.judge(left, options.quietFrom, known)],
      anomalies: [],
      window: inconsistencyWindow(history, memory.memory),
    };
  const { history: parsed, searched } = prepareModel(history, model);
  for (const consistency of left) {
    if (consistency === 'linearizable') continue;
    verdicts.push(
      consistency === 'sequential'
        ? judgeSequential({
            history: parsed,
            model: searched,
            tasks: modelTasks(parsed, searched, parsed.dialect),
            budget,
            words,
            independently: options.independently ?? false,
          })
        : words.notJudged(consistency, memory),
    );
  }
  return { model: name, words, verdicts, anomalies: [], window: undefined };
}

/** The model asked for, the one whose operations these are, or why there is none. */
function modelFor(
  history: History,
  asked: string | Model | undefined,
  transactions: boolean,
): Model | string {
  if (typeof asked === 'object') return Specification.of(asked);
  const choice = asked === undefined ? chooseModel(history) : undefined;
  const name = asked === undefined ? choice?.model : modelEntry(asked)?.name;
  const { functions } = history.columns;
  if (name === undefined && asked === undefined)
    return `the operations ${functions.join(', ')} do not tell the model; name it`;
  const model = name === undefined ? undefined : modelNamed(dataTypeOf(name) ?? name);
  if (model !== undefined) {
    if (transactions) refuseTransactions(history, model);
    return variantFor(model, functions);
  }
  if (name !== undefined)
    return `${name} is judged by rules of its own, not under a consistency; ask for it alone`;
  throw new CheckError(
    {},
    `there is no model ${JSON.stringify(asked)}`,
    `one of ${MODEL_NAMES}`,
    'Choose one of these, or pass a sequential specification of your own.',
  );
}

function linearizable(verdict: Verdict): ModelVerdict {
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
