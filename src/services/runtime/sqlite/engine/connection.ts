import type { SqliteDeps } from '../deps.ts';
import { DB_CONFIG, OPEN, type CApi } from './c-api.ts';
import type { Engine } from './engine.ts';
import { findMissingFeature } from './missing-features.ts';
import { PragmaDefaults, type DriverPragmas } from './pragma-defaults.ts';
import { DONE, OK, ROW } from './result-codes.ts';
import { Statement } from './statement.ts';
import type { Vfs } from './vfs.ts';

/** How a driver differs from the others, mostly through the options that it is compiled with. */
export interface Driver extends DriverPragmas {
  readonly name: string;
  readonly foreignKeys: boolean;
  /** Whether `"text"` is a string if no column has that name. */
  readonly doubleQuotedStrings: boolean;
  /** Matches the modules and functions that the driver has, and the engine lacks. */
  readonly extensions: RegExp;
  /** `code` is an extended result code, and `codeText` is its standard message. */
  readonly createError: (code: number, message: string, codeText?: string) => Error;
}

interface ConnectionHost {
  readonly getVfs: () => Vfs;
  readonly boundary: Pick<SqliteDeps['boundary'], 'reject'>;
}

const [FREE_ON_CLOSE, RESIZEABLE, READ_ONLY_IMAGE] = [1, 2, 4];
const SHARED_MEMORY_URI = /^(?=.*[?&]cache=shared\b)file:(:memory:|[^?]*(?=\?(?:.*&)?mode=memory))/;

/** A database connection. Every failure is thrown as an error of the driver. */
export class Connection {
  readonly vfs: Vfs;
  readonly engine: Engine;
  readonly driver: Driver;
  readonly defaults: PragmaDefaults;
  /** The `sqlite3*`, or 0 once the connection is closed. */
  pointer: number;
  readonly statements: Set<Statement> = new Set();
  /** Closes other objects that must not outlive the connection. */
  readonly onClose: Set<() => void> = new Set();
  /** Called when a statement starts to execute. It may return a function to call at the end. */
  onExecute: ((statement: Statement) => (() => void) | undefined) | undefined;
  readonly #host: ConnectionHost;

  constructor(host: ConnectionHost, driver: Driver, name: string, flags: number) {
    this.#host = host;
    this.driver = driver;
    this.vfs = host.getVfs();
    this.engine = this.vfs.engine;
    this.defaults = new PragmaDefaults(this, driver);
    const { engine, c } = this;
    const code = engine.withCopy(toEngineName(name, flags), (address) =>
      c.sqlite3_open_v2(address, engine.scratch, flags, 0),
    );
    this.pointer = engine.readInt(engine.scratch);
    if (code !== OK) {
      const error = this.pointer === 0 ? this.createPlainError(code) : this.createError();
      this.close();
      throw error;
    }
    this.configure('FOREIGN_KEYS', driver.foreignKeys);
    this.configure('DQS_DML', driver.doubleQuotedStrings);
    this.configure('DQS_DDL', driver.doubleQuotedStrings);
    this.defaults.applyOnOpen();
    this.vfs.databases.connections.add(this);
  }

  /** The C API, ready for a call that may read or write the database. */
  get c(): CApi {
    const { c } = this.engine;
    this.vfs.refresh();
    return c;
  }

  get isOpen(): boolean {
    return this.pointer !== 0;
  }

  get isInTransaction(): boolean {
    return this.isOpen && this.c.sqlite3_get_autocommit(this.pointer) === 0;
  }

  get changes(): number {
    return this.c.sqlite3_changes(this.pointer);
  }

  get totalChanges(): number {
    return this.c.sqlite3_total_changes(this.pointer);
  }

  get lastInsertRowid(): bigint {
    return this.c.sqlite3_last_insert_rowid(this.pointer);
  }

  configure(option: keyof typeof DB_CONFIG, isOn: boolean): void {
    this.c.sqlite3__wasm_db_config_ip(this.pointer, DB_CONFIG[option], Number(isOn), 0);
  }

  setBusyTimeout(timeoutMs: number): void {
    this.c.sqlite3_busy_timeout(this.pointer, timeoutMs);
  }

  /** Returns the path of an attached database, or null if it has no file. */
  findPath(schema: string): string | null {
    const path = this.engine.withCopy(schema, (name) =>
      this.engine.readOptionalText(this.c.sqlite3_db_filename(this.pointer, name)),
    );
    return path === '' ? null : path;
  }

