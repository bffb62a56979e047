// The locks of a database file. As with POSIX locks, they belong to the inode and end with their
// process. See https://sqlite.org/lockingv3.html and https://sqlite.org/walformat.html.

const [NONE, SHARED, RESERVED, PENDING, EXCLUSIVE] = [0, 1, 2, 3, 4];
const [SLOT_UNLOCK, SLOT_EXCLUSIVE] = [1, 8];

export interface LockOwner {
  readonly node: string;
  readonly isAlive: boolean;
}

const locksByInode = new WeakMap<object, Set<FileLock>>();

/** The locks that one connection holds on one file. */
export class FileLock {
  readonly owner: LockOwner;
  readonly #all: Set<FileLock>;
  #level = NONE;
  /** Bit masks of the lock slots of the WAL index. */
  #sharedSlots = 0;
  #exclusiveSlots = 0;

  constructor(inode: object, owner: LockOwner) {
    this.owner = owner;
    this.#all = locksByInode.get(inode) ?? new Set();
    locksByInode.set(inode, this.#all.add(this));
    for (const lock of this.#all) if (!lock.owner.isAlive) this.#all.delete(lock);
  }

  /** Returns the conflicting locks. The lock is acquired if there are none. */
  acquire(level: number): FileLock[] {
    if (this.#level >= level) return [];
    const lowestConflict = level === SHARED ? PENDING : level === RESERVED ? RESERVED : SHARED;
    const conflicts = this.#findOthers((other) => other.#level >= lowestConflict);
    if (conflicts.length === 0) this.#level = level;
    // A writer that waits for readers keeps new readers out.
    else if (level === EXCLUSIVE && conflicts.every((other) => other.#level < PENDING))
      this.#level = PENDING;
    return conflicts;
  }

  releaseTo(level: number): void {
    this.#level = Math.min(this.#level, level);
  }

  /** Whether any connection is writing to the file, or about to. */
  get isReserved(): boolean {
    return (
      this.#level >= RESERVED || this.#findOthers((other) => other.#level >= RESERVED).length > 0
    );
  }

  /** Locks or unlocks slots of the WAL index, and returns the conflicting locks. */
  changeSlots(first: number, count: number, flags: number): FileLock[] {
    const slots = ((1 << count) - 1) << first;
    if (flags & SLOT_UNLOCK) {
      this.#sharedSlots &= ~slots;
      this.#exclusiveSlots &= ~slots;
      return [];
    }
    const isExclusive = (flags & SLOT_EXCLUSIVE) !== 0;
    const conflicts = this.#findOthers(
      (other) => ((other.#exclusiveSlots | (isExclusive ? other.#sharedSlots : 0)) & slots) !== 0,
    );
    if (conflicts.length > 0) return conflicts;
    if (isExclusive) this.#exclusiveSlots |= slots;
    else this.#sharedSlots |= slots;
    return [];
  }

  releaseSlots(): void {
    this.#sharedSlots = 0;
    this.#exclusiveSlots = 0;
  }

  close(): void {
    this.#all.delete(this);
  }

  #findOthers(matches: (other: FileLock) => boolean): FileLock[] {
    return [...this.#all].filter(
      (other) => other !== this && other.owner.isAlive && matches(other),
    );
  }
}
