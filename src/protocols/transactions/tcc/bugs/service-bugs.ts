import type { Message, NodeId } from '../../../../sim/index.ts';
import type { Change } from '../../common/bank.ts';
import type { SecondPhase, ToService, Try } from '../messages.ts';
import type { ServerClasses } from '../node.ts';
import type { ServiceRecord } from '../records.ts';
import { ReservationStore, type Step } from '../reservation-store.ts';
import { Service } from '../service.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';
import { withStore } from './with-store.ts';

class ForgetfulFence extends Service {
  protected override retentionUs(): number {
    return 0;
  }
}

class ReservationExpires extends Service {
  protected override write(record: ServiceRecord): void {
    super.write(record);
    if (record.kind === 'tried') this.env.setTimer(`expire:${record.gid}`, 60_000);
  }
  protected override timeout(purpose = '', gid = ''): void {
    if (purpose === 'expire') this.#expire(gid);
    else super.timeout();
  }
  #expire(gid: string): void {
    const changes = this.store.frozen.get(gid) ?? [];
    const step = this.store.cancel(gid);
    if (step.write !== null) this.write({ kind: step.write, gid, changes });
  }
}

class RespondsBeforeSync extends Service {
  protected override beforeReply(then: () => void): void {
    then();
    super.beforeReply(() => undefined);
  }
}

/** A store that can run the business logic of a Cancel without checking for a Try. */
class BlindStore extends ReservationStore {
  cancelBlindly(gid: string, changes: readonly Change[]): Step {
    if (this.fence.has(gid)) return this.cancel(gid);
    this.fence.set(gid, 'cancelled');
    this.release(gid, changes);
    return { ok: true, write: 'cancelled' };
  }
}

class BarrierErrorIgnored extends withStore(BlindStore) {
  protected override statementFailed(from: NodeId, call: Try | SecondPhase): void {
    const { type, gid, changes } = call;
    if (type !== 'Cancel' || !(this.store instanceof BlindStore)) return;
    // Bug: the failed insert of the Try's row is taken to mean that the row exists and there is
    // something to release.
    this.run(from, 'CancelReply', call, this.store.cancelBlindly(gid, changes));
  }
}

/** Time between a Cancel's locking read and its insert. */
const READ_TO_INSERT_US = 4_000;

class CancelsDeadlock extends Service {
  /** Cancels that have done a locking read of a missing row and have not inserted it yet. */
  readonly #inGap = new Map<string, () => void>();
  readonly #deadlocked = new Set<string>();

  protected override replay(records: readonly ServiceRecord[]): void {
    this.#inGap.clear();
    this.#deadlocked.clear();
    super.replay(records);
  }
  protected override receive(from: NodeId, received: Message, replyTo: number): void {
    const message = received as ToService;
    if (message.type !== 'Cancel' || this.store.fence.has(message.gid)) {
      super.receive(from, received, replyTo);
      return;
    }
    const { gid } = message;
    // Gap locks are compatible with each other, but each insert waits for the other's gap lock.
    if (this.#inGap.has(gid)) this.#deadlocked.add(gid);
    else {
      this.#inGap.set(gid, () => {
        super.receive(from, received, replyTo);
      });
      this.env.setTimer(`insert:${gid}`, READ_TO_INSERT_US);
    }
  }
  protected override timeout(purpose = '', gid = ''): void {
    if (purpose !== 'insert') super.timeout();
    else if (!this.#deadlocked.has(gid)) {
      this.#inGap.get(gid)?.();
      this.#inGap.delete(gid);
    }
  }
}

/** Bugs in a service's local transactions and retention periods. */
export const serviceBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'fence-cleaned-early',
    mutation: 'Fence rows are deleted while delayed messages can still arrive.',
    source: 'Seata cleans after a day',
    caughtBy: [
      'no-suspension',
      'idempotence',
      'no-empty-effect',
      'no-lost-reservation',
      'every-transaction-ends',
    ],
    needs: ['a Try or a duplicate that arrives after the cleanup'],
    rarity: 'hard',
    classes: { service: ForgetfulFence },
  },
  {
    id: 'reservation-expires',
    mutation: 'A service releases a reservation on its own after a timeout.',
    source: 'derived',
    caughtBy: ['one-outcome', 'no-empty-effect', 'every-transaction-ends', 'conservation'],
    needs: ['a slow Confirm'],
    rarity: 'medium',
    classes: { service: ReservationExpires },
  },
  {
    id: 'answers-before-disk',
    mutation: 'A service responds before its local transaction is synced to disk.',
    source: 'Gray 1978',
    caughtBy: ['persist-before-send'],
    needs: ['nothing; a power loss exposes it'],
    rarity: 'easy',
    classes: { service: RespondsBeforeSync },
  },
  {
    id: 'barrier-error-ignored',
    mutation:
      'A database error while inserting the barrier row is treated as "row exists", so a Cancel runs without a Try.',
    source: 'dtm handles an error of the first insert separately',
    caughtBy: ['no-empty-effect'],
    needs: ['a database error at the Cancel of a branch that was never tried'],
    rarity: 'hard',
    classes: { service: BarrierErrorIgnored },
    setup: { config: { statementErrorPercent: 5 } },
  },
  {
    id: 'cancels-deadlock',
    mutation:
      'Two Cancels for a branch without a Try deadlock on gap locks, and nothing breaks the deadlock.',
    source: 'apache/incubator-seata#6679',
    caughtBy: ['every-transaction-ends'],
    needs: ['two concurrent deliveries of a Cancel without a Try'],
    rarity: 'medium',
    classes: { service: CancelsDeadlock },
  },
];
