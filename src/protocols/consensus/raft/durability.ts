import { INNER_STATE, type NodeId, type WithInnerState } from '../../../sim/index.ts';
import type { RaftMessage } from './messages.ts';

export interface HeldMessage {
  /** Sequence number of the last write that must be durable before the message is sent. */
  readonly write: number;
  readonly to: NodeId;
  readonly message: RaftMessage;
}

interface PendingSync {
  readonly write: number;
  /** Last log index that this fsync makes durable. A truncation during the fsync lowers it. */
  logIndex: number;
}

/**
 * Tracks which of a server's writes are durable, the fsyncs in flight, and the messages that wait
 * for them.
 */
export class Durability implements WithInnerState {
  /** Last log index that is known to be durable on this server. */
  logIndex = 0;
  /** Number of writes so far, which is also the sequence number of the last write. */
  #written = 0;
  /** Last write that a started or completed fsync covers. */
  #covered = 0;
  #durable = 0;
  /** Sequence number of the write that persists the current term. */
  #termWrite = 0;
  #lastToken = 0;
  readonly #syncs: PendingSync[] = [];
  readonly #held: HeldMessage[] = [];

  /**
   * Uses offsets from the last durable write, because the absolute counts do not affect behavior.
   */
  [INNER_STATE](): unknown {
    const left = ({ write }: { readonly write: number }): number => write - this.#durable;
    return [
      this.#written - this.#durable,
      this.#written - this.#covered,
      Math.max(0, this.#termWrite - this.#durable),
      this.#syncs.map((sync) => [left(sync), sync.logIndex]),
      this.#held.map((held) => [left(held), held.to, held.message]),
    ];
  }

  /** Records a write and returns its sequence number. */
  recordWrite(): number {
    this.#written += 1;
    return this.#written;
  }

  /** Records a write of the term and vote, and returns its sequence number. */
  recordTermWrite(): number {
    this.#termWrite = this.recordWrite();
    return this.#termWrite;
  }

  get lastWrite(): number {
    return this.#written;
  }

  isDurable(write: number): boolean {
    return write <= this.#durable;
  }

  /** True if every write is durable. */
  get complete(): boolean {
    return this.#durable === this.#written;
  }

  /** True if the current term and vote are durable. */
  get termComplete(): boolean {
    return this.#termWrite <= this.#durable;
  }

  /** True while an fsync is in flight. */
  get syncing(): boolean {
    return this.#syncs.length > 0;
  }

  /** Queues a message until all writes so far are durable. */
  hold(to: NodeId, message: RaftMessage): void {
    this.#held.push({ write: this.#written, to, message });
  }

  /** Queues a message until the current term is durable. */
  holdForTerm(to: NodeId, message: RaftMessage): void {
    this.#held.push({ write: this.#termWrite, to, message });
  }

  /** Removes and returns the oldest queued message if it may now be sent, otherwise undefined. */
  release(): HeldMessage | undefined {
    const held = this.#held;
    return held.length > 0 && this.isDurable(held[0]!.write) ? held.shift() : undefined;
  }

  /**
   * Starts an fsync of a log that ends at `lastIndex` and returns its token. Returns 0 if every
   * write is already covered or `limit` fsyncs are in flight.
   * @param isForced The store has writes of its own, which no message waits for.
   */
  beginSync(lastIndex: number, limit: number, isForced = false): number {
    const isCovered = this.#written === this.#covered && !isForced;
    if (isCovered || this.#syncs.length >= limit) return 0;
    this.#covered = this.#written;
    this.#syncs.push({ write: this.#written, logIndex: lastIndex });
    this.#lastToken += 1;
    return this.#lastToken;
  }

  /** Records that the oldest fsync has succeeded. */
  endSync(): void {
    const sync = this.#syncs.shift();
    if (sync === undefined) throw new Error('an fsync completed that was never started');
    this.#durable = sync.write;
    this.logIndex = Math.max(this.logIndex, sync.logIndex);
  }

  /**
   * Records a truncation at `index`. No fsync in flight can make entries from there onward durable.
   */
  forget(index: number): void {
    this.logIndex = Math.min(this.logIndex, index - 1);
    for (const sync of this.#syncs) sync.logIndex = Math.min(sync.logIndex, index - 1);
  }
}
