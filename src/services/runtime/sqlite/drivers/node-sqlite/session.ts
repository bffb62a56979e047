// Sessions record changes, which another database can apply. See https://sqlite.org/sessionintro.html.

import type { Connection } from '../../engine/connection.ts';
import { OK } from '../../engine/result-codes.ts';
import { createNodeError, createStateError, Options } from './arguments.ts';
import { trackCallback } from './callbacks.ts';

export type SessionClass = new (connection: Connection, options: Options) => object;

const ABORT_RESULT = 4;
const CONFLICT_ABORT = 2;

export function defineSessionClass(): SessionClass {
  return class Session {
    readonly #connection: Connection;
    #pointer: number;

    constructor(connection: Connection, options: Options) {
      if (!(options instanceof Options))
        throw createNodeError('ERR_ILLEGAL_CONSTRUCTOR', 'Illegal constructor');
      const { engine, c, pointer } = connection;
      const table = options.string('table');
      connection.check(
        engine.withCopy(options.string('db') ?? 'main', (schema) =>
          c.sqlite3session_create(pointer, schema, engine.scratch),
        ),
      );
      this.#connection = connection;
      this.#pointer = engine.readInt(engine.scratch);
      connection.onClose.add(this.#delete);
      engine.withCopy(table ?? '', (name) =>
        c.sqlite3session_attach(this.#pointer, table === undefined ? 0 : name),
      );
    }

    changeset(): Uint8Array {
      return this.#export('sqlite3session_changeset');
    }

    patchset(): Uint8Array {
      return this.#export('sqlite3session_patchset');
    }

    close(): void {
      this.#requireOpen();
      this.#delete();
    }

    [Symbol.dispose](): void {
      if (this.#pointer !== 0) this.#delete();
    }

    #export(name: 'sqlite3session_changeset' | 'sqlite3session_patchset'): Uint8Array {
      this.#requireOpen();
      const { engine, c } = this.#connection;
      const out = engine.allocate(8);
      const code = c[name](this.#pointer, out, out + 4);
      const data = engine.readInt(out + 4);
      const copy = new Uint8Array(engine.view(data, engine.readInt(out)));
      for (const address of [data, out]) c.sqlite3_free(address);
      this.#connection.check(code);
      return copy;
    }

    #requireOpen(): void {
      if (!this.#connection.isOpen) throw createStateError('database is not open');
      if (this.#pointer === 0) throw createStateError('session is not open');
    }

    readonly #delete = (): void => {
      this.#connection.onClose.delete(this.#delete);
      this.#connection.c.sqlite3session_delete(this.#pointer);
      this.#pointer = 0;
    };
  };
}

/** Returns false if a conflict aborted it. */
export function applyChangeset(
  connection: Connection,
  changeset: Uint8Array,
  options: Options,
): boolean {
  const { engine, c, pointer } = connection;
  const [onConflict, filter] = ['onConflict', 'filter'].map((name) => {
    const callback = options.function(name);
    return callback && trackCallback(connection, callback);
  });
  const includes = engine.addFunction('iii', (_: number, table: number) =>
    engine.runCallback(() => Number(Boolean(filter?.(engine.readText(table)) ?? !filter)), 0),
  );
  const resolve = engine.addFunction('iiii', (_: number, conflict: number) =>
    engine.runCallback(() => {
      const action = onConflict === undefined ? CONFLICT_ABORT : onConflict(conflict);
      return Number.isInteger(action) ? action : -1;
    }, CONFLICT_ABORT),
  );
  const code = engine.withCopy(changeset, (data, size) =>
    c.sqlite3changeset_apply(pointer, size, data, includes, resolve, 0),
  );
  if (engine.callbackFailure !== null) throw connection.createError();
  if (code !== OK && code !== ABORT_RESULT) throw connection.createPlainError(code);
  return code === OK;
}
