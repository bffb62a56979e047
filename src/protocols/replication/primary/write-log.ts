import type { Position } from '../messages.ts';
import type { Entry } from './entry.ts';

/** Start of an epoch in the log. `length` is the number of writes before it. */
export type EpochStart = Position;

/**
 * Number of fractional epochs per election epoch. Each restart of an unreplaced primary uses one of
 * them.
 */
const MAX_RESTARTS = 1_000;

/** Returns the next epoch that a replica may claim in an election. */
export function epochAfter(epoch: number): number {
  return Math.floor(epoch) + 1;
}

/**
 * Returns the epoch for a primary that restarts. It needs a new one because its disk may have lost
 * writes.
 */
export function afterRestart(epoch: number): number {
  return (Math.round(epoch * MAX_RESTARTS) + 1) / MAX_RESTARTS;
}

/**
 * The ordered log of writes. Each epoch has one primary, which only appends, so two logs agree on
 * all entries of an epoch that both have.
 */
export class WriteLog {
  readonly #entries: Entry[] = [];
  readonly #starts: EpochStart[] = [];
  /** Identity token that stays the same while entries are only appended. */
  lineage = {};

  get length(): number {
    return this.#entries.length;
  }

  get starts(): readonly EpochStart[] {
    return this.#starts;
  }

  get end(): Position {
    return { epoch: this.epochAt(this.length), length: this.length };
  }

  /** Returns the epoch of the write at this 1-based position, or 0 for position 0. */
  epochAt(length: number): number {
    return this.#entries[length - 1]?.epoch ?? 0;
  }

  has({ epoch, length }: Position): boolean {
    return length <= this.length && this.epochAt(length) === epoch;
  }

  at(index: number): Entry {
    return this.#entries[index]!;
  }

  append(entry: Entry): void {
    if (entry.epoch !== this.epochAt(this.length))
      this.#starts.push({ epoch: entry.epoch, length: this.length });
    this.#entries.push(entry);
  }

  /** Returns the writes after the first `length`, up to position `end`. */
  after(length: number, end?: number): readonly Entry[] {
    return this.#entries.slice(length, end);
  }

  /** Truncates the log to `length` writes and returns the removed ones. */
  cut(length: number): readonly Entry[] {
    if (length >= this.length) return [];
    this.lineage = {};
    while ((this.#starts.at(-1)?.length ?? -1) >= length) this.#starts.pop();
    return this.#entries.splice(length);
  }

  /**
   * Returns the length of the common prefix with another log, given its epoch starts and its
   * length.
   */
  commonWith(starts: readonly EpochStart[], length: number): number {
    let common = 0;
    for (const [i, start] of this.#starts.entries()) {
      if (starts[i]?.epoch !== start.epoch) break;
      const ours = this.#starts[i + 1]?.length ?? this.length;
      const theirs = starts[i + 1]?.length ?? length;
      common = Math.min(ours, theirs);
      if (ours !== theirs) break;
    }
    return common;
  }
}
