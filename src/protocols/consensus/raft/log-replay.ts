import { TORN_RECORD } from '../../../sim/index.ts';
import type { Entry } from './entry.ts';
import type { Snapshot } from './storage.ts';

/** First record of a log segment, which identifies the entry that precedes the segment. */
export interface SegmentHeader {
  readonly baseIndex: number;
  readonly baseTerm: number;
  /** The boot count of the process that wrote the segment. */
  readonly boot: number;
}

export type SegmentRecord = SegmentHeader | Entry | typeof TORN_RECORD;

/**
 * Rebuilds the log from its segments in write order. An entry is accepted only if its predecessor
 * is present with the expected term, so the entries after a write that a power loss dropped are
 * discarded.
 */
export class LogReplay {
  readonly #snapshot: Snapshot | null;
  #baseIndex = 0;
  #baseTerm = 0;
  #boot = 0;
  #started = false;
  #entries: Entry[] = [];

  constructor(snapshot: Snapshot | null) {
    this.#snapshot = snapshot;
  }

  segment(records: readonly SegmentRecord[]): void {
    const header = records[0]!;
    if (header === TORN_RECORD || 'index' in header || this.isStale(header)) return;
    this.#boot = header.boot;
    if (!this.#follows(header)) return;
    this.#started = true;
    for (let i = 1; i < records.length; i += 1) {
      const record = records[i]!;
      if (record !== TORN_RECORD && 'index' in record) this.#take(record);
    }
  }

  /**
   * A power loss can drop one segment and keep the next. A later process then fills the gap, and the
   * segment after it holds older entries than its number suggests.
   */
  protected isStale({ boot }: SegmentHeader): boolean {
    return boot < this.#boot;
  }

  /**
   * A segment that starts at index 0 or within the snapshot needs no predecessor. The segment before
   * it may belong to a snapshot that a power loss dropped.
   */
  protected mayRestartLog({ baseIndex }: SegmentHeader, snapshot: Snapshot | null): boolean {
    return baseIndex <= (snapshot?.lastIncludedIndex ?? 0);
  }

  /** Returns true if a segment with this header continues the replayed log or starts a new one. */
  #follows(header: SegmentHeader): boolean {
    const { baseIndex, baseTerm } = header;
    if (this.#started && this.#termAt(baseIndex) === baseTerm) return true;
    if (this.#started && !this.mayRestartLog(header, this.#snapshot)) return false;
    this.#baseIndex = baseIndex;
    this.#baseTerm = baseTerm;
    this.#entries = [];
    return true;
  }

  #take(entry: Entry): void {
    const known = this.#termAt(entry.index);
    if (known !== entry.term && entry.index <= this.#baseIndex) {
      // This entry overwrote the base of the first segment. Its own predecessor is in the snapshot.
      this.#baseIndex = entry.index - 1;
      this.#baseTerm = entry.prevTerm;
      this.#entries = [entry];
      return;
    }
    if (known === entry.term || this.#termAt(entry.index - 1) !== entry.prevTerm) return;
    if (known !== undefined) this.#entries.length = entry.index - this.#baseIndex - 1;
    this.#entries.push(entry);
  }

  #termAt(index: number): number | undefined {
    if (index === this.#baseIndex) return this.#baseTerm;
    return this.#entries[index - this.#baseIndex - 1]?.term;
  }

  /**
   * Returns the entries after the snapshot, or none if the log does not reach or match the
   * snapshot.
   */
  entries(): Entry[] {
    const snapshot = this.#snapshot;
    if (snapshot === null) return this.#baseIndex === 0 ? this.#entries : [];
    const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
    if (this.#termAt(index) !== term) return [];
    return this.#entries.slice(index - this.#baseIndex);
  }
}
