import { createTypeError } from './arguments.ts';
import type { StatementClass } from './statement.ts';

type Statement = InstanceType<StatementClass>;

/** Runs tagged templates, and keeps the statements that were used most recently. */
export class SQLTagStore {
  readonly db: { prepare(sql: string): Statement };
  readonly capacity: number;
  readonly #statements = new Map<string, Statement>();

  constructor(database: SQLTagStore['db'], capacity: number) {
    this.db = database;
    this.capacity = capacity;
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

  #prepare(strings: unknown): Statement {
    if (!Array.isArray(strings)) throw createTypeError('strings', 'a template literal');
    const sql = strings.join('?');
    const statements = this.#statements;
    const statement = statements.get(sql) ?? this.db.prepare(sql);
    statements.delete(sql);
    statements.set(sql, statement);
    if (statements.size > this.capacity) statements.delete(statements.keys().next().value!);
    return statement;
  }
}
