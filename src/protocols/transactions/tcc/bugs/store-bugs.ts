import type { Change } from '../../common/bank.ts';
import type { ServerClasses } from '../node.ts';
import { ReservationStore, type Step } from '../reservation-store.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';
import { withStore } from './with-store.ts';

class EmptyRollbackRejected extends ReservationStore {
  protected override emptyRollback(): Step {
    return { ok: false, write: null };
  }
}

class EmptyRollbackExecuted extends ReservationStore {
  protected override emptyRollback(gid: string): Step {
    this.fence.set(gid, 'cancelled');
    // Bug: the business handler runs anyway with the call's arguments, modeled here as one coin of
    // x.
    this.release(gid, [{ account: 'x', delta: -1 }]);
    return { ok: true, write: 'cancelled' };
  }
}

class LateTryReserves extends ReservationStore {
  protected override rejectsLateTry(): boolean {
    return false;
  }
}

class NoFence extends ReservationStore {
  protected override fencesRepeats(): boolean {
    return false;
  }
}

class TryOnlyChecks extends ReservationStore {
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

class CancelRecomputes extends ReservationStore {
  protected override releasable(gid: string): readonly Change[] {
    // Bug: the amount is recomputed from the current balance, not from the balance at the time of
    // the Try.
    return super.releasable(gid).map(({ account, delta }) => ({
      account,
      delta: delta + (this.amount(account) % 2),
    }));
  }
}

class HoldsOutsideTransaction extends ReservationStore {
  override tryReserve(gid: string, changes: readonly Change[]): Step {
    const debits = changes.filter(({ delta }) => delta < 0);
    const uncovered = debits.findIndex(({ account, delta }) => this.amount(account) + delta < 0);
    // Bug: the holds are outside the local transaction. If the second fails, the fence row is
    // rolled back but the first hold is not.
    if (uncovered > 0 && !this.fence.has(gid) && !this.frozen.has(gid))
      this.reserve(gid, debits.slice(0, uncovered));
    return super.tryReserve(gid, changes);
  }
}

class FenceDeletedOnDuplicate extends ReservationStore {
  override tryReserve(gid: string, changes: readonly Change[]): Step {
    const repeated = this.fence.has(gid);
    const step = super.tryReserve(gid, changes);
    if (repeated) this.fence.delete(gid);
    return step;
  }
}

class KeyWithoutOperation extends ReservationStore {
  override confirm(gid: string, changes: readonly Change[]): Step {
    return this.fence.has(gid) ? { ok: true, write: null } : super.confirm(gid, changes);
  }
  override cancel(gid: string): Step {
    return this.fence.has(gid) ? { ok: true, write: null } : super.cancel(gid);
  }
}

/** Bugs in the fence table and the reservations that it guards. */
export const storeBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'empty-rollback-refused',
    mutation: 'A Cancel without a Try (empty rollback) always fails.',
    source: 'apache/incubator-seata-go#685',
    caughtBy: ['every-transaction-ends'],
    needs: ['a lost Try'],
    rarity: 'easy',
    classes: { service: withStore(EmptyRollbackRejected) },
  },
  {
    id: 'empty-rollback-executed',
    mutation: 'A Cancel without a Try releases an amount that was never reserved.',
    source: 'Seata TCC documentation',
    caughtBy: ['no-empty-effect', 'conservation'],
    needs: ['a lost Try, or one without funds'],
    rarity: 'easy',
    classes: { service: withStore(EmptyRollbackExecuted) },
  },
  {
    id: 'late-try-reserves',
    mutation: 'A Try that arrives after its Cancel still reserves (suspension).',
    source: 'liuyangming/ByteTCC#134',
    caughtBy: ['no-suspension', 'no-lost-reservation', 'idempotence'],
    needs: ['a Try delayed beyond its Cancel'],
    rarity: 'easy',
    classes: { service: withStore(LateTryReserves) },
    setup: { config: { tryTimeout: '12ms' } },
  },
  {
    id: 'no-fence',
    mutation: 'Duplicate Confirm and Cancel calls take effect again.',
    source: 'classic',
    caughtBy: ['idempotence', 'conservation'],
    needs: ['a lost or duplicated message'],
    rarity: 'easy',
    classes: { service: withStore(NoFence) },
  },
  {
    id: 'try-only-checks',
    mutation: 'Try checks the balance but does not reserve it.',
    source: 'classic',
    caughtBy: ['conservation'],
    needs: ['contention for one account'],
    rarity: 'easy',
    classes: { service: withStore(TryOnlyChecks) },
    setup: { config: { balance: 25 } },
  },
  {
    id: 'cancel-recomputes',
    mutation: 'Cancel recomputes the amount instead of releasing what was reserved.',
    source: 'classic',
    caughtBy: ['conservation'],
    needs: ['a Cancel after other changes'],
    rarity: 'easy',
    classes: { service: withStore(CancelRecomputes) },
  },
  {
    id: 'holds-outside-transaction',
    mutation:
      'Try places its holds outside its local transaction, so a partial failure rolls back the fence row but not the holds.',
    source: 'apache/incubator-seata#6374, #5256',
    caughtBy: ['no-lost-reservation', 'conservation'],
    needs: ['a Try with two debits at one service, the second without sufficient funds'],
    rarity: 'medium',
    classes: { service: withStore(HoldsOutsideTransaction) },
    setup: { config: { stock: 3 } },
  },
  {
    id: 'fence-deleted-on-duplicate',
    mutation:
      'A duplicate Try deletes the fence row that rejects it, whatever the state of that row.',
    source: 'derived from reading Seata SpringFenceHandler.prepareFence, not run',
    caughtBy: [
      'no-suspension',
      'idempotence',
      'no-empty-effect',
      'no-lost-reservation',
      'every-transaction-ends',
      'conservation',
    ],
    needs: ['a Try delivered twice'],
    rarity: 'medium',
    classes: { service: withStore(FenceDeletedOnDuplicate) },
  },
  {
    id: 'key-without-operation',
    mutation:
      'The fence key omits the operation, so Confirm and Cancel are dropped as duplicates of the Try.',
    source: 'dtm includes the operation in its barrier key',
    caughtBy: ['persist-before-send', 'no-lost-reservation'],
    needs: ['nothing'],
    rarity: 'easy',
    classes: { service: withStore(KeyWithoutOperation) },
  },
];
