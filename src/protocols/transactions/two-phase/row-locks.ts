import { getOrCreate } from '../../../util/index.ts';

interface Lock {
  readonly row: string;
  holder: string | null;
}

interface Waiter {
  readonly lock: Lock;
  readonly owner: string;
  readonly granted: (row: string) => void;
}

/**
 * Exclusive row locks with a FIFO queue. An owner is the id of a transaction or of a single read.
 */
export class RowLocks {
  readonly #locks = new Map<string, Lock>();
  /** Held locks, in order of acquisition. */
  readonly #held: Lock[] = [];
  /** Waiters for all rows, in order of arrival. */
  readonly #waiters: Waiter[] = [];

  get size(): number {
    return this.#held.length + this.#waiters.length;
  }

  holder(row: string): string | null {
    return this.#locks.get(row)?.holder ?? null;
  }

  findWaiterOfFreeRow(): { readonly owner: string; readonly row: string } | undefined {
    const waiter = this.#waiters.find(({ lock }) => lock.holder === null);
    return waiter && { owner: waiter.owner, row: waiter.lock.row };
  }

  /**
   * Calls `granted` immediately if the row is free or already held by `owner`, and otherwise queues
   * the request.
   */
  acquire(row: string, owner: string, granted: (row: string) => void): void {
    const lock = getOrCreate(this.#locks, row, () => ({ row, holder: null }));
    if (lock.holder === null) this.#take(lock, owner);
    if (lock.holder === owner) granted(row);
    else this.#waiters.push({ lock, owner, granted });
  }

  /** Releases all locks of `owner` and removes it from all queues. */
  release(owner: string): void {
    const waiters = this.#waiters;
    for (let i = waiters.length - 1; i >= 0; i -= 1)
      if (waiters[i]!.owner === owner) waiters.splice(i, 1);
    const held = this.#held;
    const freed: Lock[] = [];
    for (let i = held.length - 1; i >= 0; i -= 1) {
      const lock = held[i]!;
      if (lock.holder !== owner) continue;
      lock.holder = null;
      held.splice(i, 1);
      if (waiters.length > 0) freed.push(lock);
    }
    while (freed.length > 0) this.grantNext(freed.pop()!);
  }

  #take(lock: Lock, owner: string): void {
    lock.holder = owner;
    this.#held.push(lock);
  }

  /**
   * Grants the lock to one waiter. A read releases it inside its callback, which serves the next
   * waiter.
   */
  protected grantNext(lock: Lock): void {
    const waiters = this.#waiters;
    for (let i = 0; i < waiters.length && lock.holder === null; i += 1) {
      const next = waiters[i]!;
      if (next.lock !== lock) continue;
      waiters.splice(i, 1);
      this.#take(lock, next.owner);
      next.granted(lock.row);
      return;
    }
  }
}
