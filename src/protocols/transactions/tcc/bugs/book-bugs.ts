import type { Change } from '../../common/bank.ts';
import type { ServerClasses } from '../node.ts';
import { ReservationBook, type Step } from '../reservation-book.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';
import { withBook } from './with-book.ts';

class EmptyRollbackRefused extends ReservationBook {
  protected override emptyRollback(): Step {
    return { ok: false, write: null };
  }
}

class EmptyRollbackExecuted extends ReservationBook {
  protected override emptyRollback(gid: string): Step {
    this.fence.set(gid, 'cancelled');
    // The business handler runs on the arguments of the call, here: one coin of x.
    this.release(gid, [{ account: 'x', delta: -1 }]);
    return { ok: true, write: 'cancelled' };
  }
}

class LateTryReserves extends ReservationBook {
  protected override refusesLateTry(): boolean {
    return false;
  }
}

class NoFence extends ReservationBook {
  protected override fencesRepeats(): boolean {
    return false;
  }
}

class TryOnlyChecks extends ReservationBook {
  protected override reserve(gid: string, changes: readonly Change[]): void {
    super.reserve(gid, changes);
    for (const { account, delta } of changes) if (delta < 0) this.add(account, -delta);
  }
  protected override spend(gid: string, changes: readonly Change[]): void {
    for (const { account, delta } of changes) if (delta < 0) this.add(account, delta);
    super.spend(gid, changes);
  }
  protected override releasable(): readonly Change[] {
    return [];
  }
}

class CancelRecomputes extends ReservationBook {
  protected override releasable(gid: string): readonly Change[] {
    // "A tenth of the balance", say: of what it is now, not of what it was at the Try.
    return super.releasable(gid).map(({ account, delta }) => ({
      account,
      delta: delta + (this.amount(account) % 2),
    }));
  }
}

class HoldsOutsideTransaction extends ReservationBook {
  override tryIt(gid: string, changes: readonly Change[]): Step {
    const debits = changes.filter(({ delta }) => delta < 0);
    const uncovered = debits.findIndex(({ account, delta }) => this.amount(account) + delta < 0);
    // The holds are no part of the local transaction: what refuses the second takes the fence row back, not the first.
    if (uncovered > 0 && !this.fence.has(gid) && !this.frozen.has(gid))
      this.reserve(gid, debits.slice(0, uncovered));
    return super.tryIt(gid, changes);
  }
}

class FenceDeletedOnDuplicate extends ReservationBook {
  override tryIt(gid: string, changes: readonly Change[]): Step {
    const repeated = this.fence.has(gid);
    const step = super.tryIt(gid, changes);
    if (repeated) this.fence.delete(gid);
    return step;
  }
}

class KeyWithoutOperation extends ReservationBook {
  override confirm(gid: string, changes: readonly Change[]): Step {
    return this.fence.has(gid) ? { ok: true, write: null } : super.confirm(gid, changes);
  }
  override cancel(gid: string): Step {
    return this.fence.has(gid) ? { ok: true, write: null } : super.cancel(gid);
  }
}

/** Bugs of the fence table and of what it guards. */
export const bookBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'empty-rollback-refused',
    mutation: 'A Cancel without a Try is an error, for ever.',
    source: 'apache/incubator-seata-go#685',
    caughtBy: ['every-transaction-ends'],
    needs: ['a lost Try'],
    rarity: 'easy',
    classes: { service: withBook(EmptyRollbackRefused) },
  },
  {
    id: 'empty-rollback-executed',
    mutation: 'A Cancel without a Try gives back what was never taken.',
    source: 'Seata TCC documentation',
    caughtBy: ['no-empty-effect', 'conservation'],
    needs: ['a lost Try, or one without funds'],
    rarity: 'easy',
    classes: { service: withBook(EmptyRollbackExecuted) },
  },
  {
    id: 'late-try-reserves',
    mutation: 'A Try that comes after its Cancel reserves.',
    source: 'liuyangming/ByteTCC#134',
    caughtBy: ['no-suspension', 'no-lost-reservation'],
    needs: ['a Try delayed beyond its Cancel'],
    rarity: 'easy',
    classes: { service: withBook(LateTryReserves) },
    setup: { config: { tryTimeout: '12ms' } },
  },
  {
    id: 'no-fence',
    mutation: 'Repeated Confirm and Cancel take effect again.',
    source: 'classic',
    caughtBy: ['idempotence', 'conservation'],
    needs: ['a lost or repeated message'],
    rarity: 'easy',
    classes: { service: withBook(NoFence) },
  },
  {
    id: 'try-only-checks',
    mutation: 'Try looks at the balance and reserves nothing.',
    source: 'classic',
    caughtBy: ['conservation'],
    needs: ['contention for one account'],
    rarity: 'easy',
    classes: { service: withBook(TryOnlyChecks) },
    setup: { config: { balance: 25 } },
  },
  {
    id: 'cancel-recomputes',
    mutation: 'Cancel releases an amount computed anew.',
    source: 'classic',
    caughtBy: ['conservation'],
    needs: ['a Cancel after other changes'],
    rarity: 'easy',
    classes: { service: withBook(CancelRecomputes) },
  },
  {
    id: 'holds-outside-transaction',
    mutation:
      'Try holds one thing after the other outside its local transaction; a half-way failure takes the fence row back and not the hold.',
    source: 'apache/incubator-seata#6374, #5256',
    caughtBy: ['no-lost-reservation', 'conservation'],
    needs: ['a Try that fails half way: two debits at one service, the second without cover'],
    rarity: 'medium',
    classes: { service: withBook(HoldsOutsideTransaction) },
    setup: { config: { stock: 3 } },
  },
  {
    id: 'fence-deleted-on-duplicate',
    mutation: 'A repeated Try has the fence row deleted that refuses it, whatever the row says.',
    source: 'derived from reading Seata SpringFenceHandler.prepareFence, not run',
    caughtBy: [
      'no-suspension',
      'idempotence',
      'no-empty-effect',
      'no-lost-reservation',
      'every-transaction-ends',
    ],
    needs: ['a Try delivered twice'],
    rarity: 'medium',
    classes: { service: withBook(FenceDeletedOnDuplicate) },
  },
  {
    id: 'key-without-operation',
    mutation:
      'The key of the fence is the branch alone: Confirm and Cancel are swallowed as repetitions of the Try.',
    source: 'dtm keys its barrier by operation, too',
    caughtBy: ['durable-before-talk', 'no-lost-reservation'],
    needs: ['nothing'],
    rarity: 'easy',
    classes: { service: withBook(KeyWithoutOperation) },
  },
];
