// Real processes share the WAL index by mapping the `-shm` file. Simulated processes cannot share
// memory, but only one of them runs at a time. So each has a copy, which it updates from the most
// recent copy before it calls SQLite.

import type { Engine } from './engine.ts';
import type { LockOwner } from './locks.ts';

const REGION_BYTES = 32_768;
/** Both copies of the index header. If they are invalid, SQLite rebuilds the index. */
const HEADER_BYTES = 96;

interface SharedIndex {
  readonly copies: Set<WalIndex>;
  mostRecent: WalIndex | null;
}

const indexesByInode = new WeakMap<object, SharedIndex>();

/** One process's copy of the WAL index of one database. */
export class WalIndex {
  /** The open files of the process that have mapped the index. */
  readonly users: Set<object> = new Set();
  readonly #engine: Engine;
  readonly #owner: LockOwner;
  readonly #shared: SharedIndex;
  readonly #onTakeOver: () => void;
  readonly #regions: number[] = [];
  #finalContents: Uint8Array[] | null = null;

  /** @param onTakeOver Called when the process learns of another process's changes. */
  constructor(inode: object, engine: Engine, owner: LockOwner, onTakeOver: () => void) {
    this.#onTakeOver = onTakeOver;
    this.#engine = engine;
    this.#owner = owner;
    const known = indexesByInode.get(inode);
    // The first process to open a database discards the index, and SQLite rebuilds it from the WAL.
    const isInUse = known !== undefined && [...known.copies].some((copy) => copy.#owner.isAlive);
    this.#shared = isInUse ? known : { copies: new Set(), mostRecent: null };
    indexesByInode.set(inode, this.#shared);
    this.#shared.copies.add(this);
    this.refresh();
  }

  /** Returns the address of a region, or 0 if it does not exist. */
  map(region: number, creates: boolean): number {
    while (creates && this.#regions.length <= region)
      this.#regions.push(this.#engine.allocate(REGION_BYTES));
    return this.#regions[region] ?? 0;
  }

  refresh(): void {
    const { mostRecent } = this.#shared;
    if (mostRecent === this) return;
    this.#shared.mostRecent = this;
    if (mostRecent === null) return;
    this.#onTakeOver();
    for (const [region, contents] of mostRecent.#read().entries()) {
      const address = this.map(region, true);
      this.#engine.bytes.set(contents, address);
      // A power loss of the other machine may have undone frames that its index lists.
      if (region === 0 && !mostRecent.#owner.isAlive)
        this.#engine.view(address, HEADER_BYTES).fill(0);
    }
  }

  close(): void {
    this.#finalContents = this.#read();
    this.#shared.copies.delete(this);
    for (const address of this.#regions) this.#engine.c.sqlite3_free(address);
  }

  #read(): Uint8Array[] {
    return (
      this.#finalContents ??
      this.#regions.map((address) => this.#engine.copyOut(address, REGION_BYTES))
    );
  }
}
