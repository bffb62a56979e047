import { noNeedlessWait } from '../../kit/needless-waits.ts';
import type { InvariantDefinition } from '../../kit/protocol.ts';
import { balancesExplained } from '../common/bank-checks.ts';

/**
 * Invariants that `monitor.ts` checks after every event. The last three are checked at the end of the
 * recovery period.
 */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'one-outcome',
    concerns: 'data',
    statement: 'No transaction is confirmed at one branch and cancelled at another.',
    source: 'Pardon & Pautasso 2014',
  },
  {
    name: 'idempotence',
    statement: "A branch's Try, Confirm and Cancel each take effect at most once.",
    source: 'Seata TCC fence',
  },
  {
    name: 'no-suspension',
    statement: 'No Try reserves after its branch was cancelled, even by an empty rollback.',
    source: 'Seata TCC fence',
  },
  {
    name: 'no-empty-effect',
    statement: 'Confirm and Cancel change amounts only where a Try has reserved.',
    source: 'Seata TCC fence',
  },
  {
    name: 'conservation',
    concerns: 'data',
    statement:
      'Money and goods are conserved, counting reservations and pending confirms, and no account is overdrawn.',
    source: 'bank transfer invariant',
  },
  {
    name: 'decision-once',
    statement: 'A transaction is decided once, and is confirmed only if every branch has reserved.',
    source: 'apache/incubator-seata#5404',
  },
  {
    name: 'registered-first',
    statement: 'No Try is sent before its branch registration is synced to disk.',
    source: 'dtm, Seata',
  },
  {
    name: 'persist-before-send',
    statement: 'Decisions and responses are sent only after they are synced to disk.',
    source: 'Gray 1978, §5.8.3.3',
  },
  noNeedlessWait,
  {
    name: 'every-transaction-ends',
    from: 'healed',
    statement:
      'After the faults are healed, every transaction is confirmed or cancelled at every branch.',
    source: 'Pardon & Pautasso 2014',
  },
  {
    name: 'no-lost-reservation',
    from: 'healed',
    statement: 'After the faults are healed, no reservation remains.',
    source: 'Pardon & Pautasso 2014',
  },
  balancesExplained,
];
