import {
  check,
  checkAll,
  DEFAULT_MEMORY_BUDGET,
  impliedBy,
  isConsistency,
  renderViolation,
  type Consistency,
  type MemoryBudget,
  type Model,
  type ModelVerdict,
} from '../../checker/index.ts';
import type { History } from '../../history/index.ts';
import {
  toCheckResult,
  reportUntested,
  skipUnasked,
  BUDGET_ADVICE,
  type CheckResult,
} from './check-result.ts';
import type { PassedHistories } from './passed-histories.ts';
import { LINEARIZABLE } from '../model/property-names.ts';
import { CONVERGENCE, isEventualModel } from '../model/consistency-levels.ts';

export const NO_FINAL_READS = 'it needs reads after the faults end, and the run has none';

/**
 * The levels that linearizability implies. Convergence is excluded because it needs its own reads.
 */
const IMPLIED_LEVELS: ReadonlySet<Consistency> = new Set(
  impliedBy(LINEARIZABLE).filter((level) => level !== CONVERGENCE),
);

/** The budget of the first attempt. It is small because a campaign checks many failing runs. */
const QUICK_BUDGET = { saturationWork: 5_000_000, searchStates: 5_000, pairingWork: 50_000 };
/** The default budget of `splitbrain check` suffices for this many operations. */
const OPERATIONS_PER_BUDGET = 1_000;
const MAX_BUDGETS = 20;

export interface LevelsQuery {
  readonly model: string | Model;
  readonly levels: readonly Consistency[];
  /** The properties that the scenario names. A level among them that cannot be checked is undecided. */
  readonly declared?: readonly string[];
  /**
   * The number of history events before the reads that must agree, or null if there are no such
   * reads.
   */
  readonly quietAfter: number | null;
  readonly passed?: PassedHistories | undefined;
  /** Whether the outcome of the run depends on these levels, so that they are worth a long search. */
  readonly isDecisive?: boolean;
}

/**
 * Checks a history as `splitbrain check --consistency` does, but skips the levels that a
 * linearizable history implies.
 */
export function checkLevels(
  history: History,
  { model, levels, declared = [], quietAfter, passed, isDecisive = false }: LevelsQuery,
): Map<Consistency, CheckResult> {
  const found = new Map<Consistency, CheckResult>();
  if (levels.includes(LINEARIZABLE)) {
    const checked = passed?.check(history, model) ?? check(history, { model });
    const verdict = toCheckResult(checked);
    const name = isConsistency(checked.consistency) ? checked.consistency : checked.model;
    found.set(LINEARIZABLE, name === LINEARIZABLE ? verdict : { ...verdict, checked: name });
    // Transactions and workloads have other default checks, which imply none of these levels.
    if (verdict.verdict === 'holds' && checked.consistency === LINEARIZABLE) {
      const procedure = `implied by ${LINEARIZABLE}`;
      const implied = verdict.notJudged === undefined ? { ...verdict, procedure } : verdict;
      for (const level of levels) if (IMPLIED_LEVELS.has(level)) found.set(level, implied);
    }
  }
  if (levels.includes(CONVERGENCE) && isEventualModel(model))
    found.set(CONVERGENCE, toCheckResult(check(history, { model })));
  else if (levels.includes(CONVERGENCE) && quietAfter === null)
    found.set(CONVERGENCE, skipUnasked(NO_FINAL_READS));
  const remaining = levels.filter((level) => !found.has(level));
  if (remaining.length === 0) return found;
  const checkWithin = (memoryBudget: MemoryBudget): readonly ModelVerdict[] =>
    checkAll(history, {
      model,
      only: remaining,
      memoryBudget,
      ...(quietAfter === null ? {} : { quietFrom: quietAfter - 1 }),
    }).verdicts;
  const quick = checkWithin(QUICK_BUDGET);
  const has = (wanted: string): boolean =>
    [...found.values(), ...quick].some(({ verdict }) => verdict === wanted);
  const isOpen = isDecisive && has('inconclusive') && !has('violated');
  for (const verdict of isOpen ? checkWithin(computeLongBudget(history)) : quick) {
    const level = verdict.consistency;
    found.set(level, toLevelResult(verdict, level !== CONVERGENCE && declared.includes(level)));
  }
  return found;
}

/** Each attempt to explain a history reads all of it, so a longer one needs more work. */
function computeLongBudget({ length }: History): MemoryBudget {
  const budgets = Math.min(MAX_BUDGETS, Math.ceil(length / OPERATIONS_PER_BUDGET));
  return { ...DEFAULT_MEMORY_BUDGET, pairingWork: budgets * DEFAULT_MEMORY_BUDGET.pairingWork };
}

function toLevelResult(modelVerdict: ModelVerdict, isRequired: boolean): CheckResult {
  const { verdict, anomaly, reasons, core, procedure, summary, reason = '' } = modelVerdict;
  if (verdict === 'not judged')
    return isRequired
      ? { verdict: 'inconclusive', sentence: summary, procedure }
      : skipUnasked(reason);
  if (anomaly !== undefined)
    return { verdict, ...renderViolation(anomaly, reasons), operations: core, procedure };
  if (verdict === 'holds')
    return reportUntested(modelVerdict) ?? { verdict, procedure, notes: modelVerdict.notes ?? [] };
  // The checker's own sentence advises options that a run does not have.
  const sentence = `the checker could not decide ${modelVerdict.consistency} within the limits of a run.`;
  return { verdict, sentence, because: [summary, BUDGET_ADVICE], procedure };
}
