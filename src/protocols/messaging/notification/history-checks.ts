import type { Operation } from '../../../history/index.ts';
import type { ProtocolChecks } from '../../kit/protocol.ts';
import { type Accounts, checkAccounts } from '../../transactions/common/bank-checks.ts';
import {
  type BankSettings,
  getAccount,
  selectBankSettings,
} from '../../transactions/common/bank-model.ts';
import { createTwoLedgerAccounts } from '../../transactions/common/two-ledgers.ts';
import type { NotificationConfig } from './config.ts';

const nameVersion = (operation: Operation): string => `the version of ${getAccount(operation)}`;

/** A key's version at B counts some of the changes that A has made. */
const versions: Accounts = {
  getInitialBalance: () => 0,
  listChanges: (operation) =>
    operation.f === 'change' ? [{ account: nameVersion(operation), delta: 1 }] : [],
  listBalances: (operation) =>
    operation.f === 'read' ? [[nameVersion(operation), operation.output as number]] : [],
  findSettling: ({ status }) => (status === 'ok' ? Infinity : null),
};

/** The members of `checks` that check the balances and versions that clients read. */
export const historyChecks: ProtocolChecks<NotificationConfig> = {
  initial: selectBankSettings,
  checkRun(_monitor, { history }) {
    const ledgers = createTwoLedgerAccounts(history.dialect.initial as BankSettings, false);
    const audited: Accounts = {
      ...ledgers,
      listBalances: (operation) => (operation.f === 'audit' ? ledgers.listBalances(operation) : []),
    };
    return [...checkAccounts(history, audited), ...checkAccounts(history, versions)];
  },
};
