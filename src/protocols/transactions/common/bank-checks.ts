import { type BalanceChange, type BalanceRead, checkBalances } from '../../../checker/index.ts';
import type { History, Operation } from '../../../history/index.ts';
import type { InvariantDefinition, InvariantViolation } from '../../kit/protocol.ts';
import { type Change, initialAmount } from './bank.ts';
import {
  bankModel,
  type BankSettings,
  listBalances,
  listChanges,
  selectBankSettings,
} from './bank-model.ts';

/** The members of `checks` that compare the client history with the bank model. */
export const bankChecks = { model: bankModel, initial: selectBankSettings } as const;

/** What the clients of a protocol without isolation may rely on. */
export const balancesExplained: InvariantDefinition = {
  name: 'balances-explained',
  from: 'healed',
  statement:
    'Every balance that a client reads includes all successful operations and no failed one, apart from those still in progress.',
  source: 'semantic atomicity: Garcia-Molina 1983',
};

/**
 * Returns the history position from which a change of an operation with a known outcome is final.
 * Returns null if no read may ever see the change.
 */
export type FindSettling = (operation: Operation, change: Change) => number | null;

/** Checks {@link balancesExplained} on a history whose initial state is the bank's settings. */
export function checkBankHistory(
  history: History,
  findSettling: FindSettling,
): InvariantViolation[] {
  const settings = history.dialect.initial as BankSettings;
  const changes: BalanceChange[] = [];
  const reads: BalanceRead[] = [];
  for (let index = 0; index < history.length; index += 1) {
    const operation = history.operation(index);
    if (operation.status === 'ok')
      for (const [account, balance] of listBalances(operation))
        reads.push({ operation, account, balance });
    for (const change of listChanges(operation, settings)) {
      const settledAt =
        operation.complete === Infinity ? Infinity : findSettling(operation, change);
      if (settledAt !== null) changes.push({ operation, ...change, settledAt });
    }
  }
  const finding = checkBalances(changes, reads, (account) =>
    initialAmount(account, settings.balance, settings.stock),
  );
  if (finding === undefined) return [];
  const { sentence, because, anomaly, reasons } = finding;
  return [{ invariant: balancesExplained.name, sentence, because, anomaly, reasons, nodes: [] }];
}
