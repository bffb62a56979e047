import { INNER_STATE, type NodeId } from '../../../../sim/index.ts';
import type { Entry } from '../entry.ts';
import type { RaftLog } from '../log.ts';

interface HardStateWrite {
  readonly kind: 'state';
  readonly term: number;
  readonly votedFor: NodeId | null;
}

interface SnapshotWrite {
  readonly kind: 'snapshot';
  readonly index: number;
  readonly keepsSuffix: boolean;
}

/**
 * A pending write: an entry is an append, a number is a truncation index, and null marks the end of
 * one fsync.
 */
type Write = Entry | number | HardStateWrite | SnapshotWrite | null;

/**
 * Ghost state with the writes of one server that are guaranteed durable. Votes and acknowledgements
 * are checked against it.
 */
export class ShadowDisk {
  term = 0;
  votedFor: NodeId | null = null;
  /** Last durable index. Entries up to `covered` are in a snapshot. */
  lastIndex = 0;
  covered = 0;
  /** True if a fault destroyed the disk, so its content is unknown. */
  lost = false;
  /** Indexed by log index. */
  readonly #entries: (Entry | undefined)[] = [];
  #pending: Write[] = [];
  /**
   * The entries after this index were being replaced at an earlier crash. One recovery may miss those
   * writes and the next find them, until an fsync has completed.
   */
  #replacedAfter = Infinity;

  [INNER_STATE](): unknown {
    return [this.#entries, this.#pending, this.#replacedAfter];
  }

  wroteState(term: number, votedFor: NodeId | null): void {
    this.#pending.push({ kind: 'state', term, votedFor });
  }

  wroteEntry(entry: Entry): void {
    this.#pending.push(entry);
  }

  wroteTruncation(fromIndex: number): void {
    this.#pending.push(fromIndex);
  }

  wroteSnapshot(index: number, keepsSuffix: boolean): void {
    this.#pending.push({ kind: 'snapshot', index, keepsSuffix });
  }

  syncIssued(): void {
    this.#pending.push(null);
  }

  syncDone(): void {
    this.#replacedAfter = Infinity;
    const pending = this.#pending;
    let i = 0;
    for (; i < pending.length; i += 1) {
      const write = pending[i];
      if (write === null || write === undefined) break;
      this.#perform(write);
    }
    if (i + 1 < pending.length) this.#pending = pending.slice(i + 1);
    // Pop one at a time, because setting the length to 0 frees memory that the next write would
    // reallocate.
    else while (pending.length > 0) pending.pop();
  }

  /** Returns true if the entry that `log` has at `index` is durable. */
  holds(index: number, log: RaftLog): boolean {
    if (index <= this.covered || index <= log.compactedIndex) return index <= this.lastIndex;
    return index <= this.lastIndex && this.#entries[index]?.term === log.termAt(index);
  }

  /** Returns the last durable entry, or undefined if there is none after the snapshot. */
  lastEntry(): Entry | undefined {
    return this.lastIndex > this.covered ? this.#entries[this.lastIndex] : undefined;
  }

  /** Returns true if this entry is durable. */
  holdsEntry(entry: Entry): boolean {
    if (entry.index <= this.covered) return true;
    return entry.index <= this.lastIndex && this.#entries[entry.index]?.term === entry.term;
  }

  /**
   * Returns the last durable index if the disk has an entry of `term` at `index` and more after it,
   * otherwise 0.
   */
  suffixAfter(index: number, term: number): number {
    const holds = index <= this.lastIndex && this.#entries[index]?.term === term;
    return holds && index > this.covered && this.lastIndex > index ? this.lastIndex : 0;
  }

  /**
   * Returns the last index that a restart must recover. Later entries were being truncated or
   * replaced by a snapshot at the crash, and those unsynced writes may have reached the disk.
   */
  mustRecover(): number {
    let minIndex = Math.min(this.lastIndex, this.#replacedAfter);
    for (const write of this.#pending)
      if (typeof write === 'number') minIndex = Math.min(minIndex, write - 1);
      else if (write !== null && 'kind' in write && write.kind === 'snapshot' && !write.keepsSuffix)
        minIndex = Math.min(minIndex, write.index);
    return minIndex;
  }

  /**
   * Records that a restart recovered `log`. Anything beyond the durable part still needs an fsync.
   */
  restarted(log: RaftLog): void {
    if (this.mustRecover() < this.lastIndex) this.#replacedAfter = this.mustRecover();
    this.#pending = [];
    let index = Math.max(this.covered, log.compactedIndex) + 1;
    const end = Math.min(this.lastIndex, log.lastIndex);
    while (index <= end && this.#entries[index]?.term === log.termAt(index)) index += 1;
    if (log.compactedIndex > this.covered)
      this.wroteSnapshot(log.compactedIndex, this.lastIndex >= log.compactedIndex);
    if (index <= this.lastIndex) this.wroteTruncation(index);
    for (; index <= log.lastIndex; index += 1) this.wroteEntry(log.at(index)!);
  }

  /** Records that a fault destroyed the disk. */
  wipe(): void {
    this.lost = true;
    this.#pending = [];
    this.term = 0;
    this.votedFor = null;
    this.lastIndex = 0;
    this.covered = 0;
  }

  #perform(write: Exclude<Write, null>): void {
    if (typeof write === 'number') this.lastIndex = Math.min(this.lastIndex, write - 1);
    else if (!('kind' in write)) {
      this.#entries[write.index] = write;
      this.lastIndex = write.index;
    } else if (write.kind === 'state') {
      this.term = write.term;
      this.votedFor = write.votedFor;
    } else {
      this.covered = Math.max(this.covered, write.index);
      if (!write.keepsSuffix) this.lastIndex = write.index;
    }
  }
}
