// Some defaults of a driver are compile-time options, which the engine emulates with pragmas.

import type { CApi } from './c-api.ts';
import type { Engine } from './engine.ts';
import { OK } from './result-codes.ts';
import { skipBlanks } from './sql-text.ts';
import type { Vfs } from './vfs.ts';

export interface DriverPragmas {
  readonly cacheKib: number;
  /** The `synchronous` level in WAL mode, unless the user sets one. Otherwise it is FULL. */
  readonly walSynchronous: 'FULL' | 'NORMAL';
}

interface Target {
  readonly c: CApi;
  readonly engine: Engine;
  readonly vfs: Vfs;
  readonly pointer: number;
  readonly isInTransaction: boolean;
}

const PAGE_BYTES = 4_096;
const TEMP_SCHEMA_INDEX = 1;
const CHANGES_DEFAULTS = /^(?:attach\b|pragma\b[^=(]*\bjournal_mode\b)/i;
const SETS_SYNCHRONOUS = /^pragma\b\W*(?:(\w+)\W*\.\W*)?synchronous\W*[=(]/i;

/** Keeps the settings of one connection at the defaults of its driver. */
export class PragmaDefaults {
  /** True while these pragmas run, which callbacks of the user's must not see. */
  isRunning = false;
  readonly #target: Target;
  readonly #driver: DriverPragmas;
  /** The schemas whose page size and cache size have been set. */
  readonly #sized = new Set<string>();
  /** The schemas whose `synchronous` level the user has set. */
  readonly #userSynchronous = new Set<string>();
  /** The `walOpenCount` at the last complete update, or -1 if an update is due. */
  #updatedAt = -1;

  constructor(target: Target, driver: DriverPragmas) {
    this.#target = target;
    this.#driver = driver;
  }

  /** The other pragmas read the file, which opening a connection must not do. */
  applyOnOpen(): void {
    this.#run(`PRAGMA page_size = ${PAGE_BYTES}`);
  }

  /** Called when the user compiles a statement. Returns true if running it can change a default. */
  inspect(sql: string): boolean {
    const text = skipBlanks(sql);
    const match = SETS_SYNCHRONOUS.exec(text);
    if (match !== null) this.#userSynchronous.add(match[1]?.toLowerCase() ?? 'main');
    return CHANGES_DEFAULTS.test(text);
  }

  invalidate(): void {
    this.#updatedAt = -1;
  }

  /** Called before each statement. If the file is locked or damaged, the next call tries again. */
  update(): void {
    const { vfs } = this.#target;
    if (this.#updatedAt === vfs.walOpenCount || this.#target.isInTransaction) return;
    const isComplete = vfs.withoutWaiting(() =>
      this.#listSchemas().every((schema) => this.#updateSchema(schema)),
    );
    if (isComplete) this.#updatedAt = vfs.walOpenCount;
  }

  #updateSchema(schema: string): boolean {
    const pragma = `PRAGMA "${schema.replaceAll('"', '""')}"`;
    const { cacheKib, walSynchronous } = this.#driver;
    if (!this.#sized.has(schema)) {
      if (schema !== 'main') this.#run(`${pragma}.page_size = ${PAGE_BYTES}`);
      if (this.#run(`${pragma}.cache_size = -${cacheKib}`) === null) return false;
      this.#sized.add(schema);
    }
    if (walSynchronous === 'FULL' || this.#userSynchronous.has(schema.toLowerCase())) return true;
    const mode = this.#run(`${pragma}.journal_mode`);
    if (mode !== null)
      this.#run(`${pragma}.synchronous = ${mode === 'wal' ? walSynchronous : 'FULL'}`);
    return mode !== null;
  }

  #listSchemas(): string[] {
    const { c, engine, pointer } = this.#target;
    const schemas: string[] = [];
    for (let index = 0; ; index += 1) {
      const schema = engine.readOptionalText(c.sqlite3_db_name(pointer, index));
      if (schema === null) return schemas;
      if (index !== TEMP_SCHEMA_INDEX) schemas.push(schema);
    }
  }

  /** Returns the first value of the result, or null if the pragma fails. */
  #run(sql: string): string | null {
    const { c, engine, pointer } = this.#target;
    this.isRunning = true;
    engine.withCopy(sql, (text) => c.sqlite3_prepare_v2(pointer, text, -1, engine.scratch, 0));
    const statement = engine.readInt(engine.scratch);
    let value: string | null = null;
    if (statement !== 0) {
      c.sqlite3_step(statement);
      value = engine.readOptionalText(c.sqlite3_column_text(statement, 0)) ?? '';
      if (c.sqlite3_finalize(statement) !== OK) value = null;
    }
    this.isRunning = false;
    return value;
  }
}
