import { CHECK_INVARIANTS, invariant } from '../engine/invariant.ts';
import type { RandomStream } from '../engine/random.ts';

/** Linux commits what is older than this (`commit=5`). */
const COMMIT_AFTER_US = 5_000_000;

/** One change of folders or attributes: it is on the disk as a whole or not at all. */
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

/** The changes that are not yet on the disk, oldest first. They reach it in this order. */
export class Journal {
  #entries: JournalEntry[] = [];
  /** Entries ever made; entry number k is `#entries[k - #committed]`. */
  #written = 0;
  #committed = 0;

  /** `undo` puts back what was before; it is called with all later changes undone. */
  add(atUs: number, undo: () => void, onCommit: (() => void) | null = null): JournalEntry {
    this.commitOld(atUs);
    const entry = new JournalEntry(atUs, undo, onCommit);
    this.#entries.push(entry);
    this.#written += 1;
    return entry;
  }

  /** How many changes there were so far: what a sync that begins now covers. */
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

  /** The power goes: a drawn number of the oldest changes had been committed. Returns how many are lost. */
  losePower(nowUs: number, stream: RandomStream | null): number {
    this.commitOld(nowUs);
    const waiting = this.#entries.length;
    const kept = stream === null || waiting === 0 ? 0 : stream.below(waiting + 1);
    this.commit(this.#committed + kept);
    for (const entry of this.#entries.reverse()) entry.undo();
    this.forget();
    return waiting - kept;
  }

  /** All is on the disk, or the disk is another one. */
  forget(): void {
    this.#entries = [];
    this.#committed = this.#written;
  }
}
