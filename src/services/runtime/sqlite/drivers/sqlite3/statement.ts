import { types } from 'node:util';

import type { SqlValue } from '../../engine/c-api.ts';
import { MISUSE } from '../../engine/result-codes.ts';
import type { Statement as Prepared } from '../../engine/statement.ts';
import { fromSqlValue, toSqlValue } from '../../engine/values.ts';
import type { Outcome } from '../../thread-pool.ts';
import { popCallback, readCallback, report, SQLITE3, type Callback } from './callbacks.ts';
import { CallSequence, getScheduler, type Scheduler } from './scheduler.ts';

/** Values by position or name. An undefined value leaves its parameter NULL. */
type Parameters = readonly (readonly [key: number | string, value: SqlValue | undefined])[];

export function defineStatementClass(): object {
  return class Statement {
    readonly #database: unknown;
    readonly #scheduler: Scheduler;
    readonly #calls: CallSequence;
    /** Null if the SQL contains no statement. */
    #prepared: Prepared | null = null;
    /** True once the last row has been read. `get()` does not start again without parameters. */
    #isDone = false;

    constructor(database: unknown, sql: unknown, callback?: unknown) {
      this.#database = database;
      this.#scheduler = getScheduler(database);
      if (typeof sql !== 'string') throw new TypeError('SQL query expected');
      if (callback !== undefined && typeof callback !== 'function')
        throw new TypeError('Callback expected');
      this.#scheduler.checkSql(sql);
      Object.defineProperty(this, 'sql', { value: sql });
      this.#calls = new CallSequence(this.#scheduler, this, 'Statement is already finalized');
      this.#calls.initialize('prepare', callback as Callback | undefined, () => {
        this.#prepared = this.#scheduler.connection!.prepare(sql).statement;
      });
    }

    bind(...args: unknown[]): this {
      const callback = popCallback(args);
      const parameters = readParameters(args);
      return this.#schedule('bind', callback, () => {
        this.#bind(parameters);
        return [];
      });
    }

    get(...args: unknown[]): this {
      const callback = popCallback(args);
      const parameters = readParameters(args);
      return this.#schedule('get', callback, () => {
        this.#bind(parameters);
        return !this.#isDone && this.#step() ? [this.#readRow()] : [];
      });
    }

    run(...args: unknown[]): this {
      const callback = popCallback(args);
      const parameters = readParameters(args);
      return this.#schedule('run', callback, () => {
        this.#restart(parameters);
        this.#step();
        const { lastInsertRowid, changes } = this.#scheduler.connection!;
        if (callback !== undefined)
          Object.assign(this, { lastID: Number(lastInsertRowid), changes });
        return [];
      });
    }

    all(...args: unknown[]): this {
      const callback = popCallback(args);
      const parameters = readParameters(args);
      return this.#schedule('all', callback, () => [this.#readAll(parameters, [])]);
    }

    each(...args: unknown[]): this {
      const onComplete = typeof args.at(-2) === 'function' ? popCallback(args) : undefined;
      const callback = popCallback(args);
      const parameters = readParameters(args);
      let rows: object[] = [];
      const work = (): unknown[] => this.#readAll(parameters, (rows = []));
      return this.#schedule('each', callback, work, ({ error }) => {
        for (const row of rows) report(this, callback, null, row);
        report(this, onComplete, null, callback === undefined ? 0 : rows.length);
        if (error !== null) report(this, callback, error);
      });
    }

    reset(callback?: unknown): this {
      return this.#schedule('reset', readCallback(callback, 0), () => {
        this.#restart([]);
        return [];
      });
    }

    finalize(given?: unknown): unknown {
      const callback = readCallback(given, 0);
      this.#calls.add(callback, () => {
        this.#calls.end();
        this.#prepared?.finalize();
        callback?.call(this);
      });
      return this.#database;
    }

    /** `work` returns the arguments of the callback that follow the error. */
    #schedule(
      name: string,
      callback: Callback | undefined,
      work: () => unknown[],
      done = ({ error, value = [] }: Outcome<unknown[]>): void => {
        report(this, callback, error, ...value);
      },
    ): this {
      this.#calls.add(callback, () => {
        this.#calls.runJob(name, work, done);
      });
      return this;
    }

    /** Without parameters, the statement keeps its values and its position. */
    #bind(parameters: Parameters): void {
      const prepared = this.#prepared;
      if (parameters.length === 0 || prepared === null) return;
      this.#restart([]);
      prepared.clearBindings();
      for (const [key, value] of parameters) {
        const position = typeof key === 'number' ? key : prepared.parameterNames.indexOf(key) + 1;
        if (value !== undefined) prepared.bind(position, value);
      }
    }

    #restart(parameters: Parameters): void {
      this.#isDone = false;
      this.#prepared?.reset();
      this.#bind(parameters);
    }

    #step(): boolean {
      if (this.#prepared === null) throw SQLITE3.createError(MISUSE, 'not an error');
      this.#isDone = !this.#prepared.step();
      return !this.#isDone;
    }

    #readRow(): object {
      return this.#prepared!.readObject((value) => fromSqlValue(value, false));
    }

    #readAll(parameters: Parameters, rows: object[]): object[] {
      this.#restart(parameters);
      while (this.#step()) rows.push(this.#readRow());
      return rows;
    }
  };
}

function readParameters(args: readonly unknown[]): Parameters {
  const [first] = args;
  const isValue = types.isDate(first) || types.isRegExp(first) || ArrayBuffer.isView(first);
  if (isObject(first) && !Array.isArray(first) && !isValue)
    return Object.entries(first).map(([key, value]) => [
      /^\d+$/.test(key) ? Number(key) : key,
      convert(value),
    ]);
  return Array.from(Array.isArray(first) ? first : args, (value, n) => [n + 1, convert(value)]);
}

function convert(value: unknown): SqlValue | undefined {
  if (typeof value === 'boolean') return BigInt(value);
  if (typeof value === 'number') return (value | 0) === value ? BigInt(value) : value;
  if (typeof value === 'bigint') return undefined;
  if (types.isDate(value)) return value.getTime();
  if (types.isRegExp(value)) return String(value);
  return isObject(value) && !ArrayBuffer.isView(value) ? '[object Object]' : toSqlValue(value);
}

function isObject(value: unknown): value is object {
  return Object(value) === value;
}
