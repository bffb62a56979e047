import { types } from 'node:util';

import type { SqlValue } from '../../engine/c-api.ts';
import type { Connection } from '../../engine/connection.ts';
import type { Statement } from '../../engine/statement.ts';
import {
  createNodeError,
  createStateError,
  createValueError,
  fromJavaScript,
  readBoolean,
  toJavaScript,
} from './arguments.ts';
import { checkNotAuthorizing } from './callbacks.ts';

export interface StatementSettings {
  readBigInts: boolean;
  returnArrays: boolean;
  allowBareNamedParameters: boolean;
  allowUnknownNamedParameters: boolean;
}

export type StatementClass = new (
  connection: Connection,
  statement: Statement,
  settings: StatementSettings,
) => Record<'run' | 'get' | 'all' | 'iterate', (...args: unknown[]) => unknown>;

/** The prototype of built-in iterators, which has helpers such as `toArray()`. */
const ITERATOR_PROTOTYPE = Reflect.getPrototypeOf(Reflect.getPrototypeOf([].values())!)!;

export function defineStatementClass(): StatementClass {
  return class StatementSync {
    readonly #connection: Connection;
    readonly #prepared: Statement;
    readonly #settings: StatementSettings;
    /** Each execution invalidates the iterators of earlier ones. */
    #executions = 0;

    constructor(connection: Connection, statement: Statement, settings?: StatementSettings) {
      if (settings?.readBigInts === undefined)
        throw createNodeError('ERR_ILLEGAL_CONSTRUCTOR', 'Illegal constructor');
      this.#connection = connection;
      this.#prepared = statement;
      this.#settings = settings;
    }

    get sourceSQL(): string {
      return this.#require().sql;
    }

    get expandedSQL(): string {
      return this.#require().expandedSql;
    }

    run(...args: unknown[]): object {
      const connection = this.#connection;
      const statement = this.#start(args);
      statement.step();
      connection.check(statement.reset());
      const { readBigInts } = this.#settings;
      return {
        changes: toJavaScript(BigInt(connection.changes), readBigInts),
        lastInsertRowid: toJavaScript(connection.lastInsertRowid, readBigInts),
      };
    }

    get(...args: unknown[]): unknown {
      const statement = this.#start(args);
      try {
        return statement.step() ? this.#readRow() : undefined;
      } finally {
        statement.reset();
      }
    }

    all(...args: unknown[]): unknown[] {
      const statement = this.#start(args);
      try {
        const rows = [];
        while (statement.step()) rows.push(this.#readRow());
        return rows;
      } finally {
        statement.reset();
      }
    }

    iterate(...args: unknown[]): object {
      this.#start(args);
      const execution = this.#executions;
      let isDone = false;
      const createResult = (value: unknown): object =>
        Object.assign(Object.create(null) as object, { done: isDone, value });
      const next = (): object => {
        if (isDone) return createResult(null);
        const statement = this.#requireIdle();
        if (execution !== this.#executions) throw createStateError('iterator was invalidated');
        isDone = !statement.step();
        return createResult(isDone ? null : this.#readRow());
      };
      const finish = (): object => {
        this.#requireIdle().reset();
        isDone = true;
        return createResult(null);
      };
      return Object.assign(Object.create(ITERATOR_PROTOTYPE) as object, { next, return: finish });
    }

    columns(): object[] {
      return this.#require()
        .describeColumns()
        .map(({ column, database, name, table, type }) =>
          Object.assign(Object.create(null) as object, { column, database, name, table, type }),
        );
    }

    setAllowBareNamedParameters(isOn: unknown): void {
      this.#set('allowBareNamedParameters', isOn);
    }

    setAllowUnknownNamedParameters(isOn: unknown): void {
      this.#set('allowUnknownNamedParameters', isOn);
    }

    setReadBigInts(isOn: unknown): void {
      this.#set('readBigInts', isOn);
    }

    setReturnArrays(isOn: unknown): void {
      this.#set('returnArrays', isOn);
    }

    close(): void {
      this.#requireIdle().finalize();
    }

    [Symbol.dispose](): void {
      if (this.#prepared.pointer !== 0) this.close();
    }

    #set(name: keyof StatementSettings, isOn: unknown): void {
      this.#require();
      this.#settings[name] = readBoolean(isOn, name);
    }

    #require(): Statement {
      if (this.#prepared.pointer === 0) throw createStateError('statement has been finalized');
      return this.#prepared;
    }

    #requireIdle(): Statement {
      const statement = this.#require();
      checkNotAuthorizing(this.#connection);
      if (statement.isStepping) throw createStateError('statement is already being executed');
      return statement;
    }

    #start(args: unknown[]): Statement {
      const statement = this.#requireIdle();
      this.#executions += 1;
      statement.reset();
      statement.clearBindings();
      const [first] = args;
      if (Object(first) === first && !ArrayBuffer.isView(first) && !types.isAnyArrayBuffer(first))
        bindNamed(statement, args.shift() as object, this.#settings);
      let position = 0;
      for (const value of args) {
        do position += 1;
        while (/^[^?]/.test(statement.parameterNames[position - 1] ?? ''));
        statement.bind(position, convertParameter(value, position));
      }
      return statement;
    }

    #readRow(): object {
      const { readBigInts, returnArrays } = this.#settings;
      const convert = (value: SqlValue): unknown => toJavaScript(value, readBigInts);
      const statement = this.#require();
      return returnArrays
        ? statement.readArray(convert)
        : statement.readObject(convert, Object.create(null) as object);
    }
  };
}

function bindNamed(statement: Statement, values: object, settings: StatementSettings): void {
  const names = statement.parameterNames;
  const fullNames = new Map<string, string>();
  for (const name of settings.allowBareNamedParameters ? names : []) {
    if (name === null) continue;
    const other = fullNames.get(name.slice(1));
    if (other !== undefined)
      throw createStateError(
        `Cannot create bare named parameter '${name.slice(1)}' because of conflicting names '${other}' and '${name}'.`,
      );
    fullNames.set(name.slice(1), name);
  }
  for (const [key, value] of Object.entries(values)) {
    const position = names.indexOf(names.includes(key) ? key : (fullNames.get(key) ?? key)) + 1;
    if (position > 0) statement.bind(position, convertParameter(value, position));
    else if (!settings.allowUnknownNamedParameters)
      throw createStateError(`Unknown named parameter '${key}'`);
  }
}

function convertParameter(value: unknown, position: number): SqlValue {
  if (value === undefined || typeof value === 'boolean')
    return value === undefined ? null : BigInt(value);
  const converted = fromJavaScript(value);
  if (converted !== undefined) return converted;
  if (typeof value === 'bigint') throw createValueError('BigInt value is too large to bind.');
  const message = `Provided value cannot be bound to SQLite parameter ${position}.`;
  throw createNodeError('ERR_INVALID_ARG_TYPE', message, TypeError);
}
