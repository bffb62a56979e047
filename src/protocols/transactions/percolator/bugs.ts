import type { Task } from '../../../sim/index.ts';
import type { PlantedBug } from '../../kit/protocol.ts';
import type { Lock } from './messages.ts';
import type { Parts } from './node.ts';
import { Oracle } from './oracle.ts';
import { type Clocks, Store } from './store.ts';
import { type End, Transaction } from './transaction.ts';

class RollbackRecordUnprotected extends Store {
  protected override isRolledBack(): boolean {
    // Bug: the rollback record was collapsed into a later one, so a delayed prewrite does not find
    // it.
    return false;
  }
}

class LocksAgainAfterCommit extends Store {
  protected override isCommitted(): boolean {
    return false;
  }
  protected override conflicts(commitTs: number, startTs: number): boolean {
    // The transaction's own version is not treated as a conflict.
    return super.conflicts(commitTs, startTs) && !this.#isOwn(commitTs, startTs);
  }
  #isOwn(commitTs: number, startTs: number): boolean {
    return [...this.rows.byName.values()].some(({ versions }) =>
      versions.some((version) => version.commitTs === commitTs && version.startTs === startTs),
    );
  }
  protected override commitTsOf(row: string, startTs: number): number {
    // Bug: a lock is taken as proof that the transaction has not committed.
    return this.rows.row(row).lock?.startTs === startTs ? 0 : super.commitTsOf(row, startTs);
  }
}

class TtlByCallerClock extends Store {
  protected override expired({ wallUs }: Lock, { callerWallUs }: Clocks): boolean {
    return callerWallUs - wallUs >= this.config.ttlUs;
  }
}

class ReadsThroughLocks extends Store {
  protected override blocks(): boolean {
    return false;
  }
}

class ReadsUnsyncedOutcome extends Store {
  protected override mustSyncBeforeRead(): boolean {
    return false;
  }
}

class NoConflicts extends Store {
  protected override conflicts(): boolean {
    return false;
  }
}

class OracleForgets extends Oracle {
  protected override afterRestart(reservedTs: number): number {
    // Bug: the oracle assumes that none of its last reserved timestamps were issued.
    return Math.max(0, reservedTs - 100);
  }
}

class SecondariesFirst extends Transaction {
  protected override *commit(locks: readonly Lock[], commitTs: number): Task<End> {
    for (const lock of locks.slice(1)) yield* this.commitRow(lock, commitTs);
    return yield* super.commit(locks, commitTs);
  }
}

class RollsBackWithoutThePrimary extends Transaction {
  protected override *resolveLock(lock: Lock): Task<boolean> {
    // Bug: an expired secondary lock is resolved as if it were the primary.
    return yield* super.resolveLock({ ...lock, primary: lock.row });
  }
}

const FIRST_COMMIT = { message: 'Commit', from: 'c1', on: 'sent' };

