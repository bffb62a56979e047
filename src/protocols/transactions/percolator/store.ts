import type { Message, NodeEnv, NodeId, Task } from '../../../sim/index.ts';
import { initialAmount, findOwner } from '../common/bank.ts';
import { LoggedNode } from '../../kit/logged-node.ts';
import type { PercolatorConfig } from './config.ts';
import type {
  CheckStatus,
  Commit,
  Get,
  Lock,
  PercolatorMessage,
  Prewrite,
  Resolve,
  StatusReply,
  ToStore,
} from './messages.ts';
import type { PercolatorObserver } from './observer.ts';
import type { StoreRecord } from './records.ts';
import { Rows } from './rows.ts';

/** Clock readings, in microseconds, that are available when a lock is checked for expiry. */
export interface Clocks {
  /** This store's monotonic clock. */
  readonly monotonicUs: number;
  readonly callerWallUs: number;
}

/** A storage server. It has no transaction state, only locks, versions and rollback records. */
export class Store extends LoggedNode<StoreRecord> {
  protected readonly config: PercolatorConfig;
  readonly #stores: readonly NodeId[];
  readonly #observer: PercolatorObserver | null;
  rows = new Rows();
  /** Monotonic time in microseconds at which each row was locked. A restart resets it. */
  readonly #lockedAtUs = new Map<string, number>();
  /** For each row, the record that ended a primary lock, until it is durable. */
  readonly #unsyncedOutcomes = new Map<string, StoreRecord>();

  constructor(
    env: NodeEnv,
    config: PercolatorConfig,
    stores: readonly NodeId[],
    observer: PercolatorObserver | null,
  ) {
    super(env, observer?.storeLog(env.id) ?? null);
    this.config = config;
    this.#stores = stores;
    this.#observer = observer;
  }

  protected override replay(records: readonly StoreRecord[]): void {
    this.rows = new Rows();
    for (const record of records) this.rows.apply(record);
    this.#lockedAtUs.clear();
    this.#unsyncedOutcomes.clear();
    for (const [row, { lock }] of this.rows.byName)
      if (lock !== null) this.#lockedAtUs.set(row, this.env.monotonicUs());
  }

  protected override resume(): void {
    this.env.setTimer('sweep', this.config.sweepEveryUs);
  }

  protected override timeout(purpose: string): void {
    if (purpose !== 'sweep') return;
    this.sweep();
    this.env.setTimer('sweep', this.config.sweepEveryUs);
  }

  protected write(record: StoreRecord): void {
    const { kind, row, startTs } = record;
    const { lock } = this.rows.row(row);
    if (lock?.startTs === startTs && lock.primary === row) this.#unsyncedOutcomes.set(row, record);
    this.rows.apply(record);
    this.log.append(record);
    if (kind === 'lock') this.#lockedAtUs.set(row, this.env.monotonicUs());
    else if (kind === 'rollback') this.env.mark('rolled-back', { row, startTs });
  }

  protected override receive(from: NodeId, received: Message, replyTo: number): void {
    const message = received as ToStore;
    const response = message.type === 'Get' ? this.get(message) : this.#change(message);
    if (response === null) return;
    if (message.type === 'Get' && !this.mustSyncBeforeRead(message.row)) {
      this.#reply(from, replyTo, response);
      return;
    }
    const outcomes = [...this.#unsyncedOutcomes];
    this.log.force(() => {
      for (const [row, record] of outcomes)
        if (this.#unsyncedOutcomes.get(row) === record) this.#unsyncedOutcomes.delete(row);
      this.#reply(from, replyTo, response);
    });
  }

  /**
   * A commit or rollback at the primary decides a transaction only once it is durable. Until then a
   * power loss can bring the lock back, and the transaction can end the other way.
   */
  protected mustSyncBeforeRead(row: string): boolean {
    return this.#unsyncedOutcomes.has(row);
  }

  /**
   * Executes a mutating request and returns the response to send once it is durable, or null for an
   * unknown request.
   */
  #change(message: Exclude<ToStore, Get>): PercolatorMessage | null {
    switch (message.type) {
      case 'Prewrite':
        return this.#prewritten(message, this.prewrite(message.lock));
      case 'Commit': {
        const { row, startTs } = message;
        return { type: 'CommitReply', row, startTs, status: this.commit(message) };
      }
      case 'CheckStatus':
        return this.checkStatus(message);
      case 'Resolve':
        this.resolve(message);
        return { type: 'ResolveReply' };
      default:
        return null;
    }
  }

  #reply(to: NodeId, replyTo: number, response: PercolatorMessage): void {
    this.#observer?.replying(this.env.id, response);
    this.env.reply(to, replyTo, response);
  }

  /**
   * A read must wait for the lock of a transaction that began before its snapshot, which may also
   * commit before it.
   */
  protected get({ row, ts }: Get): PercolatorMessage {
    const { lock } = this.rows.row(row);
    const { balance, stock } = this.config;
    const value = this.rows.versionAt(row, ts)?.value ?? initialAmount(row, balance, stock);
    const blocked = lock !== null && this.blocks(lock, ts) ? lock : null;
    return { type: 'GetReply', value, lock: blocked };
  }

