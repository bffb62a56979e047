import { aboutTransaction } from '../../../kit/violation-subject.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { fact } from '../../../../checker/index.ts';
import type { ViolationReporter } from '../../../kit/violations.ts';
import { BrokerState, waitingKey } from '../broker/broker-state.ts';
import type { MessagingConfig } from '../config.ts';
import type { Delivery, Result, SendBack } from '../messages.ts';
import type { BrokerRecord, Entry } from '../records.ts';

/** Returns whether a consumer group has durably processed or rejected a message. */
export type Ended = (group: number, key: string) => boolean;

/**
 * Allows for drift: a delay on the broker's clock may be this fraction of its length in true time.
 */
const DRIFT_ALLOWED = 0.9;

/**
 * Checks the offsets, the order and the retries of consumer groups. It rebuilds the broker's state
 * from the broker's log instead of trusting the node.
 */
export class DeliveryChecker {
  state: BrokerState;
  readonly #config: MessagingConfig;
  readonly #reporter: ViolationReporter;
  readonly #broker: NodeId;
  readonly #ended: Ended;
  readonly #nowUs: () => number;
  /**
   * The broker epoch that the consumers know. Offsets from earlier epochs refer to other messages.
   */
  #epoch = -1;
  /** For each group and queue, the offset below which all messages are verified as finished. */
  #checkedTo: readonly number[][];
  /** The true time in µs at which each redelivery was scheduled, keyed by `group/attempt:key`. */
  readonly #waitingSinceUs = new Map<string, number>();
  /** The attempts that failed in the database, as `group/attempt:key`. */
  readonly #failed = new Set<string>();
  /** The first queue position of each key. Tracked only with `ordered: true`. */
  #positions = new Map<string, { readonly queue: number; readonly offset: number }>();
  /** The highest offset that has taken effect, keyed by `group/queue`. */
  readonly #furthest = new Map<string, number>();
  /** A restarted broker appends these again when it fetches them from its replica. */
  readonly #checkedRetries = new Set<Entry>();
  redeliveries = 0;

  constructor(
    config: MessagingConfig,
    reporter: ViolationReporter,
    broker: NodeId,
    ended: Ended,
    nowUs: () => number,
  ) {
    this.#config = config;
    this.#reporter = reporter;
    this.#broker = broker;
    this.#ended = ended;
    this.#nowUs = nowUs;
    this.state = this.#empty();
    this.#checkedTo = this.#nothingChecked();
  }

  #nothingChecked(): number[][] {
    return Array.from({ length: this.#config.groups }, () =>
      Array.from({ length: this.#config.queues + 1 }, () => 0),
    );
  }

  #empty(): BrokerState {
    return new BrokerState(this.#config.queues, this.#config.groups);
  }

  brokerAppended(entry: Entry): void {
    const { record } = entry;
    if (
      (record.kind === 'waiting' || record.kind === 'again') &&
      !this.#checkedRetries.has(entry)
    ) {
      this.#checkedRetries.add(entry);
      this.#checkSpacing(record);
    }
    this.#apply(record);
  }

  #checkSpacing({
    kind,
    group,
    attempt,
    content,
  }: Extract<BrokerRecord, { attempt: number }>): void {
    const name = nameOf(group, content.key, attempt);
    if (kind === 'waiting') {
      this.#waitingSinceUs.set(name, this.#nowUs());
      return;
    }
    this.redeliveries += 1;
    const elapsedUs = this.#nowUs() - (this.#waitingSinceUs.get(name) ?? 0);
    const pauseUs = this.#config.retryTableUs[attempt - 2] ?? 0;
    if (elapsedUs < pauseUs * DRIFT_ALLOWED)
      this.#reporter.violated(
        'retry-spacing',
        [this.#broker],
        aboutTransaction(
          content.key,
          fact`${content.key} was redelivered as attempt ${attempt} after ${elapsedUs / 1_000} ms; the retry table requires ${pauseUs / 1_000} ms.`,
        ),
      );
  }

