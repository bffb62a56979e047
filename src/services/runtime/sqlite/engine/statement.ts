import type { CApi, SqlValue } from './c-api.ts';
import type { Engine } from './engine.ts';
import type { PragmaDefaults } from './pragma-defaults.ts';
import { DONE, ROW } from './result-codes.ts';
import { readValue, writeValue } from './values.ts';

/** The connection that a statement belongs to. */
interface Owner {
  readonly c: CApi;
  readonly engine: Engine;
  readonly defaults: PragmaDefaults;
  readonly statements: Set<Statement>;
  readonly onExecute: ((statement: Statement) => (() => void) | undefined) | undefined;
  check(code: number): void;
  createError(): unknown;
}

export interface ColumnInfo {
  readonly name: string;
  /** The source of the column. These are null for an expression. */
  readonly column: string | null;
  readonly table: string | null;
  readonly database: string | null;
  readonly type: string | null;
}

/**
 * A prepared statement. It lasts until it is finalized or its connection closes, because garbage
 * collection is not deterministic.
 */
export class Statement {
  readonly sql: string;
  /** The `sqlite3_stmt*`, or 0 once the statement is finalized. */
  pointer: number;
  /** The name of each parameter with its prefix, or null for `?`. SQLite counts them from 1. */
  readonly parameterNames: readonly (string | null)[];
  /** True while SQLite executes it, which a user-defined function can observe. */
  isStepping = false;
  readonly #owner: Owner;
  readonly #changesDefaults: boolean;
  /** Null until the current execution has returned a row. A schema change can alter the names. */
  #columnNames: string[] | null = null;
  #isRunning = false;
  #onEnd: (() => void) | undefined;

  constructor(owner: Owner, pointer: number) {
    const { engine, c } = owner;
    this.#owner = owner;
    this.pointer = pointer;
    this.sql = engine.readText(c.sqlite3_sql(pointer));
    this.parameterNames = Array.from({ length: c.sqlite3_bind_parameter_count(pointer) }, (_, n) =>
      engine.readOptionalText(c.sqlite3_bind_parameter_name(pointer, n + 1)),
    );
    this.#changesDefaults = owner.defaults.inspect(this.sql);
    owner.statements.add(this);
  }

  get isReadOnly(): boolean {
    return this.#owner.c.sqlite3_stmt_readonly(this.pointer) !== 0;
  }

  get columnCount(): number {
    return this.#owner.c.sqlite3_column_count(this.pointer);
  }

  /** The SQL with the values of its parameters. */
  get expandedSql(): string {
    const { c, engine } = this.#owner;
    const address = c.sqlite3_expanded_sql(this.pointer);
    const sql = engine.readOptionalText(address) ?? this.sql;
    c.sqlite3_free(address);
    return sql;
  }

  describeColumns(): ColumnInfo[] {
    const { c, engine } = this.#owner;
    return Array.from({ length: this.columnCount }, (_, index) => {
      const read = (get: CApi['sqlite3_column_name']): string | null =>
        engine.readOptionalText(get(this.pointer, index));
      return {
        name: read(c.sqlite3_column_name) ?? '',
        column: read(c.sqlite3_column_origin_name),
        table: read(c.sqlite3_column_table_name),
        database: read(c.sqlite3_column_database_name),
        type: read(c.sqlite3_column_decltype),
      };
    });
  }

  bind(position: number, value: SqlValue): void {
    this.#owner.check(writeValue(this.#owner.engine, 'bind', value, this.pointer, position));
  }

  clearBindings(): void {
    this.#owner.c.sqlite3_clear_bindings(this.pointer);
  }

  /** Returns true if there is another row. Otherwise the next call starts a new execution. */
  step(): boolean {
    const owner = this.#owner;
    if (!this.#isRunning) {
      this.#columnNames = null;
      owner.defaults.update();
      if (!owner.defaults.isRunning) this.#onEnd = owner.onExecute?.(this);
    }
    this.isStepping = true;
    const code = owner.c.sqlite3_step(this.pointer);
    this.isStepping = false;
    this.#isRunning = code === ROW;
    if (this.#changesDefaults) owner.defaults.invalidate();
    if ((code === ROW || code === DONE) && owner.engine.callbackFailure === null) {
      if (code === DONE) this.#reportEnd();
      return code === ROW;
    }
    const error = owner.createError();
    this.reset();
    throw error;
  }

  /** Ends the execution, which may commit. Returns the result code. */
  reset(): number {
    this.#isRunning = false;
    const code = this.#owner.c.sqlite3_reset(this.pointer);
    this.#reportEnd();
    return code;
  }

  #reportEnd(): void {
    const onEnd = this.#onEnd;
    this.#onEnd = undefined;
    onEnd?.();
  }

  readArray<T>(convert: (value: SqlValue) => T): T[] {
    const { engine } = this.#owner;
    return this.#getColumnNames().map((_, index) =>
      convert(readValue(engine, 'column', this.pointer, index)),
    );
  }

  readObject(convert: (value: SqlValue) => unknown, row: object = {}): object {
    const values = this.readArray(convert);
    for (const [index, name] of this.#getColumnNames().entries())
      (row as Record<string, unknown>)[name] = values[index];
    return row;
  }

  readonly finalize = (): void => {
    this.#owner.statements.delete(this);
    this.#owner.c.sqlite3_finalize(this.pointer);
    this.pointer = 0;
  };

  #getColumnNames(): readonly string[] {
    const { engine } = this.#owner;
    return (this.#columnNames ??= Array.from({ length: this.columnCount }, (_, index) =>
      engine.readText(engine.c.sqlite3_column_name(this.pointer, index)),
    ));
  }
}
