import { isClientOrderInRealTime, type History } from '../../../history/index.ts';
import { proveLinearizable } from '../../linearizability/check-linearizable.ts';
import { compileRegisters } from '../../linearizability/compile/compile-registers.ts';
import { compileModelTasks } from '../../linearizability/compile/search-tasks.ts';
import { DEFAULT_BUDGET, type Budget } from '../../linearizability/search/budget.ts';
import type { Model } from '../../models/model.ts';
import { prepareModel } from '../../models/prepare-model.ts';
import { isRegisterModel } from '../../models/register.ts';
import { OrderedUpdateSearch } from '../sequential/ordered-updates.ts';
import { verifyReportedOrder } from '../sequential/reported-order.ts';
import { createModelProblem, createRegisterProblem } from '../sequential/sequential-problems.ts';
import type { SequentialProblem } from '../sequential/specification-search.ts';
import type { Consistency } from './consistency.ts';
import { impliedBy } from './implications.ts';
import type { ModelVerdict } from './model-verdict.ts';
import type { VerdictFactory } from './verdict-factory.ts';

/** Linearizability was not requested, so its search gets a budget that is linear in the history. */
const MIN_CONFIGURATIONS = 100_000;
const CONFIGURATIONS_PER_OPERATION = 200;
/** The weaker levels have polynomial checks, so a search on their behalf gives up early. */
const UNREQUESTED_SEARCH_SHARE = 0.02;

export interface TotalOrderQuery {
  readonly history: History;
  readonly model: Model;
  /** The verdict on linearizability, if that level was requested too. */
  readonly linearizable: ModelVerdict | undefined;
  readonly linearizableBudget: Partial<Budget> | undefined;
  readonly searchStates: number;
  /** Whether the history consists of register operations, and each read has one possible writer. */
  readonly isUnambiguous: () => boolean;
}

/**
 * Looks for a sequential order by the cheap methods, and returns a pass for each requested level
 * that follows from it. Returns no verdicts if they find none, which proves nothing.
 */
export function settleByTotalOrder(
  query: TotalOrderQuery,
  requested: readonly Consistency[],
  factory: VerdictFactory,
): ModelVerdict[] {
  const { history, model } = query;
  const weaker = impliedBy('sequential');
  const levels = requested.filter((level) => level === 'sequential' || weaker.includes(level));
  const fitsModel = history.columns.functions.every((f) => model.functions.includes(f));
  if (levels.length === 0 || !fitsModel) return [];
  if (isClientOrderInRealTime(history.columns) && isKnownLinearizable(query))
    return levels.map((level) => factory.holds(level, 'implication from linearizable'));
  // This level's own check is then as fast as the search, and always decides.
  if (levels.every((level) => level === 'weak-causal') && query.isUnambiguous()) return [];
  const problem = compileProblem(query);
  const { place } = history.columns;
  const reported = place === undefined ? null : verifyReportedOrder(problem, place);
  const share = levels.includes('sequential') ? 1 : UNREQUESTED_SEARCH_SHARE;
  const order = reported ?? new OrderedUpdateSearch(problem).search(share * query.searchStates);
  if (order === null) return [];
  const procedure =
    reported === null
      ? 'a search that keeps updates in real-time order'
      : 'verifying the order that the store reported';
  return levels.map((level) =>
    level === 'sequential'
      ? factory.holds(level, procedure, order)
      : factory.holds(level, `implication from sequential (${procedure})`),
  );
}

function isKnownLinearizable({
  history,
  model,
  linearizable,
  linearizableBudget,
}: TotalOrderQuery): boolean {
  if (linearizable !== undefined) return linearizable.verdict === 'holds';
  const configurations = Math.min(
    DEFAULT_BUDGET.configurations,
    MIN_CONFIGURATIONS + CONFIGURATIONS_PER_OPERATION * history.length,
  );
  return proveLinearizable(history, model, {
    ...DEFAULT_BUDGET,
    configurations,
    ...linearizableBudget,
  });
}

function compileProblem(query: TotalOrderQuery): SequentialProblem {
  const { history, searched } = prepareModel(query.history, query.model);
  if (!isRegisterModel(searched))
    return createModelProblem(history, compileModelTasks(history, searched, history.dialect));
  return createRegisterProblem(history, compileRegisters(history, searched, history.dialect));
}
