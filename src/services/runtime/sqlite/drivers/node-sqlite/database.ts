import { OPEN, type SqlValue } from '../../engine/c-api.ts';
import { Connection } from '../../engine/connection.ts';
import {
  defineAggregate,
  defineFunction,
  setAuthorizer,
  type FunctionOptions,
  type UserFunction,
} from '../../engine/functions.ts';
import { EXTENSION_ADVICE } from '../../engine/missing-features.ts';
import type { SqliteHost } from '../../host.ts';
import {
  createNodeError,
  createRangeError,
  createStateError,
  createTypeError,
  createValueError,
  fromJavaScript,
  NODE_SQLITE,
  Options,
  readBoolean,
  readBytes,
  readFunction,
  readPath,
  readString,
  toJavaScript,
} from './arguments.ts';
import { checkNotAuthorizing, checkNotInCallback, trackCallback } from './callbacks.ts';
import { applyChangeset, type SessionClass } from './session.ts';
import type { StatementClass, StatementSettings } from './statement.ts';
import { SQLTagStore, type PreparedStatement } from './tag-store.ts';

const DEFAULT_SETTINGS: StatementSettings = {
  readBigInts: false,
  returnArrays: false,
  allowBareNamedParameters: true,
  allowUnknownNamedParameters: false,
};

/** The run-time limits, in the order of their ids. */
const LIMITS = (
  'length sqlLength column exprDepth compoundSelect vdbeOp functionArg attach likePatternLength ' +
  'variableNumber triggerDepth'
).split(' ');
const MAX_LIMIT = 2 ** 31 - 1;
const DEFAULT_TAG_CAPACITY = 1_000;

const connections = new WeakMap<object, Connection | null>();

export function getConnection(database: unknown): Connection {
  const connection = getOpenConnection(database);
  checkNotAuthorizing(connection);
  return connection;
}

/** For the members that an authorizer may use. */
function getOpenConnection(database: unknown): Connection {
  const connection = connections.get(database as object);
  if (connection === undefined) throw createTypeError('sourceDb', 'an object');
  if (connection === null) throw createStateError('database is not open');
  return connection;
}

