// Overview: Checks transactional isolation levels with the method of Elle (Kingsbury and Alvaro
// 2020) and the anomalies of Adya (1999). list-append.ts and rw-register.ts infer ww, wr and rw
// dependencies from the values, and isolation.ts and cycles.ts search that graph for forbidden
// cycles. Where the version order is not known, order-search.ts decides it with a CDCL solver, so
// verdicts are exact within the budget. transaction-core.ts shrinks a violation to a few
// transactions.

import type { History } from '../../history/index.ts';
import { toVerdict } from '../consistency/lattice/convert-verdict.ts';
import { TransactionLevels } from '../consistency/lattice/transaction-levels.ts';
import { DEFAULT_MEMORY_BUDGET, scaleBudgets } from '../work-budgets.ts';
import { findUntested } from '../verdict/untested.ts';
import type { Verdict } from '../verdict/verdict.ts';

/**
 * Checks serializability and returns the result as a `Verdict`. Use `checkAll()` for the other
 * isolation levels.
 */
export function checkTransactions(history: History, configurations?: number): Verdict {
  const budgets = configurations === undefined ? undefined : scaleBudgets(configurations);
  const { pairingWork } = { ...DEFAULT_MEMORY_BUDGET, ...budgets?.memoryBudget };
  const checked = new TransactionLevels(history, pairingWork, budgets?.transactionWork).check(
    'serializable',
  );
  return {
    ...toVerdict(checked),
    ...(checked.verdict === 'not judged' && { model: 'transactions' }),
    ...(checked.verdict === 'holds' && findUntested(history, 'transactions')),
  };
}
