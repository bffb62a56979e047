import { fact, markText } from '../../../util/index.ts';
import type { Message, NodeEnv, NodeId } from '../../../sim/index.ts';
import { type Change, initialAmount } from '../../transactions/common/bank.ts';
import { LoggedNode } from '../../kit/logged-node.ts';
import { RowAges } from '../../transactions/common/row-ages.ts';
import type { MessagingConfig } from './config.ts';
import type {
  Apply,
  Credit,
  Delivery,
  MessagingMessage,
  PullReply,
  Read,
  ReceiptReply,
  Result,
  SendBackReply,
} from './messages.ts';
import type { MessagingObserver } from './observer.ts';
import type { Puller, PullerHost } from './puller.ts';
import type { ConsumerRecord, Content } from './records.ts';

/** Credits to this account always fail at B, which makes them poison messages. */
export const CLOSED_ACCOUNT = 'closed';

const CLEAN_EVERY_US = 1_000_000;

/**
 * The database of a consumer group. Each message takes effect once, because its inbox row and its
 * effect are written in one local transaction. Without workers, this node also pulls the messages.
 */
export class Consumer extends LoggedNode<ConsumerRecord> implements PullerHost {
  readonly config: MessagingConfig;
  protected readonly observer: MessagingObserver | null;
  readonly #createPuller: ((host: PullerHost) => Puller) | null;
  #puller: Puller | null = null;
  readonly drift = new Map<string, number>();
  readonly inbox = new Map<string, 'credited' | 'refused'>();
  readonly #ages = new RowAges();
  /** Receipts that A has not acknowledged yet. They are written in B's local transaction. */
  readonly #receipts = new Map<string, { readonly producer: NodeId; readonly key: string }>();

  /** `createPuller` is null if workers pull the messages. */
  constructor(
    env: NodeEnv,
    config: MessagingConfig,
    createPuller: ((host: PullerHost) => Puller) | null,
    observer: MessagingObserver | null,
  ) {
    super(env, observer?.consumerLog(env.id) ?? null);
    this.config = config;
    this.observer = observer;
    this.#createPuller = createPuller;
  }

  protected override replay(records: readonly ConsumerRecord[]): void {
    for (const state of [this.drift, this.inbox, this.#ages, this.#receipts]) state.clear();
    for (const record of records) this.#applyRecord(record);
    this.observer?.amounts(this.env.id, this.drift);
  }

  protected override resume(): void {
    this.env.setTimer('clean', CLEAN_EVERY_US);
    if (this.config.receipts) this.env.setTimer('receipts', this.config.relayEveryUs);
    this.#puller = this.#createPuller?.(this) ?? null;
    this.#puller?.begin();
  }

  #applyRecord(record: ConsumerRecord): void {
    if (record.kind === 'receipted') {
      this.#receipts.delete(record.id);
      return;
    }
    const { kind, key, credit, producer } = record;
    this.inbox.set(key, kind);
    // The age of a recovered row is measured from the restart.
    this.#ages.written(key, this.env.monotonicUs());
    if (kind !== 'credited') return;
    for (const { account, delta } of credit)
      this.drift.set(account, (this.drift.get(account) ?? 0) + delta);
    if (this.config.receipts) this.publish(producer, key, key);
  }

  /** Queues a receipt for `key`, which is resent until A acknowledges it. */
  protected publish(producer: NodeId, key: string, id: string): void {
    this.#receipts.set(id, { producer, key });
  }

  #sendReceipts(): void {
    this.env.setTimer('receipts', this.config.relayEveryUs);
    const receipts = [...this.#receipts];
    if (receipts.length > 0)
      this.log.force(() => {
        for (const [id, { producer, key }] of receipts)
          this.transmit(producer, { type: 'Receipt', key, id });
      });
  }

  #onReceiptReply({ id }: ReceiptReply): void {
    const receipt = this.#receipts.get(id);
    if (receipt !== undefined) this.write({ kind: 'receipted', key: receipt.key, id });
  }

  protected write(record: ConsumerRecord): void {
    this.#applyRecord(record);
    this.log.append(record);
    this.observer?.amounts(this.env.id, this.drift);
  }