  /** Compiles the first statement. `statement` is null if there is none. */
  prepare(sql: string): { readonly statement: Statement | null; readonly rest: string } {
    return this.engine.withCopy(sql, (start) => {
      const { statement, next } = this.#prepareAt(start);
      return { statement, rest: this.engine.readText(next) };
    });
  }

  /**
   * Returns a function that runs all statements of a script. If it throws, another call resumes at
   * the statement that failed.
   */
  createScript(sql: string, onStatement?: (statement: Statement) => void): () => void {
    let doneBytes = 0;
    return () => {
      this.engine.withCopy(sql, (start) => {
        for (;;) {
          const { statement, next } = this.#prepareAt(start + doneBytes);
          if (statement === null) return;
          try {
            onStatement?.(statement);
            while (statement.step());
          } finally {
            statement.finalize();
          }
          doneBytes = next - start;
        }
      });
    };
  }

  #prepareAt(start: number): { readonly statement: Statement | null; readonly next: number } {
    const { engine } = this;
    this.defaults.update();
    // A callback of the user's may use the scratch memory in the meantime.
    const out = engine.allocate(8);
    const code = this.c.sqlite3_prepare_v2(this.pointer, start, -1, out, out + 4);
    const [pointer, next] = [engine.readInt(out), engine.readInt(out + 4)];
    engine.c.sqlite3_free(out);
    if (code !== OK) throw this.createError(engine.readText(start));
    return { statement: pointer === 0 ? null : new Statement(this, pointer), next };
  }

  serialize(schema: string): Buffer {
    const { engine, c } = this;
    const image = engine.withCopy(schema, (name) =>
      c.sqlite3_serialize(this.pointer, name, engine.scratch, 0),
    );
    const sizeBytes = engine.readInt(engine.scratch);
    if (image === 0 && sizeBytes !== 0) throw this.createError();
    const copy = engine.copyOut(image, sizeBytes);
    c.sqlite3_free(image);
    return copy;
  }

  deserialize(schema: string, image: Uint8Array, isReadOnly: boolean): void {
    const size = BigInt(image.length);
    const flags = FREE_ON_CLOSE | RESIZEABLE | (isReadOnly ? READ_ONLY_IMAGE : 0);
    const code = this.engine.withCopy(schema, (name) =>
      this.c.sqlite3_deserialize(this.pointer, name, this.engine.copyIn(image), size, size, flags),
    );
    if (code !== OK) throw this.createPlainError(code);
  }

  /** Finalizes all statements and closes the connection. */
  close(): void {
    for (const statement of this.statements) statement.finalize();
    for (const close of this.onClose) close();
    this.c.sqlite3_close_v2(this.pointer);
    this.pointer = 0;
    this.vfs.databases.connections.delete(this);
  }

  /** Throws if a C function has failed. */
  check(code: number): void {
    if (code !== OK && code !== ROW && code !== DONE) throw this.createError();
  }

  /** Returns the error of the last call, or what a user's callback threw during it. */
  createError(sql = ''): unknown {
    const { engine, driver } = this;
    const { callbackFailure, c } = engine;
    engine.callbackFailure = null;
    if (callbackFailure !== null) return callbackFailure.error;
    const message = engine.readText(c.sqlite3_errmsg(this.pointer));
    const missing = findMissingFeature(message, sql, driver.extensions);
    if (missing !== null) this.reject(missing.feature, missing.advice);
    const code = c.sqlite3_extended_errcode(this.pointer);
    return driver.createError(code, message, this.#describeCode(code));
  }

  /** Returns an error with the standard message of its code. */
  createPlainError(code: number): Error {
    return this.driver.createError(code, this.#describeCode(code), this.#describeCode(code));
  }

  #describeCode(code: number): string {
    return this.engine.readText(this.c.sqlite3_errstr(code));
  }

  reject(feature: string, advice: string): never {
    return this.#host.boundary.reject(`${this.driver.name} with ${feature}`, advice);
  }
}

/** The engine always interprets URIs, and has no shared cache. */
function toEngineName(name: string, flags: number): string {
  if (!name.startsWith('file:')) return name;
  if ((flags & OPEN.URI) === 0) return `./${name}`;
  const uri =
    flags & OPEN.SHAREDCACHE ? `${name}${name.includes('?') ? '&' : '?'}cache=shared` : name;
  const memoryName = SHARED_MEMORY_URI.exec(uri)?.[1];
  // The `memdb` VFS shares a database between the connections of a process.
  return memoryName === undefined ? name : `file:/${encodeURIComponent(memoryName)}?vfs=memdb`;
}
