import { MongoFailure } from './errors.ts';
import { Store } from './store.ts';
import type { Guard } from './store.ts';

interface Transaction {
  readonly number: string;
  /** A snapshot from the start of the transaction, plus its own writes. */
  readonly store: Store;
  /** The keys that the transaction has written. Other writers of these keys wait or fail. */
  readonly held: Set<string>;
}

/** Thrown when a write must wait for a transaction to end. */
export class WriteBlocked extends Error {}

const noTransaction = (number: string): MongoFailure =>
  new MongoFailure(
    251,
    'NoSuchTransaction',
    `Given transaction number ${number} does not match any in-progress transactions.`,
    { labels: ['TransientTransactionError'] },
  );

/**
 * The open transactions, by session. They use snapshot isolation, in which the second writer of a
 * key gets a write conflict.
 */
export class Transactions {
  readonly #store: Store;
  readonly #open = new Map<string, Transaction>();

  constructor(store: Store) {
    this.#store = store;
  }

  begin(session: string, number: string): Store {
    const held = new Set<string>();
    const store: Store = this.#store.copy((namespace, writeKeys) => {
      for (const writeKey of writeKeys) {
        const name = `${namespace} ${writeKey.index} ${writeKey.key}`;
        if (held.has(name)) continue;
        const isTaken =
          this.#isHeld(name) ||
          this.#store.holder(namespace, writeKey) !== store.holder(namespace, writeKey);
        if (isTaken)
          throw new MongoFailure(
            112,
            'WriteConflict',
            'Caused by :: Write conflict during plan execution and yielding is disabled. :: Please retry your operation or multi-document transaction.',
            { labels: ['TransientTransactionError'] },
          );
        held.add(name);
      }
    });
    this.#open.set(session, { number, store, held });
    return store;
  }

  /** Returns the snapshot of an open transaction. */
  getSnapshot(session: string, number: string): Store {
    return this.#getTransaction(session, number).store;
  }

  isOpen(session: string, number: string): boolean {
    return this.#open.get(session)?.number === number;
  }

  commit(session: string, number: string): void {
    const { store } = this.#getTransaction(session, number);
    this.#open.delete(session);
    for (const effect of store.takeEffects()) this.#store.run(effect);
  }

  abort(session: string, number: string): void {
    this.#getTransaction(session, number);
    this.#open.delete(session);
  }

  /**
   * Executes a write outside any transaction. If it needs a key that a transaction holds, it
   * changes nothing and throws `WriteBlocked`. The caller retries when a transaction ends.
   */
  writeOutsideTransaction<T>(write: (store: Store) => T): T {
    if ([...this.#open.values()].every(({ held }) => held.size === 0)) return write(this.#store);
    const guard: Guard = (namespace, writeKeys) => {
      for (const { index, key } of writeKeys)
        if (this.#isHeld(`${namespace} ${index} ${key}`)) throw new WriteBlocked();
    };
    const trial = this.#store.copy(guard);
    const result = write(trial);
    for (const effect of trial.takeEffects()) this.#store.run(effect);
    return result;
  }

  #getTransaction(session: string, number: string): Transaction {
    const transaction = this.#open.get(session);
    if (transaction?.number !== number) throw noTransaction(number);
    return transaction;
  }

  #isHeld(name: string): boolean {
    return [...this.#open.values()].some(({ held }) => held.has(name));
  }
}
