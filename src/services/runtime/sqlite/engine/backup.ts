import type { Connection } from './connection.ts';

/** One database of a connection. */
export type BackupEnd = readonly [connection: Connection, schema: string];

/** An online backup. See https://sqlite.org/backup.html. */
export class Backup {
  totalPages = -1;
  remainingPages = -1;
  readonly #source: Connection;
  #pointer: number;

  constructor([source, sourceSchema]: BackupEnd, [target, targetSchema]: BackupEnd) {
    const { engine, c } = target;
    this.#source = source;
    this.#pointer = engine.withCopy(targetSchema, (targetName) =>
      engine.withCopy(sourceSchema, (sourceName) =>
        c.sqlite3_backup_init(target.pointer, targetName, source.pointer, sourceName),
      ),
    );
    if (this.#pointer === 0) throw target.createError();
  }

  /** Copies some pages, or all if `pageCount` is negative. Returns the result code. */
  step(pageCount: number): number {
    const { c } = this.#source;
    const code = c.sqlite3_backup_step(this.#pointer, pageCount);
    this.totalPages = c.sqlite3_backup_pagecount(this.#pointer);
    this.remainingPages = c.sqlite3_backup_remaining(this.#pointer);
    return code;
  }

  finish(): void {
    this.#source.c.sqlite3_backup_finish(this.#pointer);
    this.#pointer = 0;
  }
}