  protected override receive(from: NodeId, message: Message, replyTo: number): void {
    const { type } = message;
    if (type === 'PullReply') this.#puller?.pulled(from, message as PullReply);
    else if (type === 'SendBackReply') this.#puller?.sentBack(message as SendBackReply);
    else if (type === 'ReceiptReply') this.#onReceiptReply(message as ReceiptReply);
    else if (type === 'Apply')
      this.apply((message as Apply).delivery, (result) => {
        this.env.reply(from, replyTo, { type: 'ApplyReply', result });
      });
    else if (type === 'Read') {
      const amount = this.#amount((message as Read).account);
      this.env.reply(from, replyTo, { type: 'ReadReply', amount });
    }
  }

  apply(delivery: Delivery, then: (result: Result) => void): void {
    this.consume(delivery, (result) => {
      this.observer?.applied(this.env.id, delivery, result);
      then(result);
    });
  }

  transmit(to: NodeId, message: MessagingMessage): void {
    this.observer?.sending(this.env.id, to, message);
    this.env.send(to, message);
  }

  /** Returns a balance. B's accounts start empty and its inventory starts full. */
  #amount(account: string): number {
    return initialAmount(account, 0, this.config.stock) + (this.drift.get(account) ?? 0);
  }

  protected override timeout(purpose: string, subject: string): void {
    if (this.#puller?.timeout(purpose, subject) === true) return;
    if (purpose === 'receipts') this.#sendReceipts();
    else if (purpose === 'clean') this.#clean();
  }

  #clean(): void {
    this.#ages.clean(this.inbox, this.env.monotonicUs() - this.retentionUs());
    this.env.setTimer('clean', CLEAN_EVERY_US);
  }

  /** The retention must exceed the latest possible redelivery. */
  protected retentionUs(): number {
    return this.config.inboxRetentionUs;
  }

  /**
   * Checks the inbox in the same step that writes to it, so that no duplicate can get in between.
   */
  protected consume(delivery: Delivery, then: (result: Result) => void): void {
    if (!this.seen(delivery)) {
      this.process(delivery, then);
      return;
    }
    const { key } = delivery.content;
    this.env.mark(
      'duplicate-ignored',
      markText({ key }, fact`ignores a duplicate of message ${key}`),
    );
    this.confirm(key, then);
  }

  /**
   * Writes the inbox row and the effect together. A failure is reported, and the broker redelivers.
   */
  protected process({ content, attempt }: Delivery, then: (result: Result) => void): void {
    const { key, credit, producer } = content;
    if (this.accepts(credit)) {
      this.write({ kind: 'credited', key, credit, producer });
      for (const change of credit) this.#markCredit(key, change);
    } else {
      this.env.mark('processing-failed', { key, attempt });
      if (attempt <= this.config.retryTableUs.length) {
        then('failed');
        return;
      }
      this.reject(content);
    }
    this.confirm(key, then);
  }

  #markCredit(key: string, { account, delta: amount }: Change): void {
    const balance = this.#amount(account);
    const text = fact`receives message ${key} and credits ${amount} to ${account} (balance ${balance})`;
    this.env.mark('credited', markText({ key, account, amount, balance }, text));
  }

  protected confirm(key: string, then: (result: Result) => void): void {
    const result = this.inbox.get(key) === 'credited' ? 'done' : 'refused';
    this.beforeResponse(() => {
      then(result);
    });
  }

  /** Deduplicates by business key, regardless of the broker's ids. */
  protected seen({ content }: Delivery): boolean {
    return this.inbox.has(content.key);
  }

  protected accepts(credit: Credit): boolean {
    return credit.every(
      ({ account, delta }) =>
        account !== CLOSED_ACCOUNT && (delta >= 0 || this.#amount(account) + delta >= 0),
    );
  }

  /**
   * Records a permanent rejection. Later deliveries must see it, because A may have reversed the
   * transfer.
   */
  protected reject({ key, credit, producer }: Content): void {
    this.write({ kind: 'refused', key, credit, producer });
  }

  protected beforeResponse(then: () => void): void {
    this.log.force(then);
  }
}
