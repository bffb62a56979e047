import type { Message, NodeEnv, NodeId } from '../../../sim/index.ts';
import { LoggedNode } from '../../kit/logged-node.ts';
import { RowAges } from '../common/row-ages.ts';
import type { TccConfig } from './config.ts';
import type {
  Read,
  SecondPhase,
  SecondPhaseReply,
  TccMessage,
  ToService,
  Try,
  TryReply,
} from './messages.ts';
import type { TccObserver } from './observer.ts';
import type { FenceState, ServiceRecord } from './records.ts';
import {
  type Effect,
  ReservationStore,
  type Step,
  type StoreSummary,
} from './reservation-store.ts';

const CLEAN_EVERY_US = 1_000_000;

/** The mark for a call that wrote each fence state. */
const MARKS: Readonly<Record<FenceState, string>> = {
  tried: 'reserved',
  confirmed: 'confirmed',
  cancelled: 'released',
  suspended: 'empty-rollback',
};

/** The marks that a service emits, one for each call. */
export const SERVICE_MARKS: readonly string[] = [
  ...Object.values(MARKS),
  'duplicate-ignored',
  'rejected',
  'database-error',
];

/** A service with accounts. Each call is one local transaction, acknowledged once it is durable. */
export class Service extends LoggedNode<ServiceRecord, StoreSummary> {
  protected readonly config: TccConfig;
  protected readonly observer: TccObserver | null;
  store: ReservationStore;
  /**
   * End times of the branches, for fence cleanup. Rows recovered from disk are aged from the
   * restart.
   */
  readonly #ended = new RowAges();
  #recoveredUs = 0;

  constructor(env: NodeEnv, config: TccConfig, observer: TccObserver | null) {
    super(env, observer?.serviceLog(env.id) ?? null);
    this.config = config;
    this.observer = observer;
    this.store = this.#newStore();
  }

  protected createStore(
    balance: number,
    stock: number,
    onEffect: (gid: string, effect: Effect) => void,
  ): ReservationStore {
    return new ReservationStore(balance, stock, onEffect);
  }

  #newStore(): ReservationStore {
    return this.createStore(this.config.balance, this.config.stock, (gid, effect) => {
      if (this.ready) this.observer?.effect(this.env.id, gid, effect);
    });
  }

  #rebuildStore(
    summary: StoreSummary | undefined,
    records: readonly ServiceRecord[],
  ): ReservationStore {
    const store = this.#newStore();
    if (summary !== undefined) store.restore(summary);
    for (const { kind, gid, changes } of records) store.redo(kind, gid, changes);
    return store;
  }

  protected override summarize(
    previous: StoreSummary | undefined,
    records: readonly ServiceRecord[],
  ): StoreSummary {
    const { available, frozen, fence } = this.#rebuildStore(previous, records);
    return { available, frozen, fence: fence.toMap() };
  }

  protected override replay(records: readonly ServiceRecord[]): void {
    this.store = this.#rebuildStore(this.summary, records);
    this.#recoveredUs = this.env.monotonicUs();
    this.#ended.clear();
    for (const [gid, state] of this.store.fence.recent)
      if (state !== 'tried') this.#ended.written(gid, this.env.monotonicUs());
    this.observer?.recovered(this.env.id, this.store);
  }

  protected override resume(): void {
    this.env.setTimer('clean', CLEAN_EVERY_US);
  }

  protected override receive(from: NodeId, received: Message, replyTo: number): void {
    const message = received as ToService;
    switch (message.type) {
      case 'Read':
        this.#read(from, message, replyTo);
        break;
      case 'Try':
      case 'Confirm':
      case 'Cancel':
        this.#call(from, message);
        break;
    }
  }

  #read(from: NodeId, { account }: Read, replyTo: number): void {
    const reply: TccMessage = { type: 'ReadReply', amount: this.store.amount(account) };
    this.env.reply(from, replyTo, reply);
  }

  #call(from: NodeId, message: Try | SecondPhase): void {
    if (this.statementFails()) {
      this.env.mark('database-error', { gid: message.gid, call: message.type });
      this.statementFailed(from, message);
      return;
    }
    const { type, gid, changes } = message;
    if (type === 'Try') this.run(from, 'TryReply', message, this.store.tryReserve(gid, changes));
    else if (type === 'Confirm')
      this.run(from, 'ConfirmReply', message, this.store.confirm(gid, changes));
    else this.run(from, 'CancelReply', message, this.store.cancel(gid));
  }

  protected override timeout(purpose: string, gid: string): void {
    if (purpose === 'clean') {
      const oldUs = this.env.monotonicUs() - this.retentionUs();
      if (this.#recoveredUs < oldUs) this.store.fence.base = undefined;
      this.#ended.clean(this.store.fence.recent, oldUs);
      this.env.setTimer('clean', CLEAN_EVERY_US);
    } else if (purpose === 'expire') this.expire(gid);
  }

  /** A reservation never expires, because only the coordinator may end it. */
  protected expire(gid: string): void {
    this.env.log(() => `the reservation of ${gid} is old; it stays`);
  }

  /** Randomly fails the first statement of a local transaction. */
  protected statementFails(): boolean {
    const { statementErrorPercent } = this.config;
    return (
      statementErrorPercent > 0 && this.env.random('statement').below(100) < statementErrorPercent
    );
  }

  /**
   * An error does not reveal whether the row exists, so the service rolls back, sends no reply and
   * lets the caller retry.
   */
  protected statementFailed(from: NodeId, { type, gid }: Try | SecondPhase): void {
    this.env.log(
      () => `${type} of ${gid} for ${this.env.nameOf(from)}: the database failed a statement`,
    );
  }

  /** Persists the call's result and sends a reply of the given `type`. */
  protected run(
    from: NodeId,
    type: (TryReply | SecondPhaseReply)['type'],
    { type: call, gid, changes }: Try | SecondPhase,
    { ok, write }: Step,
  ): void {
    if (write === null) this.env.mark(ok ? 'duplicate-ignored' : 'rejected', { gid, call });
    else {
      this.env.mark(MARKS[write], { gid });
      this.write({ kind: write, gid, changes });
    }
    const hasNoRow = call === 'Confirm' && !this.store.fence.has(gid);
    const sendReply = (): void => {
      this.transmit(from, { type, gid, ok, ...(hasNoRow && { hasNoRow }) });
    };
    // A duplicate also waits for the fsync, because the original record may not be durable yet.
    if (ok || hasNoRow) this.beforeReply(sendReply);
    else sendReply();
  }

  /** Commits one local transaction. */
  protected write(record: ServiceRecord): void {
    this.log.append(record);
    if (record.kind !== 'tried') this.#ended.written(record.gid, this.env.monotonicUs());
    this.observer?.stepped(this.env.id);
  }

  protected beforeReply(then: () => void): void {
    this.log.force(then);
  }

  /** The retention must exceed the longest message delay. */
  protected retentionUs(): number {
    return this.config.fenceRetentionUs;
  }

  protected transmit(to: NodeId, message: TccMessage): void {
    this.observer?.sending(this.env.id, to, message);
    this.env.send(to, message);
  }
}
