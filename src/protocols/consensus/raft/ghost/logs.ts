import { aboutEntry } from '../../../kit/violation-subject.ts';
import { INNER_STATE } from '../../../../sim/index.ts';
import { fact } from '../../../../checker/index.ts';
import { sameEntry, type Entry } from '../entry.ts';
import type { RaftView } from '../observer.ts';
import type { Committed } from './committed.ts';
import type { ViolationReporter } from './violation-reporter.ts';

interface Seen {
  readonly entry: Entry;
  /**
   * Term of the previous entry. Because every entry is checked, (index, term) identifies the whole
   * prefix.
   */
  readonly prevTerm: number;
  /** Entry of an earlier term at the same index. */
  earlier: Seen | undefined;
}

/** Checks Log Matching and the rules for appending and truncating entries (Raft Figure 3, §5.3). */
export class Logs {
  readonly #reporter: ViolationReporter;
  readonly #committed: Committed;
  /**
   * Entries by log index. Each list is sorted by descending term, so that equal states hash
   * equally.
   */
  readonly #seen: (Seen | undefined)[] = [];

  [INNER_STATE](): unknown {
    return [this.#seen];
  }

  constructor(reporter: ViolationReporter, committed: Committed) {
    this.#reporter = reporter;
    this.#committed = committed;
  }

  appended(node: RaftView, entry: Entry, prevTerm: number): void {
    const { index, term } = entry;
    let seen = this.#seen[index];
    while (seen !== undefined && seen.entry.term > term) seen = seen.earlier;
    if (seen?.entry.term !== term) this.#add(entry, prevTerm);
    else if (seen.prevTerm !== prevTerm || !sameEntry(seen.entry, entry))
      this.#reportMismatch(node, entry, prevTerm, seen);
    if (index !== node.log.lastIndex || term < prevTerm || term > node.currentTerm)
      this.#reportBadShape(node, entry, prevTerm);
  }

  #add(entry: Entry, prevTerm: number): void {
    const { index, term } = entry;
    let later: Seen | undefined;
    let earlier = this.#seen[index];
    while (earlier !== undefined && earlier.entry.term > term) {
      later = earlier;
      earlier = earlier.earlier;
    }
    const seen: Seen = { entry, prevTerm, earlier };
    if (later === undefined) this.#seen[index] = seen;
    else later.earlier = seen;
  }

  #reportMismatch(node: RaftView, entry: Entry, prevTerm: number, seen: Seen): void {
    const { index, term } = entry;
    const name = this.#reporter.name(node.id);
    const same = sameEntry(seen.entry, entry);
    this.#reporter.violated(
      'log-matching',
      [node.id],
      aboutEntry(
        index,
        fact`${name} stored an entry of term ${term} at index ${index} whose content or predecessor differs from another server's entry with the same index and term.`,
      ),
      [
        fact`${name} has "${this.#reporter.text(entry)}" after an entry of term ${prevTerm}`,
        fact`first seen as "${this.#reporter.text(seen.entry)}" after an entry of term ${seen.prevTerm}`,
        same
          ? fact`the consistency check accepted an entry whose predecessor does not match`
          : fact`a leader created two entries with the same index and term`,
      ],
    );
  }

  #reportBadShape(node: RaftView, entry: Entry, prevTerm: number): void {
    this.#reporter.violated(
      'log-shape',
      [node.id],
      aboutEntry(
        entry.index,
        fact`${this.#reporter.name(node.id)} stored an entry with index ${entry.index} and term ${entry.term} at an invalid position in its log.`,
      ),
      [
        fact`its log ends at ${node.log.lastIndex}, the previous entry has term ${prevTerm}, and the current term is ${node.currentTerm}`,
      ],
    );
  }

  /** Called before the entries from `fromIndex` onward are removed. */
  truncating(node: RaftView, fromIndex: number): void {
    const name = this.#reporter.name(node.id);
    if (node.role === 'leader')
      this.#reporter.violated(
        'leader-append-only',
        [node.id],
        aboutEntry(
          fromIndex,
          fact`${name} truncated its log from index ${fromIndex} while it was leader of term ${node.currentTerm}.`,
        ),
        [fact`a leader never overwrites or deletes entries of its own log (Raft Figure 3)`],
      );
    const committed = this.#committed.entryAt(fromIndex);
    const entry = node.log.at(fromIndex);
    const removesCommitted =
      fromIndex <= node.commitIndex ||
      (committed !== undefined &&
        entry !== undefined &&
        committed.term === entry.term &&
        // A server that still follows an earlier leader was not part of the commit quorum, so it
        // may drop the entry.
        node.currentTerm >= this.#committed.committedInTerm(fromIndex));
    if (!removesCommitted) return;
    this.#reporter.violated(
      'committed-never-removed',
      [node.id],
      aboutEntry(
        fromIndex,
        fact`${name} removed the committed entry at index ${fromIndex} (term ${entry?.term ?? 0}).`,
      ),
      [
        this.#committed.describe(fromIndex),
        fact`${name} is in term ${node.currentTerm} with commit index ${node.commitIndex}`,
      ],
    );
  }
}
