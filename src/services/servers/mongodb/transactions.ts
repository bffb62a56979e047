import { MongoFailure } from './errors.ts';
import { Store } from './store.ts';
import type { Guard } from './store.ts';

interface Transaction {
  readonly number: string;
  /** What it sees: all as it was when it began, with its own writes. */
  readonly store: Store;
  /** What it has written: others wait for that, or fail. */
  readonly held: Set<string>;
}

/** A write must wait until a transaction is over. */
export class Held extends Error {}

const noTransaction = (number: string): MongoFailure =>
  new MongoFailure(
    251,
    'NoSuchTransaction',
    `Given transaction number ${number} does not match any in-progress transactions.`,
    { labels: ['TransientTransactionError'] },
  );

/** Transactions that are under way, by their sessions: snapshots that end in a write conflict where another one was first. */
export class Transactions {
  readonly #store: Store;
  readonly #open = new Map<string, Transaction>();

  constructor(store: Store) {
    this.#store = store;
  }

  begin(session: string, number: string): Store {
    const held = new Set<string>();
    const store: Store = this.#store.copy((namespace, places) => {
      for (const place of places) {
        const name = `${namespace} ${place.index} ${place.key}`;
        if (held.has(name)) continue;
        const isTaken =
          this.#isHeld(name) ||
          this.#store.holder(namespace, place) !== store.holder(namespace, place);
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

  /** The view of one that has begun. */
  storeOf(session: string, number: string): Store {
    return this.#of(session, number).store;
  }

  isOpen(session: string, number: string): boolean {
    return this.#open.get(session)?.number === number;
  }

  commit(session: string, number: string): void {
    const { store } = this.#of(session, number);
    this.#open.delete(session);
    for (const effect of store.takeEffects()) this.#store.run(effect);
  }

  abort(session: string, number: string): void {
    this.#of(session, number);
    this.#open.delete(session);
  }

  /**
   * Carries out a write outside of transactions. Where a transaction holds what it needs nothing of it is done, and `Held` is thrown: it is
   * to be tried again when one is over.
   */
  outside<T>(write: (store: Store) => T): T {
    if ([...this.#open.values()].every(({ held }) => held.size === 0)) return write(this.#store);
    const guard: Guard = (namespace, places) => {
      for (const { index, key } of places)
        if (this.#isHeld(`${namespace} ${index} ${key}`)) throw new Held();
    };
    const trial = this.#store.copy(guard);
    const result = write(trial);
    for (const effect of trial.takeEffects()) this.#store.run(effect);
    return result;
  }

  #of(session: string, number: string): Transaction {
    const transaction = this.#open.get(session);
    if (transaction?.number !== number) throw noTransaction(number);
    return transaction;
  }

  #isHeld(name: string): boolean {
    return [...this.#open.values()].some(({ held }) => held.has(name));
  }
}