export function defineDatabaseClass(
  host: SqliteHost,
  { StatementSync, Session }: { StatementSync: StatementClass; Session: SessionClass },
): object {
  return class Database {
    readonly #connect: () => Connection;
    readonly #settings: StatementSettings;
    readonly #allowsExtensions: boolean;
    #limits: object | undefined;

    constructor(path: unknown, given?: unknown) {
      const name = readPath(path, 'path');
      const options = new Options(given);
      const connect = readConnectOptions(host, name, options);
      this.#connect = () => publishQueries(host, connect(), this);
      this.#settings = readSettings(options, DEFAULT_SETTINGS);
      this.#allowsExtensions = options.boolean('allowExtension') ?? false;
      connections.set(this, (options.boolean('open') ?? true) ? this.#connect() : null);
    }

    get [Symbol.for('sqlite-type')](): string {
      return 'node:sqlite';
    }

    get isOpen(): boolean {
      return connections.get(this) !== null;
    }

    get isTransaction(): boolean {
      return getOpenConnection(this).isInTransaction;
    }

    get limits(): object {
      const accessors = LIMITS.map((name, id): [string, PropertyDescriptor] => {
        const change = (value: number): number => changeLimit(getOpenConnection(this), id, value);
        const set = (value: unknown): number => change(readLimit(value));
        return [name, { enumerable: true, get: () => change(-1), set }];
      });
      return (this.#limits ??= Object.defineProperties({}, Object.fromEntries(accessors)));
    }

    open(): void {
      if (this.isOpen) throw createStateError('database is already open');
      connections.set(this, this.#connect());
    }

    close(): void {
      const connection = getOpenConnection(this);
      checkNotInCallback(connection, 'closed');
      connection.close();
      connections.set(this, null);
    }

    [Symbol.dispose](): void {
      if (this.isOpen) this.close();
    }

    prepare(sql: unknown, options?: unknown): InstanceType<StatementClass> {
      return this.#prepare(sql, options).statement;
    }

    #prepare(sql: unknown, given?: unknown): PreparedStatement {
      const connection = getConnection(this);
      const options = new Options(given);
      const settings = readSettings(options, this.#settings);
      // It is only a hint to SQLite's allocator.
      options.boolean('persistent');
      const { statement: native } = connection.prepare(readString(sql, 'sql'));
      if (native === null) throw createValueError('The SQL query contains no statements.');
      return { statement: new StatementSync(connection, native, settings), native };
    }

    exec(sql: unknown): void {
      getConnection(this).createScript(readString(sql, 'sql'))();
    }

    location(schema: unknown = 'main'): string | null {
      return getOpenConnection(this).findPath(readString(schema, 'dbName'));
    }

    function(name: unknown, ...args: unknown[]): void {
      const connection = getConnection(this);
      const options = new Options(args.length > 1 ? args.shift() : undefined);
      const implementation = readFunction(args[0], 'function');
      const declared = readFunctionOptions(name, options, implementation.length);
      defineFunction(connection, declared, trackCallback(connection, implementation));
    }

    aggregate(name: unknown, given: unknown): void {
      const connection = getConnection(this);
      const options = new Options(given);
      const start = options.get('start');
      if (start === undefined)
        throw createTypeError('options.start', 'a function or a primitive value');
      const step = readFunction(options.get('step'), 'options.step');
      const [inverse = null, result = null] = ['inverse', 'result'].map((key) =>
        options.function(key),
      );
      const argumentCount = Math.max(step.length, inverse?.length ?? 0, 1) - 1;
      const declared = readFunctionOptions(name, options, argumentCount);
      const track = (callback: UserFunction): UserFunction => trackCallback(connection, callback);
      defineAggregate(connection, declared, {
        start: typeof start === 'function' ? track(start as UserFunction) : start,
        step: track(step),
        inverse: inverse && track(inverse),
        result: result && track(result),
      });
    }

    createTagStore(capacity: unknown = DEFAULT_TAG_CAPACITY): SQLTagStore {
      getConnection(this);
      if (typeof capacity !== 'number') throw createTypeError('maxSize', 'a number');
      if (!Number.isInteger(capacity) || capacity < 1)
        throw createRangeError('maxSize', 'a positive integer');
      return new SQLTagStore(this, capacity, (sql) => this.#prepare(sql));
    }

    createSession(options?: unknown): object {
      return new Session(getConnection(this), new Options(options));
    }

    applyChangeset(changeset: unknown, options?: unknown): boolean {
      const connection = getConnection(this);
      return applyChangeset(connection, readBytes(changeset, 'changeset'), new Options(options));
    }

    serialize(schema: unknown = 'main'): Uint8Array {
      return new Uint8Array(getConnection(this).serialize(readString(schema, 'dbName')).buffer);
    }

    deserialize(image: unknown, options?: unknown): void {
      const schema = new Options(options).string('dbName') ?? 'main';
      const connection = getOpenConnection(this);
      checkNotInCallback(connection, 'deserialized');
      const bytes = readBytes(image, 'buffer');
      if (bytes.length === 0) throw createValueError('The "buffer" argument must not be empty.');
      for (const statement of connection.statements) statement.finalize();
      connection.deserialize(schema, bytes, false);
    }

    setAuthorizer(callback: unknown): void {
      const connection = getConnection(this);
      const authorize =
        callback === null
          ? null
          : trackCallback(connection, readFunction(callback, 'callback'), 'authorizer');
      setAuthorizer(connection, authorize && ((...args) => checkVerdict(authorize(...args))));
    }

    enableDefensive(isOn: unknown): void {
      getConnection(this).configure('DEFENSIVE', readBoolean(isOn, 'active'));
    }

    enableLoadExtension(isOn: unknown): void {
      if (readBoolean(isOn, 'allow') && !this.#allowsExtensions)
        throw createStateError(
          'Cannot enable extension loading because it was disabled at database creation.',
        );
    }

    loadExtension(): never {
      if (!this.#allowsExtensions) throw createStateError('extension loading is not allowed');
      return getConnection(this).reject('loadExtension()', EXTENSION_ADVICE);
    }
  };
}

/** Validates the options, and returns a function that opens the database with them. */
function readConnectOptions(host: SqliteHost, path: string, options: Options): () => Connection {
  const flags = options.boolean('readOnly') === true ? OPEN.READONLY : OPEN.READWRITE | OPEN.CREATE;
  const driver = {
    ...NODE_SQLITE,
    foreignKeys: options.boolean('enableForeignKeyConstraints') ?? true,
    doubleQuotedStrings: options.boolean('enableDoubleQuotedStringLiterals') ?? false,
  };
  const timeoutMs = options.integer('timeout') ?? 0;
  const isDefensive = options.boolean('defensive') ?? true;
  const limits = new Options(options.get('limits'), 'options.limits');
  const negative = LIMITS.find((name) => (limits.integer(name) ?? 0) < 0);
  if (negative !== undefined) throw createRangeError(`options.limits.${negative}`, 'non-negative');
  return () => {
    const connection = new Connection(host, driver, path, flags | OPEN.URI);
    connection.setBusyTimeout(timeoutMs);
    connection.configure('DEFENSIVE', isDefensive);
    for (const [id, name] of LIMITS.entries())
      changeLimit(connection, id, limits.integer(name) ?? -1);
    return connection;
  };
}

function publishQueries(host: SqliteHost, connection: Connection, database: object): Connection {
  connection.onExecute = (statement) => {
    const channel = host.findChannel('sqlite.db.query');
    if (channel === undefined) return undefined;
    const startUs = host.clocks.monotonicUs;
    return () => {
      const duration = (host.clocks.monotonicUs - startUs) * 1_000;
      channel.publish({ sql: statement.expandedSql, database, duration });
    };
  };
  return connection;
}

function readLimit(value: unknown): number {
  if (!Number.isInteger(value) && value !== Infinity) {
    const message = 'Limit value must be a non-negative integer or Infinity.';
    throw createNodeError('ERR_INVALID_ARG_TYPE', message, TypeError);
  }
  if ((value as number) < 0)
    throw createNodeError('ERR_OUT_OF_RANGE', 'Limit value must be non-negative.', RangeError);
  return value as number;
}

/** Returns the previous limit. A negative value changes nothing. */
function changeLimit({ c, pointer }: Connection, id: number, value: number): number {
  return c.sqlite3_limit(pointer, id, Math.min(value, MAX_LIMIT));
}

function readSettings(options: Options, defaults: StatementSettings): StatementSettings {
  const settings = { ...defaults };
  for (const name of Object.keys(settings) as (keyof StatementSettings)[])
    settings[name] = options.boolean(name) ?? defaults[name];
  return settings;
}

function readFunctionOptions(
  name: unknown,
  options: Options,
  argumentCount: number,
): FunctionOptions {
  const usesBigInts = options.boolean('useBigIntArguments') ?? false;
  return {
    name: readString(name, 'name'),
    argumentCount: options.boolean('varargs') === true ? -1 : argumentCount,
    isDeterministic: options.boolean('deterministic') ?? false,
    isDirectOnly: options.boolean('directOnly') ?? false,
    convertArgument: (value) => toJavaScript(value, usesBigInts),
    convertResult,
  };
}

function convertResult(result: unknown): SqlValue {
  const value = fromJavaScript(result ?? null);
  if (value !== undefined) return value;
  const unconvertible =
    result instanceof Promise
      ? 'Asynchronous user-defined functions are not supported'
      : 'Returned JavaScript value cannot be converted to a SQLite value';
  const message =
    typeof result === 'bigint' ? 'BigInt value is too large for SQLite' : unconvertible;
  throw NODE_SQLITE.createError(1, message, 'SQL logic error');
}

function checkVerdict(verdict: unknown): number {
  if (!Number.isInteger(verdict))
    throw new TypeError('Authorizer callback must return an integer authorization code');
  if (![0, 1, 2].includes(verdict as number))
    throw new RangeError('Authorizer callback returned a invalid authorization code');
  return verdict as number;
}
