import type { Operation } from '../../../history/index.ts';
import type { ProtocolChecks } from '../../kit/protocol.ts';
import { type Accounts, checkAccounts } from '../../transactions/common/bank-checks.ts';
import { type BankSettings, selectBankSettings } from '../../transactions/common/bank-model.ts';
import { describeTwoLedgers } from '../../transactions/common/two-ledgers.ts';
import type { NotificationConfig } from './config.ts';

const nameVersion = ({ key }: Operation): string =>
  `the version of ${(key as string | undefined) ?? 'x'}`;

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
    const ledgers = describeTwoLedgers(history.dialect.initial as BankSettings, false);
    const audited: Accounts = {
      ...ledgers,
      listBalances: (operation) => (operation.f === 'audit' ? ledgers.listBalances(operation) : []),
    };
    return [...checkAccounts(history, audited), ...checkAccounts(history, versions)];
  },
};
