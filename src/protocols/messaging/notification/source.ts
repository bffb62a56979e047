import type { Message, NodeEnv, NodeId } from '../../../sim/index.ts';
import type { Change as BankChange } from '../../transactions/common/bank.ts';
import { LoggedNode } from '../../kit/logged-node.ts';
import type { NotificationConfig } from './config.ts';
import type { Balance, Change, Fact, NotificationMessage, PublishAck } from './messages.ts';
import { nameOf } from './messages.ts';
import type { NotificationObserver } from './observer.ts';
import { findReceiver, type Roles } from './roles.ts';
import type { SourceRecord } from './records.ts';

/** The version in the response to a rejected request. */
const REJECTED = 0;

/** Service A. It commits changes and publishes them for delivery to the receivers. */
export class Source extends LoggedNode<SourceRecord> {
  protected readonly config: NotificationConfig;
  protected readonly roles: Roles;
  protected readonly observer: NotificationObserver | null;
  /** The latest fact of each key. */
  readonly facts = new Map<string, Fact>();
  readonly #durableFacts = new Map<string, Fact>();
  readonly drift = new Map<string, number>();
  readonly #requests = new Map<string, number>();
  /** Durable facts that no notifier has acknowledged yet. */
  readonly #unpublished = new Map<string, Fact>();
  #nextNotifier = 0;

  constructor(
    env: NodeEnv,
    config: NotificationConfig,
    roles: Roles,
    observer: NotificationObserver | null,
  ) {
    super(env, observer?.sourceLog() ?? null);
    this.config = config;
    this.roles = roles;
    this.observer = observer;
  }

  protected override replay(records: readonly SourceRecord[]): void {
    for (const state of [this.facts, this.drift, this.#requests, this.#unpublished]) state.clear();
    this.#durableFacts.clear();
    for (const { kind, key, version, effect, request, debit } of records) {
      const fact = { key, version, effect };
      if (kind === 'published') this.#unpublished.delete(nameOf(fact));
      else if (kind === 'rejected') this.#requests.set(request, REJECTED);
      else {
        this.facts.set(key, fact);
        this.#durableFacts.set(key, fact);
        this.#move(debit);
        this.#requests.set(request, version);
        this.#unpublished.set(nameOf(fact), fact);
      }
    }
    this.observer?.amounts(this.env.id, this.drift);
  }

  protected override resume(): void {
    if (this.config.publish === 'outbox') this.#republish();
  }

  protected override receive(from: NodeId, message: Message, replyTo: number): void {
    if (message.type === 'Change') this.#change(from, message as Change, replyTo);
    else if (message.type === 'PublishAck') this.#published(message as PublishAck);
    else if (message.type === 'Reconcile') {
      const receiverFacts = this.listFactsToReconcile().filter(
        (fact) => findReceiver(fact, this.roles.receivers) === from,
      );
      this.transmit(from, { type: 'ReconcileReply', facts: receiverFacts });
    } else if (message.type === 'Balance') {
      const amount = this.#amount((message as Balance).account);
      this.env.reply(from, replyTo, { type: 'BalanceReply', amount });
    }
  }

  /** After a power loss, A would assign the version of an unsynced fact to another change. */
  protected listFactsToReconcile(): readonly Fact[] {
    return [...this.#durableFacts.values()];
  }

  protected override timeout(purpose: string): void {
    if (purpose === 'republish') this.#republish();
  }

  #amount(account: string): number {
    return this.config.balance + (this.drift.get(account) ?? 0);
  }

  #move(debit: readonly BankChange[]): void {
    for (const { account, delta } of debit)
      this.drift.set(account, (this.drift.get(account) ?? 0) + delta);
  }

  /** Commits A's changes and the fact in one local transaction. */
  #change(from: NodeId, change: Change, replyTo: number): void {
    const { key, request, debit, effect } = change;
    const known = this.#requests.get(request);
    const covered = debit.every(
      ({ account, delta }) => delta >= 0 || this.#amount(account) + delta >= 0,
    );
    if (known === REJECTED || (known === undefined && !covered)) {
      if (known === undefined) this.recordRejection(change);
      this.log.force(() => {
        this.observer?.rejected(request);
        this.env.reply(from, replyTo, { type: 'ChangeReply', version: REJECTED });
      });
      return;
    }
    const version = known ?? (this.facts.get(key)?.version ?? 0) + 1;
    const fact = { key, version, effect };
    if (known === undefined) {
      this.facts.set(key, fact);
      this.#requests.set(request, version);
      this.#move(debit);
      this.log.append({ kind: 'fact', key, version, effect, request, debit });
      this.observer?.amounts(this.env.id, this.drift);
    }
    this.log.force(() => {
      this.env.mark('committed', { key, version });
      this.env.reply(from, replyTo, { type: 'ChangeReply', version });
      if (known === undefined) this.#publish(fact);
    });
  }

  /** A copy of the request may arrive when the account has enough funds again. */
  protected recordRejection({ key, request }: Change): void {
    this.#requests.set(request, REJECTED);
    this.log.append({ kind: 'rejected', key, version: REJECTED, effect: [], request, debit: [] });
  }

  #publish(fact: Fact): void {
    this.#durableFacts.set(fact.key, fact);
    this.#unpublished.set(nameOf(fact), fact);
    this.#offer(fact);
  }

  /** Publishes to the notifiers in round-robin order, so that a dead one cannot block a fact. */
  #offer({ key, version, effect }: Fact): void {
    const { notifiers } = this.roles;
    const notifier = notifiers[this.#nextNotifier % notifiers.length]!;
    this.#nextNotifier += 1;
    this.transmit(notifier, { type: 'Publish', key, version, effect });
  }

  /** Resends each outbox row until a notifier acknowledges it. */
  #republish(): void {
    for (const fact of this.#unpublished.values()) this.#offer(fact);
    this.env.setTimer('republish', this.config.republishUs);
  }

  #published(ack: PublishAck): void {
    const name = nameOf(ack);
    const fact = this.#unpublished.get(name);
    if (fact === undefined) return;
    this.#unpublished.delete(name);
    const { key, version, effect } = fact;
    this.log.append({ kind: 'published', key, version, effect, request: '', debit: [] });
  }

  protected transmit(to: NodeId, message: NotificationMessage): void {
    this.observer?.sending(this.env.id, message);
    this.env.send(to, message);
  }
}
