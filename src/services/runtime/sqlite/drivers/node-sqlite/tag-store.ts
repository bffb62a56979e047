import type { Statement } from '../../engine/statement.ts';
import { createNodeError, createValueError } from './arguments.ts';
import type { StatementClass } from './statement.ts';

export interface PreparedStatement {
  readonly statement: InstanceType<StatementClass>;
  readonly native: Statement;
}

/** Runs tagged templates, and keeps the statements that were used most recently. */
export class SQLTagStore {
  readonly db: object;
  readonly capacity: number;
  readonly #compile: (sql: string) => PreparedStatement;
  readonly #statements = new Map<string, PreparedStatement>();

  constructor(database: object, capacity: number, compile: (sql: string) => PreparedStatement) {
    this.db = database;
    this.capacity = capacity;
    this.#compile = compile;
  }

  get size(): number {
    return this.#statements.size;
  }

  run(strings: unknown, ...values: unknown[]): unknown {
    return this.#prepare(strings).run({}, ...values);
  }

  get(strings: unknown, ...values: unknown[]): unknown {
    return this.#prepare(strings).get({}, ...values);
  }

  all(strings: unknown, ...values: unknown[]): unknown {
    return this.#prepare(strings).all({}, ...values);
  }

  iterate(strings: unknown, ...values: unknown[]): unknown {
    return this.#prepare(strings).iterate({}, ...values);
  }

  clear(): void {
    this.#statements.clear();
  }

  #prepare(strings: unknown): PreparedStatement['statement'] {
    if (!Array.isArray(strings)) {
      const message = 'First argument must be an array of strings (template literal).';
      throw createNodeError('ERR_INVALID_ARG_TYPE', message, TypeError);
    }
    const sql = strings.join('?');
    const statements = this.#statements;
    const cached = statements.get(sql);
    // Closing the database finalizes its statements.
    const prepared =
      cached === undefined || cached.native.pointer === 0 ? this.#compile(sql) : cached;
    if (prepared.native.parameterNames.length !== strings.length - 1) {
      prepared.native.finalize();
      throw createValueError(
        'SQLite parameters must be bound using template literal placeholders.',
      );
    }
    statements.delete(sql);
    statements.set(sql, prepared);
    if (statements.size > this.capacity) statements.delete(statements.keys().next().value!);
    return prepared.statement;
  }
}
