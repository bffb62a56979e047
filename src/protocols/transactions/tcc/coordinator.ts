import type { Message, NodeEnv, NodeId } from '../../../sim/index.ts';
import { removeItem } from '../../../util/index.ts';
import { type OwnerChanges, groupByOwner } from '../common/bank.ts';
import { getMaxLogLength, LoggedNode } from '../../kit/logged-node.ts';
import type { TableSize } from '../../kit/protocol.ts';
import type { Compaction } from '../../kit/stable-log.ts';
import { createWatermark, Watermarks, type Watermark } from '../common/watermarks.ts';
import { RequestDeduplicator } from '../common/request-deduplicator.ts';
import type { TccConfig } from './config.ts';
import type { Begin, SecondPhaseReply, TccMessage, ToCoordinator, TryReply } from './messages.ts';
import type { TccObserver } from './observer.ts';
import type { CoordinatorRecord, TccOutcome } from './records.ts';

/** A global transaction in progress. */
export interface GlobalTransaction {
  readonly gid: string;
  readonly request: string;
  readonly work: ReadonlyMap<NodeId, OwnerChanges['changes']>;
  /** The keys of `work`. */
  readonly services: readonly NodeId[];
  /** Changes from `trying` to an outcome exactly once, in {@link TccCoordinator.decide}. */
  status: 'registering' | 'trying' | TccOutcome;
  /** True once the decision is durable. */
  settled: boolean;
  readonly tried: NodeId[];
  pending: NodeId[];
  attempts: number;
  retryUs: number;
  readonly tryTimer: string;
  readonly secondTimer: string;
}

/**
 * TCC coordinator. It persists the branches before the first Try, makes exactly one durable
 * decision, and retries the second phase until it succeeds.
 */
export class TccCoordinator extends LoggedNode<CoordinatorRecord, readonly Watermark[]> {
  protected readonly config: TccConfig;
  protected readonly services: readonly NodeId[];
  protected readonly observer: TccObserver | null;
  readonly globals = new Map<string, GlobalTransaction>();
  readonly #requests: RequestDeduplicator<TccOutcome>;
  #finished = new Watermarks();

  constructor(
    env: NodeEnv,
    config: TccConfig,
    services: readonly NodeId[],
    observer: TccObserver | null,
  ) {
    super(env, observer?.coordinatorLog(env.id) ?? null);
    this.config = config;
    this.services = services;
    this.observer = observer;
    this.#requests = new RequestDeduplicator(env);
  }

  /** An idle coordinator remembers only the last request of each client. */
  listTables(clients: number): readonly TableSize[] {
    return [
      { name: 'open transactions', size: this.globals.size, maxSize: 0 },
      { name: 'remembered requests', size: this.#requests.size, maxSize: clients },
      { name: 'coordinator log records', size: this.log.length, maxSize: getMaxLogLength(clients) },
    ];
  }

  protected override countLiveEntries(): number {
    return this.globals.size + this.#requests.size;
  }

  /** The watermarks replace the dropped records, so that a restart cannot run a request again. */
  protected override compact(
    records: readonly CoordinatorRecord[],
  ): Compaction<CoordinatorRecord, readonly Watermark[]> {
    const live = new Set(this.globals.keys());
    for (const record of records)
      if (record.kind === 'registered' && this.#requests.has(record.request)) live.add(record.gid);
    return { records: records.filter(({ gid }) => live.has(gid)), summary: this.#finished.list() };
  }

  protected override replay(records: readonly CoordinatorRecord[]): void {
    this.globals.clear();
    this.#requests.clear();
    this.#finished = new Watermarks(this.summary);
    for (const record of records) {
      const { kind, gid } = record;
      const global = this.globals.get(gid);
      if (kind === 'registered') {
        const work = record.work.map(([node, changes]): OwnerChanges => ({ node, changes }));
        this.globals.set(gid, this.#createTransaction(gid, record.request, work, 'trying'));
        this.#requests.reopen(record.request);
        this.#finished.learn(record.finished);
      } else if (kind === 'done') this.globals.delete(gid);
      else if (global !== undefined) {
        global.status = kind;
        global.settled = true;
        this.#requests.decided(global.request, kind);
      }
    }
    this.#requests.prune(this.#finished);
  }

  #createTransaction(
    gid: string,
    request: string,
    shares: readonly OwnerChanges[],
    status: GlobalTransaction['status'],
  ): GlobalTransaction {
    const work = new Map<NodeId, OwnerChanges['changes']>();
    for (const { node, changes } of shares) work.set(node, changes);
    const services = shares.map(({ node }) => node);
    return {
      gid,
      request,
      work,
      services,
      status,
      settled: false,
      tried: [],
      pending: services.slice(),
      attempts: 0,
      retryUs: this.config.retryUs,
      tryTimer: `try:${gid}`,
      secondTimer: `second:${gid}`,
    };
  }

  protected override resume(): void {
    for (const global of this.globals.values())
      if (global.settled) this.runSecondPhase(global);
      else this.recoverTrying(global);
  }

  /** The Try results were lost in the restart, so the coordinator cancels. */
  protected recoverTrying(global: GlobalTransaction): void {
    this.decide(global, 'cancel', 'the coordinator restarted');
  }

  protected override receive(from: NodeId, received: Message, replyTo: number): void {
    const message = received as ToCoordinator;
    switch (message.type) {
      case 'Begin':
        this.#begin(from, message, replyTo);
        break;
      case 'TryReply':
        this.#onTryReply(from, message);
        break;
      case 'ConfirmReply':
      case 'CancelReply':
        if (this.isBranchDone(message)) this.#onSecondPhaseReply(from, message.gid, message.type);
        break;
    }
  }

  protected override timeout(purpose: string, gid: string): void {
    const global = this.globals.get(gid);
    if (global === undefined) return;
    if (purpose === 'try') this.onTryTimeout(global);
    else if (purpose === 'second' && global.settled) this.runSecondPhase(global);
  }

  /** A request that its client has finished may have run and been forgotten, so it must not start. */
  protected isFinished(request: string): boolean {
    return this.#finished.covers(request);
  }

  #begin(from: NodeId, { request, changes, open }: Begin, replyTo: number): void {
    if (this.isFinished(request)) return;
    this.#finished.learn(createWatermark(request, open));
    this.#requests.prune(this.#finished);
    const gid = this.#requests.register(from, request, replyTo);
    if (gid === null) return;
    const work = groupByOwner(changes, this.services);
    const global = this.#createTransaction(gid, request, work, 'registering');
    this.globals.set(gid, global);
    this.observer?.began(gid, request, work);
    const branches = work.map((share) => [share.node, share.changes] as const);
    this.log.append({
      kind: 'registered',
      gid,
      request,
      work: branches,
      finished: this.#finished.find(request),
    });
    this.afterRegistration(() => {
      this.#runTryPhase(global);
    });
  }

  #runTryPhase(global: GlobalTransaction): void {
    const { gid, work, services } = global;
    global.status = 'trying';
    this.env.mark('trying', { gid });
    for (const service of services)
      this.transmit(service, { type: 'Try', gid, changes: work.get(service)! });
    this.env.setTimer(global.tryTimer, this.config.tryTimeoutUs);
  }

  /**
   * The branches must be durable before any Try, or a crash could leave one that is never
   * cancelled.
   */
  protected afterRegistration(then: () => void): void {
    this.log.force(then);
  }

  #onTryReply(from: NodeId, { gid, ok }: TryReply): void {
    const global = this.globals.get(gid);
    // Ignore replies from services that are not part of the transaction.
    if (global?.status !== 'trying' || !global.work.has(from)) return;
    if (!ok) {
      this.decide(global, 'cancel', `${this.env.nameOf(from)} could not reserve`);
      return;
    }
    if (!global.tried.includes(from)) global.tried.push(from);
    if (global.tried.length === global.services.length) this.decide(global, 'confirm', '');
  }

