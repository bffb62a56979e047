import { CHECK_INVARIANTS, invariant } from '../engine/invariant.ts';
import type { RandomStream } from '../engine/random.ts';

/**
 * XFS forces its log every 30 s (`fs.xfs.xfssyncd_centisecs` in Documentation/admin-guide/xfs.rst).
 * ext4 commits sooner, after 5 s.
 */
const COMMIT_AFTER_US = 30_000_000;

/** One atomic change of directory entries or file attributes. */
export class JournalEntry {
  readonly atUs: number;
  isCommitted = false;
  readonly #undo: () => void;
  readonly #onCommit: (() => void) | null;

  constructor(atUs: number, undo: () => void, onCommit: (() => void) | null) {
    this.atUs = atUs;
    this.#undo = undo;
    this.#onCommit = onCommit;
  }

  commit(): void {
    this.isCommitted = true;
    this.#onCommit?.();
  }

  undo(): void {
    this.#undo();
  }
}

/** The uncommitted metadata changes, oldest first. They reach the disk in this order. */
export class Journal {
  #entries: JournalEntry[] = [];
  /** The total number of entries added. Entry number `k` is `#entries[k - #committed]`. */
  #written = 0;
  #committed = 0;

  /**
   * Adds a change. `undo` reverts it, and is only called after all later changes have been
   * reverted.
   */
  add(atUs: number, undo: () => void, onCommit: (() => void) | null = null): JournalEntry {
    this.commitOld(atUs);
    const entry = new JournalEntry(atUs, undo, onCommit);
    this.#entries.push(entry);
    this.#written += 1;
    return entry;
  }

  /** Returns the total number of changes so far, all of which a sync that starts now covers. */
  written(): number {
    return this.#written;
  }

  commit(through: number): void {
    if (CHECK_INVARIANTS) {
      invariant(through <= this.#written, 'journal: committed <= written');
      invariant(
        this.#entries.length === this.#written - this.#committed,
        'journal: entries = written - committed',
      );
    }
    const count = through - this.#committed;
    if (count <= 0) return;
    for (const entry of this.#entries.splice(0, count)) entry.commit();
    this.#committed = through;
  }

  commitOld(nowUs: number): void {
    let count = 0;
    while ((this.#entries[count]?.atUs ?? Infinity) <= nowUs - COMMIT_AFTER_US) count += 1;
    this.commit(this.#committed + count);
  }

  /**
   * Applies a power loss: commits a random prefix of the entries and reverts the rest. Returns the
   * number reverted.
   */
  losePower(nowUs: number, stream: RandomStream | null): number {
    this.commitOld(nowUs);
    const waiting = this.#entries.length;
    const surviving = stream === null || waiting === 0 ? 0 : stream.below(waiting + 1);
    this.commit(this.#committed + surviving);
    for (const entry of this.#entries.reverse()) entry.undo();
    this.clear();
    return waiting - surviving;
  }

  /** Discards the pending entries without committing or reverting them. */
  clear(): void {
    this.#entries = [];
    this.#committed = this.#written;
  }
}
