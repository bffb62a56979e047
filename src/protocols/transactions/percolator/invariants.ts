import type { InvariantDefinition } from '../../kit/protocol.ts';

const SOURCE = 'Peng & Dabek 2010, Large-scale Incremental Processing (Percolator)';

/**
 * Invariants that `monitor.ts` checks after every event. The last is checked at the end of the
 * recovery period.
 */
export const invariants: readonly InvariantDefinition[] = [
  {
    name: 'one-outcome',
    statement: 'No transaction is committed at one row and rolled back at another.',
    source: `${SOURCE}, §2.2`,
  },
  {
    name: 'timestamps-grow',
    statement: 'Every timestamp is higher than all earlier ones, even across restarts.',
    source: `${SOURCE}, §2.3`,
  },
  {
    name: 'first-committer-wins',
    statement:
      "No other transaction commits to a transaction's rows between its start and its commit.",
    source: `${SOURCE}, §2.2: snapshot isolation`,
  },
  {
    name: 'conservation',
    statement: 'A committed transaction preserves the totals of money and goods in its snapshot.',
    source: 'bank transfer invariant',
  },
  {
    name: 'audits-add-up',
    statement: 'A snapshot read never sees part of a transaction, so its totals balance.',
    source: `${SOURCE}, §2.2: reads`,
  },
  {
    name: 'live-lock-kept',
    statement:
      "A transaction is rolled back by others only after its primary lock's time to live has elapsed in real time.",
    source: `${SOURCE}, §2.2: cleanup`,
  },
  {
    name: 'persist-before-send',
    statement: 'A store reports a lock, commit or rollback only after it is synced to disk.',
    source: 'Gray 1978, §5.8.3.3',
  },
  {
    name: 'resolved-in-the-end',
    from: 'healed',
    statement: 'After the faults are healed, no lock remains, even from a crashed client.',
    source: `${SOURCE}, §2.2: cleanup`,
  },
];