  protected blocks(lock: Lock, ts: number): boolean {
    return lock.startTs <= ts;
  }

  #prewritten(
    { lock }: Prewrite,
    status: 'ok' | 'locked' | 'conflict' | 'rolledBack',
  ): PercolatorMessage {
    const { row, startTs } = lock;
    if (status === 'rolledBack') this.env.mark('prewrite-rejected', { row, startTs });
    const other = status === 'locked' ? this.rows.row(row).lock : null;
    return { type: 'PrewriteReply', row, startTs, status, lock: other };
  }

  /**
   * Phase 1 (prewrite): locks the row unless it is locked by another transaction or changed after
   * this one began.
   */
  protected prewrite(lock: Lock): 'ok' | 'locked' | 'conflict' | 'rolledBack' {
    const { row, startTs } = lock;
    const { lock: there, versions } = this.rows.row(row);
    if (this.isCommitted(row, startTs) || there?.startTs === startTs) return 'ok';
    if (this.isRolledBack(row, startTs)) return 'rolledBack';
    if (there !== null) return 'locked';
    if (versions.some(({ commitTs }) => this.conflicts(commitTs, startTs))) return 'conflict';
    this.write({ kind: 'lock', row, startTs, lock });
    return 'ok';
  }

  /** A delayed duplicate prewrite must not lock the row again. */
  protected isCommitted(row: string, startTs: number): boolean {
    return this.rows.committed(row, startTs) !== undefined;
  }

  /** The rollback record is kept so that a delayed prewrite is rejected. */
  protected isRolledBack(row: string, startTs: number): boolean {
    return this.rows.row(row).rolledBack.has(startTs);
  }

  /** First committer wins. */
  protected conflicts(commitTs: number, startTs: number): boolean {
    return commitTs > startTs;
  }

  /** Phase 2. On the primary row, this is the commit point of the transaction. */
  protected commit({ row, startTs, commitTs }: Commit): 'ok' | 'gone' {
    if (this.rows.row(row).lock?.startTs === startTs)
      this.write({ kind: 'write', row, startTs, commitTs });
    return this.rows.committed(row, startTs) === undefined ? 'gone' : 'ok';
  }

  /**
   * Returns the status of a primary's transaction. One with an expired lock, or with neither lock
   * nor commit, is rolled back.
   */
  protected checkStatus({ primary, startTs, wallUs }: CheckStatus): StatusReply {
    const { lock } = this.rows.row(primary);
    const commitTs = this.commitTsOf(primary, startTs);
    const response = (status: StatusReply['status']): StatusReply => ({
      type: 'StatusReply',
      primary,
      startTs,
      commitTs,
      status,
    });
    if (commitTs > 0) return response('committed');
    if (lock?.startTs === startTs && !this.expired(lock, this.#clocks(wallUs)))
      return response('alive');
    const locked = lock?.startTs === startTs;
    if (locked || !this.rows.row(primary).rolledBack.has(startTs))
      this.rollback(primary, startTs, locked);
    return response('rolledBack');
  }

  /** Returns the commit timestamp at this row, or 0 if the transaction has not committed there. */
  protected commitTsOf(row: string, startTs: number): number {
    return this.rows.committed(row, startTs)?.commitTs ?? 0;
  }

  /**
   * Measures the lock's age with only this store's clock, so that clock skew between nodes does not
   * matter.
   */
  protected expired({ row }: Lock, { monotonicUs }: Clocks): boolean {
    return monotonicUs - (this.#lockedAtUs.get(row) ?? 0) >= this.config.ttlUs;
  }

  #clocks(callerWallUs: number): Clocks {
    return { monotonicUs: this.env.monotonicUs(), callerWallUs };
  }

  protected rollback(row: string, startTs: number, expired: boolean): void {
    this.write({ kind: 'rollback', row, startTs, expired });
  }

  protected resolve({ row, startTs, commitTs }: Resolve): void {
    const { lock, rolledBack } = this.rows.row(row);
    if (commitTs > 0) {
      if (lock?.startTs !== startTs) return;
      this.write({ kind: 'write', row, startTs, commitTs });
      this.env.mark('rolled-forward', { row, startTs });
    } else if (!rolledBack.has(startTs) && this.rows.committed(row, startTs) === undefined)
      this.rollback(row, startTs, false);
  }

  /** Resolves expired locks that no client has cleaned up, by querying their primaries. */
  protected sweep(): void {
    for (const { lock } of this.rows.byName.values())
      if (lock !== null && this.expired(lock, this.#clocks(this.env.wallUs())))
        this.env.spawn(this.#resolveExpired(lock));
  }

  *#resolveExpired({ row, startTs, primary }: Lock): Task {
    const owner = findOwner(primary, this.#stores);
    const wallUs = this.env.wallUs();
    const request: PercolatorMessage = { type: 'CheckStatus', primary, startTs, wallUs };
    const result = yield* this.env.call<StatusReply>(owner, request, this.config.attemptTimeoutUs);
    if (!result.ok || !this.ready || result.message.status === 'alive') return;
    this.resolve({ type: 'Resolve', row, startTs, commitTs: result.message.commitTs });
  }
}
