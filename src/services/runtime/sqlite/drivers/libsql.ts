// Replaces the native add-on of libsql 0.3 to 0.5, which `@libsql/client` uses for `file:` URLs.
// Most of its functions receive a database, statement or result as `this`.

import { ACTION_NAMES, OPEN, type SqlValue } from '../engine/c-api.ts';
import { Connection, type Driver } from '../engine/connection.ts';
import { setAuthorizer } from '../engine/functions.ts';
import { EXTENSION_ADVICE } from '../engine/missing-features.ts';
import { nameCode, OK } from '../engine/result-codes.ts';
import type { Statement } from '../engine/statement.ts';
import { fromSqlValue, toSqlValue } from '../engine/values.ts';
import type { SqliteHost } from '../host.ts';
import { ThreadPool } from '../thread-pool.ts';

interface Database {
  readonly connection: Connection;
  usesBigInts: boolean;
}

interface Query {
  readonly connection: Connection;
  /** Null if the SQL contains no statement. */
  readonly statement: Statement | null;
  usesBigInts: boolean;
  isRaw: boolean;
}

interface Rows {
  readonly query: Query;
  isDone: boolean;
}

const LIBSQL: Driver = {
  name: 'libsql',
  foreignKeys: true,
  doubleQuotedStrings: false,
  cacheKib: 2_000,
  walSynchronous: 'FULL',
  extensions:
    /^(?:(?:fts[34]|geopoly|vector|libsql_|uuid|sha3|regexp)\w*|soundex|stdev|variance|reverse|pad[clr]|charindex)$/,
  createError: (rawCode, message) =>
    Object.assign(new Error(message), { libsqlError: true, code: nameCode(rawCode), rawCode }),
};

const [ALLOW, DENY] = [0, 1];
/** Maps each action on a table to the position of the table among the authorizer's arguments. */
const TABLE_ACTIONS: readonly (readonly [RegExp, number])[] = [
  [/^(?:READ|INSERT|UPDATE|DELETE|(?:CREATE|DROP)_(?:TEMP_)?TABLE)$/, 0],
  [/^(?:ALTER_TABLE|(?:CREATE|DROP)_(?:TEMP_)?(?:INDEX|TRIGGER))$/, 1],
];

