import type { NodeId } from '../../../sim/engine/env.ts';
import { INNER_STATE, type WithInnerState } from '../../../sim/engine/inner-state.ts';
import type { RaftMessage } from './messages.ts';

export interface HeldMessage {
  /** Number of the last write that must be durable before this goes out. */
  readonly write: number;
  readonly to: NodeId;
  readonly message: RaftMessage;
}

interface SyncUnderWay {
  readonly write: number;
  /** Last log index it makes durable; lowered when the log is truncated meanwhile. */
  logIndex: number;
}

/** What of a server's writes is on its disk, which syncs are under way, and the messages that wait for them. */
export class Durability implements WithInnerState {
  /** Last index whose entry is known to be on this server's disk. */
  logIndex = 0;
  /** Writes handed to the disk so far; a write is known by its number. */
  #written = 0;
  /** The last write that a sync under way or ended covers. */
  #covered = 0;
  #durable = 0;
  /** The write that makes the current term durable. */
  #termWrite = 0;
  #lastToken = 0;
  readonly #syncs: SyncUnderWay[] = [];
  readonly #held: HeldMessage[] = [];

  /** How many writes there ever were decides nothing: only what is still to become durable does. */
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

  /** Something was handed to the disk. Returns its number. */
  wrote(): number {
    this.#written += 1;
    return this.#written;
  }

  /** The current term and vote were handed to the disk. Returns the write's number. */
  wroteTerm(): number {
    this.#termWrite = this.wrote();
    return this.#termWrite;
  }

  get lastWrite(): number {
    return this.#written;
  }

  isDurable(write: number): boolean {
    return write <= this.#durable;
  }

  /** Whether everything written is durable. */
  get complete(): boolean {
    return this.#durable === this.#written;
  }

  /** Whether the current term and vote are durable. */
  get termComplete(): boolean {
    return this.#termWrite <= this.#durable;
  }

  /** Whether a sync is under way. */
  get syncing(): boolean {
    return this.#syncs.length > 0;
  }

  /** Keeps a message until everything written so far is durable. */
  hold(to: NodeId, message: RaftMessage): void {
    this.#held.push({ write: this.#written, to, message });
  }

  /** Keeps a message until the current term is durable. */
  holdForTerm(to: NodeId, message: RaftMessage): void {
    this.#held.push({ write: this.#termWrite, to, message });
  }

  /** Takes the oldest message that need not wait any longer; undefined: there is none. */
  release(): HeldMessage | undefined {
    const held = this.#held;
    return held.length > 0 && this.isDurable(held[0]!.write) ? held.shift() : undefined;
  }

  /**
   * Begins a sync of a log that ends at `lastIndex`, unless all is covered, or `limit` of them are under way and the next
   * should wait. Returns its token, or 0.
   */
  beginSync(lastIndex: number, limit: number): number {
    if (this.#written === this.#covered || this.#syncs.length >= limit) return 0;
    this.#covered = this.#written;
    this.#syncs.push({ write: this.#written, logIndex: lastIndex });
    this.#lastToken += 1;
    return this.#lastToken;
  }

  /** The oldest sync has succeeded. */
  endSync(): void {
    const sync = this.#syncs.shift();
    if (sync === undefined) throw new Error('a sync ended that was never started');
    this.#durable = sync.write;
    this.logIndex = Math.max(this.logIndex, sync.logIndex);
  }

  /** Entries from `index` on were removed: a sync under way no longer makes anything there durable. */
  forget(index: number): void {
    this.logIndex = Math.min(this.logIndex, index - 1);
    for (const sync of this.#syncs) sync.logIndex = Math.min(sync.logIndex, index - 1);
  }
}
