import type { Message, NodeEnv, NodeId } from '../../../sim/index.ts';
import type { Change } from '../common/bank.ts';
import { LoggedNode } from '../../kit/logged-node.ts';
import type { SagaConfig } from './config.ts';
import type { Action, Compensate, Read, SagaMessage, ToService } from './messages.ts';
import type { SagaObserver } from './observer.ts';
import { type Image, type ServiceRecord, stepKey, type StepState } from './records.ts';
import { StepStore } from './step-store.ts';

/**
 * Account store that undoes a step by restoring before images, like the undo log of Seata's AT
 * mode.
 */
class UndoImageStore extends StepStore {
  /** Returns the undo log for a step that is about to run. */
  createImages(changes: readonly Change[]): readonly Image[] {
    return changes.map(({ account, delta }) => {
      const before = this.amount(account);
      return { account, before, after: before + delta };
    });
  }

  /**
   * Returns a row that no longer matches the step's after image, or null. Undoing the step would
   * lose another transaction's write to that row.
   */
  findDirtyRow(key: string): string | null {
    const known = this.fence.get(key);
    if (known?.kind !== 'acted') return null;
    const dirty = known.images.find(({ account, after }) => this.amount(account) !== after);
    return dirty?.account ?? null;
  }

  protected override change({ kind, images }: ServiceRecord): void {
    for (const { account, before, after } of images)
      this.amounts.set(account, kind === 'acted' ? after : before);
  }
}

/**
 * A service with accounts. Each action and compensation is one local transaction, acknowledged once
 * it is durable.
 */
export class SagaService extends LoggedNode<ServiceRecord> {
  protected readonly config: SagaConfig;
  protected readonly observer: SagaObserver | null;
  store: StepStore;

  constructor(env: NodeEnv, config: SagaConfig, observer: SagaObserver | null) {
    super(env, observer?.serviceLog(env.id) ?? null);
    this.config = config;
    this.observer = observer;
    this.store = this.createStore();
  }

  protected createStore(): StepStore {
    const { undo, balance, stock } = this.config;
    return undo === 'image' ? new UndoImageStore(balance, stock) : new StepStore(balance, stock);
  }

  protected override replay(records: readonly ServiceRecord[]): void {
    this.store = this.createStore();
    for (const record of records) this.store.redo(record);
    this.observer?.recovered(this.env.id, this.store);
  }

  protected override resume(): void {
    this.env.log(() => `${this.store.fence.size} steps in the fence`);
  }

  protected override receive(from: NodeId, received: Message, replyTo: number): void {
    const message = received as ToService;
    switch (message.type) {
      case 'Read':
        this.#read(from, message, replyTo);
        break;
      case 'Action':
        this.#act(from, message);
        break;
      case 'Compensate':
        this.#compensate(from, message);
        break;
    }
  }

  #read(from: NodeId, { account }: Read, replyTo: number): void {
    this.observer?.read(this.env.id, account);
    const reply: SagaMessage = { type: 'ReadReply', amount: this.store.amount(account) };
    this.env.reply(from, replyTo, reply);
  }

  #act(from: NodeId, { gid, step, changes }: Action): void {
    const { store } = this;
    const key = stepKey(gid, step);
    const kind = store.act(key, changes);
    if (kind !== null)
      this.#write({ kind, key, changes, images: this.#createImages(kind, changes) });
    const ok = store.fence.get(key)?.kind === 'acted';
    this.beforeReply(() => {
      this.transmit(from, { type: 'ActionReply', gid, step, ok });
    });
  }

  #createImages(kind: StepState, changes: readonly Change[]): readonly Image[] {
    return kind === 'acted' && this.store instanceof UndoImageStore
      ? this.store.createImages(changes)
      : [];
  }

  #compensate(from: NodeId, { gid, step }: Compensate): void {
    const { store } = this;
    const key = stepKey(gid, step);
    const dirty = store instanceof UndoImageStore ? store.findDirtyRow(key) : null;
    if (dirty !== null) {
      // Only an operator can decide which of the two conflicting writes should win.
      this.observer?.dirty(this.env.id, key, dirty);
      this.env.mark('alert', { gid, reason: `${dirty} was changed by another transaction` });
      return;
    }
    const kind = store.compensate(key);
    const { changes, images } = store.fence.get(key) ?? { changes: [], images: [] };
    if (kind === 'refused') this.fenceLateAction(gid, step);
    else if (kind !== null) this.#write({ kind, key, changes, images });
    this.beforeReply(() => {
      this.transmit(from, { type: 'CompensateReply', gid, step });
    });
  }

  /**
   * A compensation that finds nothing to undo leaves a fence row, which rejects the action if it
   * arrives later (apache/incubator-seata#152).
   */
  protected fenceLateAction(gid: string, step: number): void {
    this.#write({ kind: 'refused', key: stepKey(gid, step), changes: [], images: [] });
    this.env.mark('empty-rollback', { gid, step });
  }

  protected override timeout(purpose: string): void {
    this.env.log(() => `no timer ${purpose} here`);
  }

  /** Commits one local transaction. */
  #write(record: ServiceRecord): void {
    this.store.redo(record);
    this.log.append(record);
    this.observer?.stepped(this.env.id, record.key);
  }

  protected beforeReply(then: () => void): void {
    this.log.force(then);
  }

  protected transmit(to: NodeId, message: SagaMessage): void {
    this.observer?.sending(this.env.id, to, message);
    this.env.send(to, message);
  }
}
