import type { Message, NodeEnv, NodeId } from '../../../../sim/index.ts';
import { LoggedNode } from '../../../kit/logged-node.ts';
import type { MessagingConfig } from '../config.ts';
import type { Aligned, MessagingMessage, Replicated } from '../messages.ts';
import type { MessagingObserver } from '../observer.ts';
import type { BrokerRecord, Entry } from '../records.ts';

const RETRY_US = 200_000;
/** The maximum number of epochs within one incarnation. */
const MAX_EPOCHS_PER_INCARNATION = 1_000;

/** A callback that waits until `count` entries have been replicated. */
interface Waiting {
  readonly count: number;
  readonly then: () => void;
}

/**
 * A server whose log is copied to a replica, like RocketMQ's master and slave, without failover.
 * Before it serves requests, it fetches any entries that its own disk has lost from the replica. It
 * waits for them indefinitely with synchronous replication, and otherwise for `alignTimeout`.
 */
export abstract class MirroredNode extends LoggedNode<Entry> {
  protected readonly config: MessagingConfig;
  protected readonly observer: MessagingObserver | null;
  readonly #replica: NodeId | null;
  #entries: Entry[] = [];
  #serving = false;
  /** The number of recoveries in this incarnation. Each failed fsync causes one. */
  #recoveries = 0;
  /** The number of entries that the replica has, durable or not. Null until it knows this epoch. */
  #mirrored: number | null = null;
  /** The number of entries that the replica has confirmed. */
  #confirmed = 0;
  #sent = 0;
  #mirrorSet = false;
  #waiting: Waiting[] = [];

  constructor(
    env: NodeEnv,
    config: MessagingConfig,
    replica: NodeId | null,
    observer: MessagingObserver | null,
  ) {
    super(env, observer?.brokerLog(env.id) ?? null);
    this.config = config;
    this.observer = observer;
    this.#replica = replica;
  }

  /**
   * Increases with every recovery, so that offsets and half ids from different epochs never mix.
   */
  protected get epoch(): number {
    return this.env.incarnation * MAX_EPOCHS_PER_INCARNATION + this.#recoveries;
  }

  /** Clears the state that is derived from the log. */
  protected abstract forget(): void;
  /** Applies a log record to the state. */
  protected abstract apply(record: BrokerRecord): void;
  /** Called when the log is complete, to resume the work that was in progress. */
  protected abstract serve(): void;
  protected abstract handle(from: NodeId, message: Message): void;

  protected override replay(entries: readonly Entry[]): void {
    this.forget();
    this.#recoveries += 1;
    this.#confirmed = 0;
    this.#entries = [...entries];
    this.#serving = false;
    this.#mirrored = null;
    this.#waiting = [];
    this.#mirrorSet = false;
    for (const { record } of entries) this.apply(record);
  }

  protected override resume(): void {
    if (this.#replica === null) {
      this.#begin();
      return;
    }
    this.#align();
    if (this.config.replication === 'async')
      this.env.setTimer('give-up-alignment', this.config.alignTimeoutUs);
  }

  #begin(): void {
    if (this.#serving) return;
    this.#serving = true;
    this.serve();
  }

