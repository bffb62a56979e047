import { aboutTransaction } from '../../../kit/violation-subject.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { fact, type Fact } from '../../../../checker/index.ts';
import type { ViolationReporter } from '../../../kit/violations.ts';
import type { MessagingConfig } from '../config.ts';
import type { Delivery, MessagingMessage, Result } from '../messages.ts';

/** Returns whether a record is durable on each kind of node. */
export interface Disks {
  producer(node: NodeId, kind: string, key: string): boolean;
  broker(kind: string, key: string): boolean;
  replica(kind: string, key: string): boolean;
  consumer(node: NodeId, kind: string, key: string): boolean;
}

/** Checks `persist-before-send` at the moment that each message is sent. */
export class DurabilityChecker {
  readonly #reporter: ViolationReporter;
  readonly #config: MessagingConfig;
  readonly #disks: Disks;

  constructor(reporter: ViolationReporter, config: MessagingConfig, disks: Disks) {
    this.#reporter = reporter;
    this.#config = config;
    this.#disks = disks;
  }

  sending(from: NodeId, message: MessagingMessage): void {
    const { type } = message;
    if (type === 'EndTx' && message.verdict === 'commit')
      this.#producer(from, type, 'debit', message.key);
    else if (type === 'Reversed') this.#producer(from, type, 'reversed', message.key);
    else if (type === 'Receipt') {
      if (!this.#disks.consumer(from, 'credited', message.key))
        this.#violated(from, message.key, fact`sent ${type} ${message.key}`);
    } else if (type === 'ReceiptReply') this.#producer(from, type, 'receipt', message.id);
    else if (type === 'SendReply') this.#broker(from, type, 'message', message.key);
    else if (type === 'SendHalfReply' && message.status === 'stored')
      this.#broker(from, type, 'half', message.half);
  }

  /** Called when a database reports a message as processed or rejected. */
  applied(node: NodeId, { content: { key } }: Delivery, result: Result): void {
    if (result === 'failed') return;
    const kind = result === 'done' ? 'credited' : 'refused';
    if (!this.#disks.consumer(node, kind, key))
      this.#violated(node, key, fact`responded with ${`${kind}:${key}`}`);
  }

  #producer(from: NodeId, type: string, kind: string, key: string): void {
    if (!this.#disks.producer(from, kind, key))
      this.#violated(from, key, fact`sent ${type} ${`${kind}:${key}`}`);
  }

  #broker(from: NodeId, type: string, kind: string, key: string): void {
    if (this.#config.flush === 'sync' && !this.#disks.broker(kind, key))
      this.#violated(from, key, fact`sent ${type} ${`${kind}:${key}`}`);
    if (this.#config.replication === 'sync' && !this.#disks.replica(kind, key))
      this.#reporter.violated(
        'persist-before-send',
        [from],
        aboutTransaction(
          key,
          fact`${this.#reporter.name(from)} sent ${type} ${`${kind}:${key}`} before its replica had that record.`,
        ),
      );
  }

  #violated(from: NodeId, key: string, action: Fact): void {
    this.#reporter.violated(
      'persist-before-send',
      [from],
      aboutTransaction(
        key,
        fact`${this.#reporter.name(from)} ${action} before that record was durable.`,
      ),
    );
  }
}
