import { Backup as EngineBackup } from '../../engine/backup.ts';
import { OPEN } from '../../engine/c-api.ts';
import { Connection } from '../../engine/connection.ts';
import { DONE, OK, toPrimaryCode } from '../../engine/result-codes.ts';
import { readCallback, report, SQLITE3 } from './callbacks.ts';
import { CallSequence, getScheduler, type Scheduler } from './scheduler.ts';

export function defineBackupClass(): object {
  return class Backup {
    completed = false;
    failed = false;
    remaining = -1;
    pageCount = -1;
    /** The result codes after which the backup can continue. If empty, all of them. */
    retryErrors: number[] = [];
    readonly #scheduler: Scheduler;
    readonly #calls: CallSequence;
    #active: { readonly backup: EngineBackup; readonly file: Connection } | null = null;

    constructor(
      database: unknown,
      filename: unknown,
      sourceName: string,
      destName: string,
      isFileTheTarget: boolean,
      callback?: unknown,
    ) {
      const scheduler = getScheduler(database);
      if (typeof filename !== 'string') throw new TypeError('Filename expected');
      this.#scheduler = scheduler;
      this.#calls = new CallSequence(scheduler, this, 'Backup is already finished');
      this.#calls.initialize('backup', readCallback(callback, 5), () => {
        this.failed = true;
        const own = scheduler.connection!;
        const file = new Connection(
          scheduler.host,
          SQLITE3,
          filename,
          OPEN.READWRITE | OPEN.CREATE,
        );
        const [source, target] = isFileTheTarget ? [own, file] : [file, own];
        this.#active = { backup: new EngineBackup([source, sourceName], [target, destName]), file };
        own.onClose.add(this.#close);
        this.failed = false;
      });
    }

    get idle(): boolean {
      return this.#calls.isIdle;
    }

    step(pageCount: unknown, given?: unknown): this {
      if (typeof pageCount !== 'number') throw new TypeError('Argument 0 must be an integer');
      const callback = readCallback(given, 1);
      this.#calls.add(callback, () => {
        this.#calls.runJob(
          'backup',
          () => this.#copy(pageCount),
          ({ error, value }) => {
            report(this, callback, error, value);
          },
        );
      });
      return this;
    }

    finish(given?: unknown): this {
      const callback = readCallback(given, 0);
      this.#calls.add(callback, () => {
        this.#calls.runJob('backup', this.#close, () => {
          this.#calls.end();
          callback?.call(this);
        });
      });
      return this;
    }

    /** Returns true once all pages are copied. */
    #copy(pageCount: number): boolean {
      if (this.#active === null) return this.completed;
      const { backup } = this.#active;
      const code = toPrimaryCode(backup.step(pageCount));
      this.remaining = backup.remainingPages;
      this.pageCount = backup.totalPages;
      this.completed = code === DONE;
      if (code !== OK && this.retryErrors.length > 0 && !this.retryErrors.includes(code))
        this.#close();
      if (code !== OK && code !== DONE) throw this.#scheduler.connection!.createPlainError(code);
      return this.completed;
    }

    readonly #close = (): void => {
      this.#scheduler.connection!.onClose.delete(this.#close);
      this.failed = !this.completed;
      this.#active?.backup.finish();
      this.#active?.file.close();
      this.#active = null;
    };
  };
}