export function createLibsqlAddOn(host: SqliteHost): object {
  const pool = new ThreadPool(host);
  const reject = (feature: string, advice: string): never =>
    host.boundary.reject(`libsql with ${feature}`, advice);
  const rejectRemote = (): never =>
    reject('a remote database', 'Use a file: URL without `syncUrl` in simulations.');
  const runLater = <T>(name: string, connection: Connection, work: () => T): Promise<T> =>
    new Promise((resolve, fail) => {
      pool.run(`libsql ${name}`, connection, work, (outcome) => {
        if (outcome.error === null) resolve(outcome.value);
        else fail(outcome.error);
      });
    });
  const failToSync = (): never => {
    throw Object.assign(new Error('SyncNotSupported("File")'), { code: '' });
  };
  function interrupt(this: Database | Query): void {
    this.connection.c.sqlite3_interrupt(this.connection.pointer);
  }

  return {
    databaseOpen(path: string, _token: string, _cipher: string, key = '', timeoutMs = 0): Database {
      if (/^(?:libsql|https?):\/\//.test(path)) rejectRemote();
      if (key !== '') reject('encryption', 'Leave out `encryptionKey` in simulations.');
      const connection = open(host, path);
      connection.setBusyTimeout(timeoutMs);
      return { connection, usesBigInts: false };
    },
    databaseOpenWithSync: rejectRemote,
    databaseOpenWithRpcSync: rejectRemote,
    databaseSyncSync: failToSync,
    databaseSyncUntilSync: failToSync,
    databaseSyncAsync: () => Promise.resolve().then(failToSync),
    databaseSyncUntilAsync: () => Promise.resolve().then(failToSync),
    databaseMaxWriteReplicationIndex: () => undefined,
    databaseLoadExtension: () => reject('loadExtension()', EXTENSION_ADVICE),
    databaseInTransaction: ({ connection }: Database) => connection.isInTransaction,
    databaseInterrupt: interrupt,
    databaseClose(this: Database): void {
      this.connection.close();
    },
    databaseDefaultSafeIntegers(this: Database, isOn: boolean): void {
      this.usesBigInts = isOn;
    },
    databaseAuthorizer(this: Database, rules: Readonly<Record<string, number>>): void {
      setAuthorizer(requireOpen(this), (action, ...names) => {
        const name = ACTION_NAMES[action] ?? '';
        const position = TABLE_ACTIONS.find(([pattern]) => pattern.test(name))?.[1];
        if (position === undefined) return name === 'SELECT' ? ALLOW : DENY;
        return rules[names[position] ?? ''] === ALLOW ? ALLOW : DENY;
      });
    },
    databaseExecSync(this: Database, sql: string): void {
      requireOpen(this).createScript(sql)();
    },
    databaseExecAsync(this: Database, sql: string): Promise<void> {
      return runLater('exec', this.connection, requireOpen(this).createScript(sql));
    },
    databasePrepareSync(this: Database, sql: string): Query {
      return prepare(this, sql);
    },
    databasePrepareAsync(this: Database, sql: string): Promise<Query> {
      return runLater('prepare', requireOpen(this), () => prepare(this, sql));
    },
    statementInterrupt: interrupt,
    statementIsReader(this: Query): boolean {
      return isReader(this);
    },
    statementRaw(this: Query, isOn: boolean): void {
      if (!isReader(this))
        throw new Error('The raw() method is only for statements that return data');
      this.isRaw = isOn;
    },
    statementSafeIntegers(this: Query, isOn: boolean): void {
      this.usesBigInts = isOn;
    },
    statementColumns(this: Query): object[] {
      return this.statement?.describeColumns() ?? [];
    },
    statementRun(this: Query, parameters: unknown): object {
      const { connection } = this;
      const statement = start(this, parameters);
      const { totalChanges } = connection;
      statement.step();
      const changes = connection.totalChanges === totalChanges ? 0 : connection.changes;
      statement.reset();
      return { changes, duration: 0, lastInsertRowid: Number(connection.lastInsertRowid) };
    },
    statementGet(this: Query, parameters: unknown): object | undefined {
      const statement = start(this, parameters);
      if (!statement.step()) return undefined;
      const row = readRow(this, (blob) => blob);
      statement.reset();
      return this.isRaw ? row : Object.assign(row, { _metadata: { duration: 0 } });
    },
    statementRowsSync(this: Query, parameters: unknown): Rows {
      start(this, parameters);
      return { query: this, isDone: false };
    },
    statementRowsAsync(this: Query, parameters: unknown): Promise<Rows> {
      start(this, parameters);
      return runLater('query', this.connection, () => ({ query: this, isDone: false }));
    },
    /** Fills `batch` with the next rows. */
    rowsNext(this: Rows, batch: unknown[]): void {
      const { query } = this;
      for (let index = 0; index < batch.length && !this.isDone; index += 1) {
        this.isDone = !query.statement!.step();
        if (!this.isDone)
          batch[index] = readRow(query, (blob) => (query.isRaw ? blob : blob.buffer));
      }
    },
  };
}

function open(host: SqliteHost, path: string): Connection {
  try {
    return new Connection(host, LIBSQL, path, OPEN.READWRITE | OPEN.CREATE | OPEN.URI);
  } catch (error) {
    const { rawCode } = error as { readonly rawCode?: number };
    if (rawCode === undefined) throw error;
    const message = `ConnectionFailed("Unable to open connection to local database ${path}: ${rawCode}")`;
    throw Object.assign(new Error(message), { code: '' });
  }
}

function requireOpen({ connection }: Database): Connection {
  if (!connection.isOpen) throw new TypeError('The database connection is not open');
  return connection;
}

function prepare(database: Database, sql: string): Query {
  const connection = requireOpen(database);
  const { statement } = connection.prepare(sql);
  return { connection, statement, usesBigInts: database.usesBigInts, isRaw: false };
}

function isReader({ statement }: Query): boolean {
  return statement !== null && statement.columnCount > 0;
}

/** Starts a new execution. A parameter that is not given keeps its value. */
function start({ connection, statement }: Query, parameters: unknown): Statement {
  if (!connection.isOpen)
    connection.reject('a statement of a closed database', 'Close the database after its last use.');
  if (typeof parameters !== 'object' || parameters === null)
    throw new TypeError('failed to downcast any to object');
  if (statement === null) throw LIBSQL.createError(OK, 'not an error');
  statement.reset();
  for (const [index, name] of statement.parameterNames.entries()) {
    const key: number | string | undefined = Array.isArray(parameters) ? index : name?.slice(1);
    if (key !== undefined && (key in parameters || typeof key === 'string'))
      statement.bind(index + 1, convertParameter(Reflect.get(parameters, key)));
  }
  return statement;
}

function convertParameter(value: unknown): SqlValue {
  const converted = toSqlValue(value ?? null);
  if (converted !== undefined) return converted;
  throw typeof value === 'bigint'
    ? new RangeError('Loss of precision reading BigInt (0)')
    : new Error('SQLite3 can only bind numbers, strings, bigints, buffers, and null');
}

function readRow(query: Query, convertBlob: (blob: Uint8Array) => unknown): object {
  const convert = (value: SqlValue): unknown =>
    value instanceof Uint8Array ? convertBlob(value) : fromSqlValue(value, query.usesBigInts);
  return query.isRaw ? query.statement!.readArray(convert) : query.statement!.readObject(convert);
}
