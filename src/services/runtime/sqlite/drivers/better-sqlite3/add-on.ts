// Overview: Replaces the native add-on of better-sqlite3, from version 7.5 on. The package's own
// JavaScript validates the options and implements transactions.

import { Backup } from '../../engine/backup.ts';
import { OPEN, type SqlValue } from '../../engine/c-api.ts';
import { Connection, type Driver } from '../../engine/connection.ts';
import {
  defineAggregate,
  defineFunction,
  type FunctionOptions,
  type UserFunction,
} from '../../engine/functions.ts';
import { EXTENSION_ADVICE } from '../../engine/missing-features.ts';
import { BUSY, DONE, nameCode, OK, toPrimaryCode } from '../../engine/result-codes.ts';
import { skipBlanks } from '../../engine/sql-text.ts';
import { fromSqlValue, toSqlValue } from '../../engine/values.ts';
import { defineModule } from '../../engine/virtual-tables.ts';
import type { SqliteHost } from '../../host.ts';
import { DatabaseState, readToggle, requireString } from './database-state.ts';
import { defineStatementClass } from './statement.ts';

type ErrorClass = new (message: string, code: string) => Error;

/** `safeIntegers` is 0 or 1, or 2 for the default of the connection. */
type FunctionArguments = [
  name: string,
  argumentCount: number,
  safeIntegers: number,
  isDeterministic: boolean,
  isDirectOnly: boolean,
];

type TableFactory = (
  ...args: string[]
) => [
  schema: string,
  generate: (...args: unknown[]) => Iterator<unknown[]>,
  parameters: string[],
  safeIntegers: number,
  isDirectOnly: boolean,
];

type OpenArguments = [
  path: string,
  name: string,
  isInMemory: boolean,
  isReadOnly: boolean,
  mustExist: boolean,
  timeoutMs: number,
  logger: ((sql: string) => void) | null,
  image: Uint8Array | null,
  descriptor?: number | null,
];

