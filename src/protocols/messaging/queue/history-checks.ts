import type { ProtocolChecks } from '../../kit/protocol.ts';
import { balancesExplained, checkAccounts } from '../../transactions/common/bank-checks.ts';
import { createTwoLedgerAccounts } from '../../transactions/common/two-ledgers.ts';
import type { MessagingConfig } from './config.ts';

type Settings = Pick<MessagingConfig, 'balance' | 'stock' | 'onDead' | 'producers'>;

const SEVERAL_PRODUCERS = {
  property: balancesExplained.name,
  reason: 'the history does not say which of the producers a client uses',
};

/** The members of `checks` that check the balances that clients read. */
export const historyChecks: ProtocolChecks<MessagingConfig> = {
  initial: ({ balance, stock, onDead, producers }): Settings => ({
    balance,
    stock,
    onDead,
    producers,
  }),
  checkRun(_monitor, { history }) {
    const settings = history.dialect.initial as Settings;
    if (settings.producers > 1) return [];
    return checkAccounts(history, createTwoLedgerAccounts(settings, settings.onDead === 'reverse'));
  },
  listSkipped: ({ producers }) => (producers > 1 ? [SEVERAL_PRODUCERS] : []),
};
