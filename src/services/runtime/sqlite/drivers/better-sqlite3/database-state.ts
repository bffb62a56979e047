import type { Connection } from '../../engine/connection.ts';
import type { Statement } from '../../engine/statement.ts';

const BUSY_MESSAGE = 'This database connection is busy executing a query';

/** The state that a database of better-sqlite3 shares with its statements. */
export class DatabaseState {
  readonly connection: Connection;
  usesBigInts = false;
  isUnsafe = false;
  iteratorCount = 0;
  readonly #logger: ((sql: string) => void) | null;
  /** True while SQLite runs, and so while it calls a user's function. */
  #isBusy = false;

  constructor(connection: Connection, logger: ((sql: string) => void) | null) {
    this.connection = connection;
    this.#logger = logger;
  }

  requireOpen(): Connection {
    if (!this.connection.isOpen) throw new TypeError('The database connection is not open');
    return this.connection;
  }

  requireNotBusy(): void {
    if (this.#isBusy) throw new TypeError(BUSY_MESSAGE);
  }

  requireIdle(): Connection {
    this.requireOpen();
    this.requireNotBusy();
    return this.connection;
  }

  /** Also rules out open iterators. */
  requireExclusive(): Connection {
    this.requireIdle();
    if (this.iteratorCount > 0) throw new TypeError(BUSY_MESSAGE);
    return this.connection;
  }

  requireWritable(): Connection {
    return this.isUnsafe ? this.requireIdle() : this.requireExclusive();
  }

  whileBusy<T>(work: () => T): T {
    this.#isBusy = true;
    try {
      return work();
    } finally {
      this.#isBusy = false;
    }
  }

  log(statement: Statement): void {
    this.#logger?.call(undefined, statement.expandedSql.trimStart());
  }
}

export function requireString(value: unknown): asserts value is string {
  if (typeof value !== 'string') throw new TypeError('Expected first argument to be a string');
}

/** Reads the optional boolean argument of a method such as `raw()`. */
export function readToggle(args: readonly unknown[]): boolean {
  const isOn = args.length === 0 || args[0];
  if (typeof isOn !== 'boolean') throw new TypeError('Expected first argument to be a boolean');
  return isOn;
}
