import type { NodeEnv } from '../../../sim/engine/env.ts';
import { MongoFailure } from './errors.ts';
import { Store } from './store.ts';
import type { Guard } from './store.ts';
import { CommandRefused } from './validation.ts';
import { toDocument } from './values.ts';
import type { Document } from './values.ts';

interface Transaction {
  readonly number: string;
  /** A snapshot from the start of the transaction, plus its own writes. */
  readonly store: Store;
  /** The keys that the transaction has written. Other writers of these keys wait or fail. */
  readonly held: Set<string>;
}

/** Timer name prefix, followed by the session ID. */
const LIFETIME_TIMER = 'transaction ';
/** MongoDB's `transactionLifetimeLimitSeconds`. */
const MAX_LIFETIME_US = 60_000_000;
/** Marks a session's last write as a transaction. */
const COMMITTED = toDocument({ committed: true });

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
  /** The number of transactions that have ended. */
  endCount = 0;
  readonly #env: NodeEnv;
  readonly #store: Store;
  /** The highest transaction number that each session has used on this primary. */
  readonly #numbers = new Map<string, bigint>();
  readonly #open = new Map<string, Transaction>();

  constructor(env: NodeEnv, store: Store) {
    this.#env = env;
    this.#store = store;
  }

  onTimer(name: string): boolean {
    if (!name.startsWith(LIFETIME_TIMER)) return false;
    this.#close(name.slice(LIFETIME_TIMER.length));
    return true;
  }

  /** Returns the stored response if the write has been executed before. */
  beginRetryableWrite(session: string, number: string): Document | null {
    if (this.#advance(session, number)) return null;
    const known = this.#store.getLastWrite(session);
    return known?.number === number ? known.answer : null;
  }

  begin(session: string, number: string): void {
    if (!this.#advance(session, number))
      throw new MongoFailure(
        117,
        'ConflictingOperationInProgress',
        'Only servers in a sharded cluster can start a new transaction at the active transaction number',
      );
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
    this.#env.setTimer(LIFETIME_TIMER + session, MAX_LIFETIME_US);
  }

  /** Returns the snapshot of an open transaction. */
  getSnapshot(session: string, number: string): Store {
    return this.#getTransaction(session, number).store;
  }

  /** Committing again has no effect, even on a later primary. */
  commit(session: string, number: string): void {
    if (this.#isCommitted(session, number)) return;
    const { store } = this.#getTransaction(session, number);
    this.#close(session);
    for (const effect of store.takeEffects()) this.#store.run(effect);
    this.#store.run({ op: 'answered', session, number, answer: COMMITTED });
  }

  abort(session: string, number: string): void {
    this.#getTransaction(session, number);
    this.#close(session);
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
    if (transaction?.number === number) return transaction;
    if (this.#isCommitted(session, number))
      throw new MongoFailure(
        256,
        'TransactionCommitted',
        `Transaction with { txnNumber: ${number} } has been committed.`,
      );
    this.#checkNotTooOld(session, number);
    throw noTransaction(number);
  }

  #isCommitted(session: string, number: string): boolean {
    const known = this.#store.getLastWrite(session);
    return known?.number === number && known.answer.has('committed');
  }

  /** Returns false if the session has used this number. A new one aborts its open transaction. */
  #advance(session: string, number: string): boolean {
    if (this.#checkNotTooOld(session, number) === BigInt(number)) return false;
    this.#numbers.set(session, BigInt(number));
    this.#close(session);
    return true;
  }

  /** Rejects a delayed request that a later one has overtaken. Returns the active number. */
  #checkNotTooOld(session: string, number: string): bigint {
    if (!/^\d+$/.test(number))
      throw new CommandRefused(
        72,
        'InvalidOptions',
        'Transaction number must be a non-negative integer',
      );
    const active =
      this.#numbers.get(session) ?? BigInt(this.#store.getLastWrite(session)?.number ?? -1);
    if (BigInt(number) >= active) return active;
    throw new CommandRefused(
      225,
      'TransactionTooOld',
      `txnNumber ${number} is prohibited on this session because a newer operation with txnNumber ${active} has already started on this session.`,
    );
  }

  #close(session: string): void {
    if (!this.#open.delete(session)) return;
    this.endCount += 1;
    this.#env.cancelTimer(LIFETIME_TIMER + session);
  }

  #isHeld(name: string): boolean {
    return [...this.#open.values()].some(({ held }) => held.has(name));
  }
}