  #apply(record: BrokerRecord): void {
    this.state.apply(record, 0);
    if (!this.#config.ordered || record.kind !== 'message') return;
    const queue = this.state.queueOf(record.content.shardKey);
    const { key } = record.content;
    if (!this.#positions.has(key))
      this.#positions.set(key, { queue, offset: this.state.queues[queue]!.length - 1 });
  }

  /** Called when the broker has recovered its state from these entries. */
  brokerRecovered(entries: readonly Entry[]): void {
    this.state = this.#empty();
    this.#positions = new Map();
    this.#epoch = -1;
    this.#checkedTo = this.#nothingChecked();
    this.#furthest.clear();
    for (const { record } of entries) this.#apply(record);
  }

  /** Called when the broker announces its epoch to a consumer. */
  epochAnnounced(epoch: number): void {
    this.#epoch = epoch;
  }

  /** Checks an offset that `from` commits for its group. */
  finished(from: NodeId, group: number, epoch: number, queue: number, offset: number): void {
    if (epoch !== this.#epoch) return;
    const checkedTo = this.#checkedTo[group]!;
    const messages = this.state.queue(group, queue);
    for (let index = checkedTo[queue]!; index < offset; index += 1) {
      const queued = messages[index];
      if (queued !== undefined && !this.#isFinished(group, queued.content.key, queued.attempt)) {
        this.#reporter.violated(
          'offset-behind-work',
          [from],
          aboutTransaction(
            queued.content.key,
            fact`${this.#reporter.name(from)} committed offset ${offset} in queue ${queue}, but ${queued.content.key} at offset ${index} is neither durably processed nor sent back.`,
          ),
        );
        return;
      }
      checkedTo[queue] = index + 1;
    }
  }

  #isFinished(group: number, key: string, attempt: number): boolean {
    if (this.#ended(group, key)) return true;
    const { dead } = this.state.groups[group]!;
    return (
      this.#waitingSinceUs.has(nameOf(group, key, attempt + 1)) ||
      dead.has(key) ||
      this.state.toReverse.has(key)
    );
  }

  applied(group: number, { attempt, content }: Delivery, result: Result): void {
    if (result === 'failed') this.#failed.add(nameOf(group, content.key, attempt));
  }

  sentBack(from: NodeId, group: number, { epoch, queue, offset, result }: SendBack): void {
    const queued = this.state.queue(group, queue)[offset];
    if (epoch !== this.#epoch || queued === undefined || result !== 'failed') return;
    if (!this.#failed.has(nameOf(group, queued.content.key, queued.attempt)))
      this.#reporter.violated(
        'sent-back-when-failed',
        [from],
        aboutTransaction(
          queued.content.key,
          fact`${this.#reporter.name(from)} sent ${queued.content.key} back although it had not failed, so it is now in both its queue and the retry queue.`,
        ),
      );
  }

  /** Called when a message takes effect. */
  credited(from: NodeId, group: number, key: string): void {
    const position = this.#positions.get(key);
    if (position === undefined) return;
    const name = `${group}/${position.queue}`;
    const furthest = this.#furthest.get(name) ?? -1;
    if (position.offset < furthest)
      this.#reporter.violated(
        'queue-order',
        [from],
        aboutTransaction(
          key,
          fact`${key} at offset ${position.offset} of queue ${position.queue} took effect after the message at offset ${furthest}.`,
        ),
      );
    this.#furthest.set(name, Math.max(furthest, position.offset));
  }

  /** Called when a database has recovered. Effects that were not durable no longer count. */
  databaseRecovered(group: number, keys: readonly string[], from: NodeId): void {
    if (!this.#config.ordered) return;
    for (const name of [...this.#furthest.keys()])
      if (name.startsWith(`${group}/`)) this.#furthest.delete(name);
    const positions = keys.map((key) => ({ key, place: this.#positions.get(key) }));
    positions.sort((a, b) => (a.place?.offset ?? 0) - (b.place?.offset ?? 0));
    for (const { key } of positions) this.credited(from, group, key);
  }
}

/** Identifies one delivery attempt of a message to a group. */
function nameOf(group: number, key: string, attempt: number): string {
  return `${group}/${waitingKey(key, attempt)}`;
}
