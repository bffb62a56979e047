import { ACTION_NAMES, OPEN } from '../../engine/c-api.ts';
import { Connection } from '../../engine/connection.ts';
import { EXTENSION_ADVICE } from '../../engine/missing-features.ts';
import { BUSY } from '../../engine/result-codes.ts';
import type { SqliteHost } from '../../host.ts';
import type { ThreadPool } from '../../thread-pool.ts';
import { emit, readCallback, report, SQLITE3, type Callback } from './callbacks.ts';
import { Scheduler } from './scheduler.ts';

const DEFAULT_MODE = OPEN.READWRITE | OPEN.CREATE | OPEN.FULLMUTEX;
const BUSY_TIMEOUT_MS = 1_000;
const [TRACE_STATEMENT, TRACE_PROFILE] = [1, 2];

export function defineDatabaseClass(host: SqliteHost, pool: ThreadPool): object {
  return class Database {
    readonly #scheduler = new Scheduler(this, host, pool);
    /** Which of the events `trace`, `profile` and `change` are turned on. */
    readonly #events = new Set<string>();

    constructor(filename: unknown, ...args: unknown[]) {
      if (typeof filename !== 'string') throw new TypeError('String expected');
      const mode = Number.isInteger(args[0]) ? (args.shift() as number) : DEFAULT_MODE;
      const callback = typeof args[0] === 'function' ? (args[0] as Callback) : undefined;
      Object.defineProperties(this, { filename: { value: filename }, mode: { value: mode } });
      const open = (): void => {
        this.#scheduler.connection = new Connection(host, SQLITE3, filename, mode);
        this.#connection.setBusyTimeout(BUSY_TIMEOUT_MS);
      };
      this.#scheduler.runJob('open', open, ({ error }) => {
        report(this, callback, error);
        if (error === null) emit(this, 'open');
        this.#scheduler.advance();
      });
    }

    get open(): boolean {
      return this.#scheduler.isOpen;
    }

    get #connection(): Connection {
      return this.#scheduler.connection!;
    }

    close(given?: unknown): this {
      const callback = readCallback(given, 0);
      const close = (): void => {
        if (this.#connection.statements.size + this.#connection.onClose.size > 0)
          throw SQLITE3.createError(
            BUSY,
            'unable to close due to unfinalized statements or unfinished backups',
          );
        this.#connection.close();
      };
      return this.#runExclusive('close', callback, close, () => {
        if (!this.open) emit(this, 'close');
      });
    }

    exec(sql: unknown, given?: unknown): this {
      if (typeof sql !== 'string') throw new TypeError('Argument 0 must be a string');
      this.#scheduler.checkSql(sql);
      let script: (() => void) | undefined;
      return this.#runExclusive('exec', readCallback(given, 1), () => {
        script ??= this.#connection.createScript(sql);
        script();
      });
    }

    wait(given?: unknown): this {
      const callback = readCallback(given, 0);
      this.#scheduler.schedule('exclusive', callback, () => {
        report(this, callback, null);
        this.#scheduler.advance();
      });
      return this;
    }

    loadExtension(): never {
      return host.boundary.reject('sqlite3 with loadExtension()', EXTENSION_ADVICE);
    }

    serialize(callback?: unknown): this {
      return this.#setMode(true, readCallback(callback, 0));
    }

    parallelize(callback?: unknown): this {
      return this.#setMode(false, readCallback(callback, 0));
    }

    configure(option: unknown, ...values: unknown[]): this {
      if (values.length === 0) throw new TypeError('Expected 2arguments');
      this.#scheduler.schedule('parallel', undefined, this.#createSetter(String(option), values));
      this.#scheduler.advance();
      return this;
    }

    interrupt(): this {
      if (!this.open) throw new Error('Database is not open');
      this.#connection.c.sqlite3_interrupt(this.#connection.pointer);
      return this;
    }

    #runExclusive(
      name: string,
      callback: Callback | undefined,
      work: () => void,
      afterCallback?: () => void,
    ): this {
      const scheduler = this.#scheduler;
      scheduler.schedule('exclusive', callback, () => {
        scheduler.pendingCount += 1;
        scheduler.runJob(name, work, ({ error }) => {
          scheduler.pendingCount -= 1;
          report(this, callback, error);
          afterCallback?.();
          scheduler.advance();
        });
      });
      return this;
    }

    #setMode(isSerialized: boolean, callback: Callback | undefined): this {
      const scheduler = this.#scheduler;
      const before = scheduler.isSerialized;
      scheduler.isSerialized = isSerialized;
      if (callback !== undefined) {
        callback.call(this);
        scheduler.isSerialized = before;
      }
      scheduler.advance();
      return this;
    }

    #createSetter(option: string, [first, second]: unknown[]): () => void {
      switch (option) {
        case 'busyTimeout':
          if (typeof first !== 'number') throw new TypeError('Value must be an integer');
          return () => {
            this.#connection.setBusyTimeout(first);
          };
        case 'limit':
          if (typeof first !== 'number') throw new TypeError('limit id must be an integer');
          if (typeof second !== 'number') throw new TypeError('limit value must be an integer');
          return () => this.#connection.c.sqlite3_limit(this.#connection.pointer, first, second);
        case 'trace':
        case 'profile':
        case 'change':
          // The real add-on ignores the value, and toggles the event.
          return () => {
            if (!this.#events.delete(option)) this.#events.add(option);
            installHooks(this.#connection, (event, describe) => {
              if (this.#events.has(event)) this.#emitLater(event, describe());
            });
          };
        default:
          throw new TypeError(`${option} is not a valid configuration option`);
      }
    }

    #emitLater(event: string, args: readonly unknown[]): void {
      host.loop().scheduleCallback(`sqlite3 ${event}`, () => {
        emit(this, event, ...args);
      });
    }
  };
}

function installHooks(
  connection: Connection,
  onEvent: (event: string, describe: () => unknown[]) => void,
): void {
  const { engine, c, pointer } = connection;
  const expand = (statement: number): string | null => {
    const address = c.sqlite3_expanded_sql(statement);
    const sql = engine.readOptionalText(address);
    c.sqlite3_free(address);
    return sql;
  };
  const trace = (kind: number, _: number, statement: number, detail: number): void => {
    if (connection.defaults.isRunning) return;
    if (kind === TRACE_PROFILE)
      onEvent('profile', () => [
        engine.readText(c.sqlite3_sql(statement)),
        Number(engine.bytes.readBigInt64LE(detail)) / 1e6,
      ]);
    else if (detail === c.sqlite3_sql(statement)) onEvent('trace', () => [expand(statement)]);
  };
  const update = (
    _: number,
    action: number,
    schema: number,
    table: number,
    rowid: bigint,
  ): void => {
    const names = [schema, table].map((name) => engine.readText(name));
    onEvent('change', () => [ACTION_NAMES[action]!.toLowerCase(), ...names, Number(rowid)]);
  };
  const mask = TRACE_STATEMENT | TRACE_PROFILE;
  c.sqlite3_trace_v2(pointer, mask, engine.addFunction('iiiii', trace), 0);
  c.sqlite3_update_hook(pointer, engine.addFunction('viiiij', update), 0);
}
