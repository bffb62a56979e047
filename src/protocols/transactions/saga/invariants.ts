import type { InvariantDefinition } from '../../kit/protocol.ts';
import { balancesExplained } from '../common/bank-checks.ts';

/**
 * Invariants that `monitor.ts` checks after every event. The last two are checked at the end of the
 * recovery period.
 */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'began-first',
    statement: 'No action is sent before the whole saga is synced to disk.',
    source: 'Garcia-Molina & Salem 1987, §4',
  },
  {
    name: 'persist-before-send',
    statement:
      'Responses and compensations are sent only after the state that they depend on is synced to disk.',
    source: 'Gray 1978, §5.8.3.3',
  },
  {
    name: 'idempotence',
    statement: 'Each action and each compensation takes effect at most once.',
    source: 'Garcia-Molina & Salem 1987',
  },
  {
    name: 'compensation-order',
    statement:
      'Actions are compensated in reverse order, and a rollback skips no action whose outcome is unknown.',
    source: 'Garcia-Molina & Salem 1987, §2',
  },
  {
    name: 'no-late-action',
    statement: 'No action takes effect after its compensation.',
    source: 'apache/incubator-seata#152',
  },
  {
    name: 'no-dirty-write',
    statement:
      'In AT mode with global locks, no transaction writes a row that another open transaction has written.',
    source: 'Seata AT mode: write isolation',
  },
  {
    name: 'undo-finds-its-image',
    statement: "In AT mode, a row still matches a step's after image when that step is undone.",
    source: 'Seata AT mode: phase two, rollback',
  },
  {
    name: 'conservation',
    statement:
      'Money and goods are conserved, counting the pending steps of open sagas, and no account is overdrawn.',
    source: 'bank transfer invariant',
  },
  {
    name: 'one-outcome',
    statement: 'No saga is both committed and compensated.',
    source: 'Garcia-Molina & Salem 1987, §2',
  },
  {
    name: 'every-saga-ends',
    from: 'healed',
    statement: 'After the faults are healed, every saga is committed or compensated.',
    source: 'Garcia-Molina & Salem 1987, §2',
  },
  balancesExplained,
];
