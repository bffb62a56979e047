interface Lock {
  readonly row: string;
  holder: string | null;
}

interface Waiter {
  readonly lock: Lock;
  readonly owner: string;
  readonly granted: (row: string) => void;
}

/** Exclusive row locks with a first-come queue. Who waits is a transaction's or a reader's name. */
export class RowLocks {
  readonly #locks = new Map<string, Lock>();
  /** In the order in which they were taken. */
  readonly #held: Lock[] = [];
  /** For all rows, in the order in which they came. */
  readonly #waiters: Waiter[] = [];

  holder(row: string): string | null {
    return this.#locks.get(row)?.holder ?? null;
  }

  /** Calls `granted` at once when the row is free or already `owner`'s, else in turn. */
  acquire(row: string, owner: string, granted: (row: string) => void): void {
    let lock = this.#locks.get(row);
    if (lock === undefined) {
      lock = { row, holder: null };
      this.#locks.set(row, lock);
    }
    if (lock.holder === null) this.#take(lock, owner);
    if (lock.holder === owner) granted(row);
    else this.#waiters.push({ lock, owner, granted });
  }

  /** Gives back everything `owner` has, and its places in queues. */
  release(owner: string): void {
    const waiters = this.#waiters;
    for (let at = waiters.length - 1; at >= 0; at -= 1)
      if (waiters[at]!.owner === owner) waiters.splice(at, 1);
    const held = this.#held;
    const freed: Lock[] = [];
    for (let at = held.length - 1; at >= 0; at -= 1) {
      const lock = held[at]!;
      if (lock.holder !== owner) continue;
      lock.holder = null;
      held.splice(at, 1);
      if (waiters.length > 0) freed.push(lock);
    }
    while (freed.length > 0) this.#grantNext(freed.pop()!);
  }

  #take(lock: Lock, owner: string): void {
    lock.holder = owner;
    this.#held.push(lock);
  }

  /** A reader gives the row back at once, from within: that serves the next. */
  #grantNext(lock: Lock): void {
    const waiters = this.#waiters;
    for (let at = 0; at < waiters.length && lock.holder === null; at += 1) {
      const next = waiters[at]!;
      if (next.lock !== lock) continue;
      waiters.splice(at, 1);
      this.#take(lock, next.owner);
      next.granted(lock.row);
      return;
    }
  }
}