  protected write(record: BrokerRecord): void {
    const entry = { epoch: this.epoch, record };
    this.#entries.push(entry);
    this.apply(record);
    this.log.append(entry);
    if (this.#mirrored === null || this.#mirrorSet) return;
    this.#mirrorSet = true;
    this.env.setTimer('mirror', 0);
  }

  protected override receive(from: NodeId, message: Message): void {
    if (message.type === 'Aligned') this.#aligned(message as Aligned);
    else if (message.type === 'Replicated') this.#replicated(message as Replicated);
    else if (this.#serving) this.handle(from, message);
  }

  /** Handles the replication timers. */
  protected mirrorTimeout(purpose: string): void {
    if (purpose === 'align' && this.#mirrored === null) this.#align();
    else if (purpose === 'give-up-alignment') this.#begin();
    else if (purpose === 'mirror') {
      this.#mirrorSet = false;
      this.#mirror(false);
    } else if (purpose === 'mirror-again' && this.#mirrored !== null) {
      if (this.countReplicated(this.#mirrored) < this.#entries.length) {
        this.#sent = this.#mirrored;
        this.#mirror(false);
      }
    }
  }

  /** An alignment shows which entries the replica has, but only a confirmation ends the retries. */
  protected countReplicated(mirrored: number): number {
    return Math.min(mirrored, this.#confirmed);
  }

  #align(): void {
    this.transmit(this.#replica!, { type: 'Align', epoch: this.epoch });
    this.env.setTimer('align', RETRY_US);
  }

  /**
   * Reconciles the logs. The replica may have extra entries that this disk lost, or diverging
   * entries if it was unreachable at the time.
   */
  #aligned({ epoch, entries }: Aligned): void {
    if (epoch !== this.epoch || this.#mirrored !== null) return;
    const common = commonLength(this.#entries, entries);
    if (!this.#serving && common === this.#entries.length)
      for (const entry of entries.slice(common)) {
        this.#entries.push(entry);
        this.apply(entry.record);
        this.log.append(entry);
      }
    const had = commonLength(this.#entries, entries);
    this.#mirrored = had;
    this.#sent = had;
    this.#mirror(true);
    this.log.force(() => {
      this.#begin();
    });
  }

  #mirror(first: boolean): void {
    if (this.#mirrored === null) return;
    const from = this.#sent;
    const entries = this.#entries.slice(from);
    this.#sent = this.#entries.length;
    this.transmit(this.#replica!, { type: 'Replicate', epoch: this.epoch, from, entries, first });
    this.env.setTimer('mirror-again', RETRY_US);
  }

  #replicated({ epoch, count, aligned }: Replicated): void {
    if (epoch !== this.epoch || this.#mirrored === null) return;
    if (!aligned) {
      this.#mirrored = null;
      this.#align();
      return;
    }
    this.#mirrored = this.countMirrored(this.#mirrored, count);
    if (count <= this.#confirmed) return;
    this.#confirmed = count;
    const safe = this.#waiting.filter((waiting) => waiting.count <= count);
    this.#waiting = this.#waiting.filter((waiting) => waiting.count > count);
    for (const { then } of safe) then();
  }

  /** The count falls if the replica has lost entries, and it would reject a gap forever. */
  protected countMirrored(_known: number, reported: number): number {
    return reported;
  }

  /**
   * Calls `then` once the log is as durable as configured. `SYNC_FLUSH` waits for the fsync and
   * `ASYNC_FLUSH` does not. Synchronous replication also waits for the replica, without a timeout.
   */
  protected whenDurable(then: () => void): void {
    const flushed = this.awaitsReplica() ? this.#whenConfirmed(this.#entries.length, then) : then;
    if (this.config.flush === 'sync') this.log.force(flushed);
    else flushed();
  }

  /** Wraps `then` so that it runs once the replica has confirmed `count` entries. */
  #whenConfirmed(count: number, then: () => void): () => void {
    return () => {
      if (this.#confirmed >= count) then();
      else this.#waiting.push({ count, then });
    };
  }

  /** Returns whether the replica has not confirmed all entries yet. */
  protected replicaLags(): boolean {
    return this.awaitsReplica() && this.#confirmed < this.#entries.length;
  }

  /** Returns true for synchronous replication (`SYNC_MASTER`). */
  protected awaitsReplica(): boolean {
    return this.#replica !== null && this.config.replication === 'sync';
  }

  protected transmit(to: NodeId, message: MessagingMessage): void {
    this.observer?.sending(this.env.id, to, message);
    this.env.send(to, message);
  }
}

/**
 * Returns the length of the common prefix of two logs. An epoch writes each position only once, so
 * comparing epochs is enough.
 */
export function commonLength(a: readonly Entry[], b: readonly Entry[]): number {
  const maxLength = Math.min(a.length, b.length);
  for (let length = maxLength; length > 0; length -= 1)
    if (a[length - 1]!.epoch === b[length - 1]!.epoch) return length;
  return 0;
}
