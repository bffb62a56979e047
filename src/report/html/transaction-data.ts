import {
  addTitle,
  analyseTransactions,
  checkAll,
  describeCycleAnomaly,
  factText,
  ISOLATION_LEVELS,
  IsolationChecker,
  type CheckAllOptions,
} from '../../checker/index.ts';
import type { History } from '../../history/index.ts';
import { getHistoryLabel, type HistoryVerdict } from '../text/history-verdict.ts';
import type { CycleData, TransactionsData } from './report-data.ts';

/**
 * Returns the isolation verdicts and dependency cycles, or null if the history has no transactions.
 * @param known The verdicts that the command has reported, which are not checked again.
 */
export function collectTransactions(
  history: History,
  options: CheckAllOptions = {},
  known: readonly HistoryVerdict[] = [],
): TransactionsData | null {
  const { functions } = history.columns;
  if (history.length === 0 || !functions.every((f) => f === 'txn' || f === '')) return null;
  const analysis = analyseTransactions(history);
  if (analysis.kind === 'not judged') return null;
  const { dependencies, formatter } = analysis;
  const lists = analysis.kind === 'list-append';
  const cycles = new IsolationChecker(dependencies).cycles.map((cycle): CycleData => {
    const { name, sentence, because } = describeCycleAnomaly(cycle, formatter, lists);
    const ids = [...new Set(cycle.edges.flatMap(({ from, to }) => [from, to]))];
    return {
      name,
      sentence,
      because,
      transactions: ids.map((id) => ({
        operation: formatter.operation(id),
        text: formatter.formatTransaction(id),
      })),
      edges: cycle.edges.map((edge) => ({
        from: ids.indexOf(edge.from),
        to: ids.indexOf(edge.to),
        type: edge.type,
        because: factText(formatter.explainEdge(edge, lists)),
      })),
    };
  });
  const only = ISOLATION_LEVELS.filter((level) => known.every((one) => one.consistency !== level));
  const verdicts = [...known, ...checkAll(history, { ...options, only }).verdicts];
  return {
    levels: ISOLATION_LEVELS.map((name) => {
      const result = verdicts.find(({ consistency }) => consistency === name)!;
      return { name, verdict: getHistoryLabel(result), summary: result.vacuous ?? result.summary };
    }),
    cycles,
    others: dependencies.anomalies.map((direct) => {
      const { sentence, because } = addTitle(direct);
      return { sentence, because };
    }),
  };
}
