import { CHECK_INVARIANTS, invariant } from '../../../sim/index.ts';
import { Store, type Effect } from './store.ts';
import type { Document, Special, Value } from './values.ts';

/**
 * The changes of a transaction, or of a command between two yields. Entries are immutable, and
 * members share them.
 */
export interface OplogEntry {
  /** The position in the oplog, from 1. */
  readonly index: number;
  readonly term: number;
  /** The cluster time of the last effect: `seconds << 32 | increment`. */
  readonly time: bigint;
  readonly wallMs: number;
  /** Empty for a no-op. */
  readonly effects: readonly Effect[];
  readonly transaction: { readonly lsid: Document; readonly txnNumber: Value } | null;
}

export function toTimestamp(time: bigint): Special {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64LE(time);
  return { kind: 'timestamp', of: bytes.toString('hex') };
}

export const fromTimestamp = ({ of }: Special): bigint =>
  Buffer.from(String(of), 'hex').readBigUInt64LE();

/** Returns the cluster time of `effects[position]`. The effects of a transaction share one. */
export function getEffectTime(
  { time, effects, transaction }: OplogEntry,
  position: number,
): bigint {
  return transaction === null ? time - BigInt(effects.length - 1 - position) : time;
}

/** A store that is brought up to an entry only when a command reads it. */
interface View {
  readonly store: Store;
  index: number;
}

/** A member's oplog, and the data as of its last entry, its majority point or any other entry. */
export class Oplog {
  readonly #entries: OplogEntry[];
  #committedIndex = 0;
  #appliedIndex = 0;
  #latest: View = { store: new Store(), index: 0 };
  #majority: View = { store: new Store(), index: 0 };
  #snapshot: View | null = null;

  /** The first entry is the one with which the replica set was initiated, at `wallMs`. */
  constructor(wallMs: number) {
    const time = BigInt(Math.floor(wallMs / 1_000)) << 32n;
    this.#entries = [{ index: 0, term: 0, time, wallMs, effects: [], transaction: null }];
  }

  get last(): OplogEntry {
    return this.#entries.at(-1)!;
  }

  /** The last entry that reads see. On a secondary, it lags behind `last`. */
  get applied(): OplogEntry {
    return this.#entries[this.#appliedIndex]!;
  }

  /** The last committed entry that reads see. */
  get visible(): OplogEntry {
    return this.#entries[Math.min(this.#committedIndex, this.#appliedIndex)]!;
  }

  /** The majority point: the last entry that this member knows can never be rolled back. */
  get committed(): OplogEntry {
    return this.#entries[this.#committedIndex]!;
  }

  at(index: number): OplogEntry | undefined {
    return this.#entries[index];
  }

  /** Returns up to `limit` entries that follow `index`. */
  getEntriesAfter(index: number, limit = Infinity): readonly OplogEntry[] {
    return this.#entries.slice(index + 1, index + 1 + limit);
  }

  /** Returns the index of the last entry that is not later than `time`, or 0. */
  findIndexAt(time: bigint): number {
    return Math.max(
      0,
      this.#entries.findLastIndex((entry) => entry.time <= time),
    );
  }

  /** Appends an entry from the journal or from another member. */
  append(entry: OplogEntry): void {
    if (CHECK_INVARIANTS) {
      invariant(entry.index === this.last.index + 1, 'MongoDB: index of an entry = last index + 1');
      invariant(this.last.term <= entry.term, 'MongoDB: terms in an oplog never decrease');
    }
    this.#entries.push(entry);
  }

  /** Appends an entry whose effects a command has already applied to the latest store. */
  appendApplied(entry: OplogEntry): void {
    if (CHECK_INVARIANTS)
      invariant(this.applied === this.last, 'MongoDB: applied = written on a primary');
    this.getLatestStore();
    this.append(entry);
    this.#latest.index = entry.index;
    this.#appliedIndex = entry.index;
  }

  applyUpTo(index: number): void {
    this.#appliedIndex = index;
  }

  commit(index: number): void {
    this.#committedIndex = Math.max(this.#committedIndex, index);
  }

  /** Removes the entries that follow `index`, and undoes their effects. */
  rollBackTo(index: number): void {
    this.#latest = { store: new Store(), index: 0 };
    this.#entries.length = index + 1;
    this.#appliedIndex = index;
    // Committed entries are only lost with the disks that held them.
    if (index >= this.#committedIndex) return;
    this.#committedIndex = index;
    this.#majority = { store: new Store(), index: 0 };
    this.#snapshot = null;
  }

  getLatestStore(): Store {
    return this.#advance(this.#latest, this.#appliedIndex);
  }

  getCommittedStore(): Store {
    return this.#advance(this.#majority, this.visible.index);
  }

  /** Returns the data as of a committed entry. The result never changes. */
  getStoreAt(index: number): Store {
    if (this.#snapshot?.index === index) return this.#snapshot.store;
    const base = [this.#majority, this.#snapshot].find((one) => one !== null && one.index <= index);
    this.#snapshot = {
      store: base?.store.copy() ?? new Store(),
      index: base?.index ?? 0,
    };
    return this.#advance(this.#snapshot, index);
  }

  #advance(view: View, index: number): Store {
    while (view.index < index) {
      view.index += 1;
      for (const effect of this.#entries[view.index]!.effects) view.store.apply(effect);
    }
    return view.store;
  }
}