export function createBetterSqlite3AddOn(host: SqliteHost): object {
  let SqliteError: ErrorClass;
  const driver: Driver = {
    name: 'better-sqlite3',
    foreignKeys: true,
    doubleQuotedStrings: false,
    cacheKib: 16_000,
    walSynchronous: 'NORMAL',
    extensions: /^(?:fts[34]\w*|geopoly\w*|soundex|update_delete_limit)$/,
    createError: (code, message) => new SqliteError(message, nameCode(code)),
  };
  const Statement = defineStatementClass();
  const connect = (path: string, flags: number): Connection => {
    const usesUris = host.process().env['SQLITE_USE_URI'] === '1';
    return new Connection(host, driver, path, flags | (usesUris ? OPEN.URI : 0));
  };

  class Database {
    readonly name: string;
    readonly memory: boolean;
    readonly readonly: boolean;
    readonly #state: DatabaseState;

    constructor(...args: OpenArguments) {
      const [path, name, isInMemory, isReadOnly, mustExist, timeoutMs, logger, image, fd] = args;
      if (fd != null)
        host.boundary.reject('better-sqlite3 with a file descriptor', 'Open the database by path.');
      const writeFlags = OPEN.READWRITE | (mustExist ? 0 : OPEN.CREATE);
      const connection = connect(path, isReadOnly ? OPEN.READONLY : writeFlags);
      connection.setBusyTimeout(timeoutMs);
      connection.configure('DEFENSIVE', true);
      if (image != null) connection.deserialize('main', image, isReadOnly);
      this.#state = new DatabaseState(connection, logger);
      this.name = name;
      this.memory = isInMemory;
      this.readonly = isReadOnly;
    }

    get open(): boolean {
      return this.#state.connection.isOpen;
    }

    get inTransaction(): boolean {
      return this.#state.connection.isInTransaction;
    }

    prepare(source: unknown, database: object, isPragma: boolean, isExplain = false): object {
      requireString(source);
      const state = this.#state;
      const connection = isPragma ? state.requireWritable() : state.requireIdle();
      const { statement, rest } = connection.prepare(source);
      if (statement === null)
        throw new RangeError('The supplied SQL string contains no statements');
      if (skipBlanks(rest) !== '') {
        statement.finalize();
        throw new RangeError('The supplied SQL string contains more than one statement');
      }
      return new Statement(state, statement, { source, database, isPragma, isExplain });
    }

    exec(source: unknown): void {
      requireString(source);
      const state = this.#state;
      const script = state.requireWritable().createScript(source, (statement) => {
        state.log(statement);
      });
      state.whileBusy(script);
    }

    backup(_database: object, schema: string, path: string, isNewFile: boolean): object {
      const source = this.#state.requireIdle();
      const target = connect(path, OPEN.READWRITE | OPEN.CREATE);
      return startBackup(this.#state, new Backup([source, schema], [target, 'main']), (isDone) => {
        const file = target.findPath('main');
        target.close();
        if (isNewFile && !isDone && file !== null) target.vfs.remove(file);
      });
    }

    serialize(schema: string): Buffer {
      return this.#state.requireExclusive().serialize(schema);
    }

    function(implementation: UserFunction, ...args: FunctionArguments): void {
      defineFunction(this.#state.requireExclusive(), this.#toOptions(args), implementation);
    }

    aggregate(
      start: unknown,
      step: UserFunction,
      inverse: UserFunction | null,
      result: UserFunction | null,
      ...args: FunctionArguments
    ): void {
      defineAggregate(this.#state.requireExclusive(), this.#toOptions(args), {
        start,
        step: keepStateIfUndefined(step),
        inverse: inverse && keepStateIfUndefined(inverse),
        result,
      });
    }

    table(factory: TableFactory, name: string, isEponymous: boolean): void {
      defineModule(this.#state.requireExclusive(), name, isEponymous, (names) => {
        const [schema, generate, parameters, safeIntegers, isDirectOnly] = factory(...names);
        const convert = this.#createArgumentConverter(safeIntegers);
        return {
          schema,
          parameters,
          isDirectOnly,
          listRows: (args) =>
            generate(...args.map((arg) => (arg === undefined ? arg : convert(arg)))),
          convertResult: createResultConverter(`Virtual table module "${name}" yielded`),
        };
      });
    }

    loadExtension(): never {
      return this.#state.requireExclusive().reject('loadExtension()', EXTENSION_ADVICE);
    }

    close(): void {
      if (this.open) this.#state.requireExclusive().close();
    }

    defaultSafeIntegers(...args: unknown[]): void {
      this.#state.usesBigInts = readToggle(args);
    }

    unsafeMode(...args: unknown[]): void {
      const connection = this.#state.requireOpen();
      this.#state.isUnsafe = readToggle(args);
      connection.configure('DEFENSIVE', !this.#state.isUnsafe);
    }

    #toOptions(args: FunctionArguments): FunctionOptions {
      const [name, argumentCount, safeIntegers, isDeterministic, isDirectOnly] = args;
      return {
        name,
        argumentCount,
        isDeterministic,
        isDirectOnly,
        convertArgument: this.#createArgumentConverter(safeIntegers),
        convertResult: createResultConverter(`User-defined function ${name}() returned`),
      };
    }

    #createArgumentConverter(safeIntegers: number): (value: SqlValue) => unknown {
      const usesBigInts = safeIntegers === 2 ? this.#state.usesBigInts : safeIntegers === 1;
      return (value) => fromSqlValue(value, usesBigInts);
    }
  }

  const setErrorConstructor = (errorClass: ErrorClass): void => {
    SqliteError = errorClass;
  };
  // Version 13 renamed this function.
  return { Database, Statement, setErrorConstructor, initialize: setErrorConstructor };
}

function startBackup(
  state: DatabaseState,
  backup: Backup,
  closeTarget: (isDone: boolean) => void,
): object {
  const { onClose } = state.connection;
  let code = OK;
  const close = (): void => {
    if (!onClose.delete(close)) return;
    backup.finish();
    closeTarget(code === DONE);
  };
  onClose.add(close);
  const transfer = (pageCount: number): object => {
    const source = state.requireOpen();
    code = toPrimaryCode(backup.step(pageCount));
    if (code !== OK && code !== DONE && code !== BUSY) throw source.createPlainError(code);
    return { totalPages: backup.totalPages, remainingPages: backup.remainingPages };
  };
  return { transfer, close };
}

function keepStateIfUndefined(update: UserFunction): UserFunction {
  return (state, ...args) => {
    const next = update(state, ...args);
    if (next === undefined) return state;
    return next;
  };
}

function createResultConverter(prefix: string): (result: unknown) => SqlValue {
  return (result) => {
    const value = toSqlValue(result ?? null);
    if (value !== undefined) return value;
    throw typeof result === 'bigint'
      ? new RangeError(`${prefix} a bigint that was too big`)
      : new TypeError(`${prefix} an invalid value`);
  };
}