  /** A timed-out Try may or may not have reserved. Cancelling is safe in both cases. */
  protected onTryTimeout(global: GlobalTransaction): void {
    this.decide(global, 'cancel', 'a Try timed out');
  }

  /** Compare-and-set on the status, so that only the first decision takes effect. */
  protected decide(global: GlobalTransaction, outcome: TccOutcome, reason: string): void {
    if (global.status !== 'trying') return;
    this.settle(global, outcome, reason);
  }

  protected settle(global: GlobalTransaction, outcome: TccOutcome, reason: string): void {
    const { gid } = global;
    global.status = outcome;
    global.pending = outcome === 'cancel' ? this.toCancel(global) : global.services.slice();
    this.env.cancelTimer(global.tryTimer);
    this.log.append({ kind: outcome, gid });
    this.log.force(() => {
      global.settled = true;
      this.#requests.decided(global.request, outcome);
      this.env.mark('decided', { gid, outcome });
      this.#requests.replyToAll(gid, global.request, outcome, reason);
      this.runSecondPhase(global);
    });
  }

  /**
   * Cancels every registered branch, in reverse order, because one whose reply was lost may have
   * reserved.
   */
  protected toCancel(global: GlobalTransaction): NodeId[] {
    return global.services.toReversed();
  }

  protected runSecondPhase(global: GlobalTransaction): void {
    const { gid, work, pending } = global;
    const type = global.status === 'confirm' ? 'Confirm' : 'Cancel';
    for (const service of pending)
      this.transmit(service, { type, gid, changes: work.get(service)! });
    if (pending.length === 0) {
      this.#finish(global);
      return;
    }
    global.attempts += 1;
    if (global.attempts === this.config.alertAfter + 1) {
      this.env.mark('alert', { gid, reason: `no response to ${type}` });
      this.observer?.used('alert');
    }
    if (this.shouldRetry(global)) this.env.setTimer(global.secondTimer, global.retryUs);
    global.retryUs = Math.min(2 * global.retryUs, this.config.retryMaxUs);
  }

  /** The second phase is retried indefinitely. */
  protected shouldRetry({ attempts }: GlobalTransaction): boolean {
    return attempts < Infinity;
  }

  /**
   * Retries have no time limit, so they can outlast the fence row. Confirm follows a successful Try,
   * and only the rows of completed branches are deleted: a missing row means an earlier success.
   */
  protected isBranchDone({ ok, hasNoRow }: SecondPhaseReply): boolean {
    return ok || hasNoRow === true;
  }

  #onSecondPhaseReply(from: NodeId, gid: string, type: 'ConfirmReply' | 'CancelReply'): void {
    const global = this.globals.get(gid);
    if (global?.settled !== true || (type === 'ConfirmReply') !== (global.status === 'confirm'))
      return;
    removeItem(global.pending, from);
    if (global.pending.length === 0) this.#finish(global);
  }

  #finish({ gid, secondTimer }: GlobalTransaction): void {
    this.globals.delete(gid);
    this.env.cancelTimer(secondTimer);
    this.log.append({ kind: 'done', gid });
  }

  protected transmit(to: NodeId, message: TccMessage): void {
    this.observer?.sending(this.env.id, to, message);
    this.env.send(to, message);
  }
}