/** Each bug overrides one rule of the correct implementation. */
export const bugs: readonly PlantedBug<Parts>[] = [
  {
    id: 'rollback-record-unprotected',
    mutation: 'A rollback leaves no record, so a delayed prewrite locks the row again.',
    source: 'tikv/tikv#7364, #16620',
    caughtBy: ['one-outcome', 'resolved-in-the-end', 'conservation'],
    needs: ['a delayed prewrite for a transaction that another client has rolled back'],
    rarity: 'hard',
    classes: { store: RollbackRecordUnprotected },
    setup: { config: { ttl: '60ms', attemptTimeout: '40ms' } },
  },
  {
    id: 'locks-again-after-commit',
    mutation: 'A delayed duplicate prewrite locks a row after its transaction has committed.',
    source: 'pingcap/tidb#43540',
    caughtBy: ['one-outcome', 'conservation', 'first-committer-wins'],
    needs: ['a delayed duplicate'],
    rarity: 'hard',
    classes: { store: LocksAgainAfterCommit },
    setup: {
      config: { ttl: '60ms', attemptTimeout: '40ms' },
      faults: [
        {
          id: 'late',
          at: '1ms',
          for: '3s',
          kind: 'messages',
          from: 'clients',
          to: 'servers',
          types: ['Prewrite'],
          duplicate: '50%',
          delay: ['0ms', '150ms'],
        },
      ],
    },
  },
  {
    id: 'time-to-live-by-the-asker',
    mutation:
      'Lock expiry compares the wall clocks of two different clients: the lock owner and the caller.',
    source: 'Peng & Dabek 2010, §2.2',
    caughtBy: ['live-lock-kept'],
    needs: ['clock skew between clients, and two transactions on one row'],
    rarity: 'medium',
    classes: { store: TtlByCallerClock },
    setup: { faults: [{ id: 'ahead', at: '1ms', kind: 'clock-step', target: 'c1', by: '5s' }] },
  },
  {
    id: 'reads-through-locks',
    mutation:
      'A read ignores the lock of a transaction that may have committed before its snapshot.',
    source: 'Peng & Dabek 2010, §2.2: Get waits for locks in [0, start]',
    caughtBy: ['audits-add-up', 'first-committer-wins', 'conservation'],
    needs: ['an audit while a transfer commits'],
    rarity: 'easy',
    classes: { store: ReadsThroughLocks },
  },
  {
    id: 'no-conflicts',
    mutation: 'Prewrite does not check for versions that are newer than the snapshot.',
    source: 'Peng & Dabek 2010, §2.2: abort on writes after our start timestamp',
    caughtBy: ['first-committer-wins', 'conservation', 'audits-add-up'],
    needs: ['two transactions on one row'],
    rarity: 'easy',
    classes: { store: NoConflicts },
  },
  {
    id: 'oracle-forgets',
    mutation: 'After a restart, the timestamp oracle resumes below its reserved range.',
    source: 'Peng & Dabek 2010, §2.3',
    caughtBy: ['timestamps-grow'],
    needs: ['a crash of the oracle'],
    rarity: 'easy',
    classes: { oracle: OracleForgets },
  },
  {
    id: 'secondaries-first',
    mutation: 'Secondary rows are committed before the primary.',
    source: 'Peng & Dabek 2010, §2.2: commit the primary first',
    caughtBy: ['one-outcome', 'conservation'],
    needs: ['a transaction that another client rolls back during its commit'],
    rarity: 'medium',
    classes: { transaction: SecondariesFirst },
    setup: { config: { ttl: '60ms', attemptTimeout: '40ms' } },
  },
  {
    id: 'rolls-back-without-the-primary',
    mutation: 'A client resolves an expired lock without consulting the primary lock.',
    source: 'Peng & Dabek 2010, §2.2: cleanup is performed on the primary',
    caughtBy: ['one-outcome'],
    needs: ['a client that crashes or stalls between rows'],
    rarity: 'medium',
    classes: { transaction: RollsBackWithoutThePrimary },
    setup: { config: { ttl: '60ms', attemptTimeout: '40ms' } },
  },
  {
    id: 'reads-unsynced-commit',
    mutation: 'A read sees the commit of a primary row before it is synced to disk.',
    source: 'a bug that this implementation had',
    caughtBy: ['linearizable', 'conservation', 'audits-add-up'],
    needs: [
      'a read during the sync of a commit',
      'a power loss',
      'a crash of the committing client',
    ],
    rarity: 'medium',
    classes: { store: ReadsUnsyncedOutcome },
    setup: {
      faults: [
        { id: 'stall', when: FIRST_COMMIT, kind: 'stalled-disk', target: 'servers', for: '200ms' },
        { id: 'dies', when: FIRST_COMMIT, kind: 'kill', target: 'c1', for: '500ms' },
        {
          id: 'off',
          when: FIRST_COMMIT,
          after: '150ms',
          kind: 'power-loss',
          target: 'servers',
          for: '100ms',
        },
      ],
    },
  },
];
