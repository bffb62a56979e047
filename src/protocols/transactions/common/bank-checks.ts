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

/** The guarantee that a protocol without isolation gives its clients. */
export const balancesExplained: InvariantDefinition = {
  name: 'balances-explained',
  from: 'healed',
  statement:
    'Every balance that a client reads includes all successful operations and no failed one, apart from those whose effects may still be in progress.',
  source: 'semantic atomicity: Garcia-Molina 1983',
};

/** How the operations of a protocol change and read its accounts. */
export interface Accounts {
  getInitialBalance(account: string): number;
  listChanges(operation: Operation): readonly Change[];
  listBalances(operation: Operation): readonly (readonly [account: string, balance: number])[];
  /**
   * Returns the history position from which a change of an operation with a known outcome is final.
   * Returns null if no read may ever see the change.
   */
  findSettling(operation: Operation, change: Change): number | null;
}

/** Checks {@link balancesExplained} on a history whose initial state is the bank's settings. */
export function checkBankHistory(
  history: History,
  findSettling: Accounts['findSettling'],
): InvariantViolation[] {
  const settings = history.dialect.initial as BankSettings;
  return checkAccounts(history, {
    getInitialBalance: (account) => initialAmount(account, settings.balance, settings.stock),
    listChanges: (operation) => listChanges(operation, settings),
    listBalances,
    findSettling,
  });
}

/** Checks {@link balancesExplained}. */
export function checkAccounts(history: History, accounts: Accounts): InvariantViolation[] {
  const changes: BalanceChange[] = [];
  const reads: BalanceRead[] = [];
  for (const operation of history.operations()) {
    if (operation.status === 'ok')
      for (const [account, balance] of accounts.listBalances(operation))
        reads.push({ operation, account, balance });
    for (const change of accounts.listChanges(operation)) {
      const settledAt =
        operation.complete === Infinity ? Infinity : accounts.findSettling(operation, change);
      if (settledAt !== null) changes.push({ operation, ...change, settledAt });
    }
  }
  const finding = checkBalances(changes, reads, (account) => accounts.getInitialBalance(account));
  if (finding === undefined) return [];
  const { sentence, because, anomaly, reasons } = finding;
  return [{ invariant: balancesExplained.name, sentence, because, anomaly, reasons, nodes: [] }];
}
