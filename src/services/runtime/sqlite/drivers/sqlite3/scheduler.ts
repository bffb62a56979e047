// The queues that decide when the calls of a database, and of its statements and backups, start.

import type { Connection } from '../../engine/connection.ts';
import { findMissingFeature } from '../../engine/missing-features.ts';
import { MISUSE } from '../../engine/result-codes.ts';
import type { SqliteHost } from '../../host.ts';
import type { Outcome, ThreadPool } from '../../thread-pool.ts';
import { report, reportToAll, SQLITE3, type Callback } from './callbacks.ts';

interface Call {
  readonly start: () => void;
  readonly callback: Callback | undefined;
}

const schedulers = new WeakMap<object, Scheduler>();

export function getScheduler(database: unknown): Scheduler {
  const scheduler = schedulers.get(database as object);
  if (scheduler === undefined) throw new TypeError('Database object expected');
  return scheduler;
}

/** Calls run in parallel, unless they are exclusive or were made in serialized mode. */
export class Scheduler {
  readonly host: SqliteHost;
  /** Null until the database is open, and forever if it fails to open. */
  connection: Connection | null = null;
  isSerialized = false;
  /** The number of calls that have started and not completed. */
  pendingCount = 0;
  readonly #database: object;
  readonly #pool: ThreadPool;
  readonly #queue: (Call & { readonly isExclusive: boolean })[] = [];
  /** Whether the call that started last is exclusive. */
  #isLocked = false;

  constructor(database: object, host: SqliteHost, pool: ThreadPool) {
    this.#database = database;
    this.host = host;
    this.#pool = pool;
    schedulers.set(database, this);
  }

  get isOpen(): boolean {
    return this.connection?.isOpen === true;
  }

  get #isClosed(): boolean {
    return this.connection?.isOpen === false;
  }

  schedule(
    mode: 'exclusive' | 'parallel',
    callback: Callback | undefined,
    start: () => void,
  ): void {
    const isExclusive = mode === 'exclusive' || this.isSerialized;
    if (this.#isClosed)
      report(this.#database, callback, SQLITE3.createError(MISUSE, 'Database is closed'));
    else if (!this.isOpen || ((this.#isLocked || isExclusive) && this.pendingCount > 0))
      this.#queue.push({ start, callback, isExclusive });
    else {
      this.#isLocked = mode === 'exclusive';
      start();
    }
  }

  /** Starts the queued calls that may run now. */
  advance(): void {
    const queue = this.#queue;
    if (this.#isClosed && queue.length > 0) {
      const error = SQLITE3.createError(MISUSE, 'Database handle is closed');
      reportToAll(this.#database, queue.splice(0), error);
    }
    while (this.isOpen && queue.length > 0) {
      if (this.pendingCount > 0 && (this.#isLocked || queue[0]!.isExclusive)) return;
      const { start, isExclusive } = queue.shift()!;
      this.#isLocked = isExclusive;
      start();
      if (this.#isLocked) return;
    }
  }

  /** Rejects SQL that the engine cannot run, while the user's line is still on the stack. */
  checkSql(sql: string): void {
    const module = /\bcreate\s+virtual\s+table\s[^;(]*\busing\s+(\w+)/i.exec(sql)?.[1];
    if (module === undefined) return;
    const missing = findMissingFeature(`no such module: ${module}`, sql, SQLITE3.extensions);
    if (missing !== null)
      this.host.boundary.reject(`sqlite3 with ${missing.feature}`, missing.advice);
  }

  runJob<T>(name: string, work: () => T, done: (outcome: Outcome<T>) => void): void {
    this.#pool.run(`sqlite3 ${name}`, this, work, done);
  }
}

/** The calls of a statement or backup, which run one at a time once it is initialized. */
export class CallSequence {
  readonly #scheduler: Scheduler;
  readonly #target: object;
  readonly #endedMessage: string;
  readonly #queue: Call[] = [];
  #isInitialized = false;
  #isRunning = false;
  #hasEnded = false;

  constructor(scheduler: Scheduler, target: object, endedMessage: string) {
    this.#scheduler = scheduler;
    this.#target = target;
    this.#endedMessage = endedMessage;
  }

  get isIdle(): boolean {
    return this.#isInitialized && !this.#isRunning && this.#queue.length === 0;
  }

  /** Runs the first job. If it fails, all later calls are dropped without an error. */
  initialize(name: string, callback: Callback | undefined, work: () => void): void {
    this.#scheduler.schedule('parallel', callback, () => {
      this.runJob(name, work, ({ error }) => {
        this.#isInitialized = error === null;
        report(this.#target, callback, error);
      });
    });
  }

  add(callback: Callback | undefined, start: () => void): void {
    if (this.#isInitialized && !this.#isRunning && !this.#hasEnded) start();
    else this.#queue.push({ start, callback });
    if (this.#hasEnded) this.end();
  }

  runJob<T>(name: string, work: () => T, done: (outcome: Outcome<T>) => void): void {
    const scheduler = this.#scheduler;
    this.#isRunning = true;
    scheduler.pendingCount += 1;
    scheduler.runJob(name, work, (outcome) => {
      done(outcome);
      this.#isRunning = false;
      scheduler.pendingCount -= 1;
      while (this.#canStart()) this.#queue.shift()!.start();
      scheduler.advance();
    });
  }

  /** Fails the queued calls, and all later ones. */
  end(): void {
    this.#hasEnded = true;
    if (this.#queue.length === 0) return;
    const error = SQLITE3.createError(MISUSE, this.#endedMessage);
    reportToAll(this.#target, this.#queue.splice(0), error);
  }

  #canStart(): boolean {
    return this.#isInitialized && !this.#isRunning && this.#queue.length > 0;
  }
}
