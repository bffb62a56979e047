import type { Operation } from '../../../history/index.ts';
import { type Change, initialAmount, kindOf, toRowChanges } from './bank.ts';
import type { Accounts } from './bank-checks.ts';
import { type BankSettings, getAccount, listBalances } from './bank-model.ts';

const AT_B = ' at B';

/**
 * The accounts of two services. A's part of an operation is final when the client gets its response,
 * unless A may reverse it. B's part follows at any later time or never, and only after a success.
 */
export function createTwoLedgerAccounts(
  { balance, stock }: BankSettings,
  mayReverse: boolean,
): Accounts {
  return {
    getInitialBalance: (name) =>
      name.endsWith(AT_B) ? initialAmount(name.slice(0, -AT_B.length), 0, stock) : balance,
    listChanges,
    listBalances,
    findSettling({ status, complete }, { account }) {
      if (account.endsWith(AT_B)) return status === 'ok' ? Infinity : null;
      return status === 'ok' && mayReverse ? Infinity : complete;
    },
  };
}

/** Returns true for the credit of a transfer and for the goods of an order. */
export function isAtB(f: string, { account, delta }: Change): boolean {
  return f === 'transfer' ? delta > 0 : kindOf(account) === 'goods';
}

function listChanges({ f, key, input }: Operation): readonly Change[] {
  const changes = toRowChanges(f, getAccount({ key }), input, true) ?? [];
  return changes.map((change) =>
    isAtB(f, change) ? { ...change, account: change.account + AT_B } : change,
  );
}
