// Overview: Replaces `node:sqlite`. It has the API of the newest release of Node.js, with the
// defaults of the running one.

import { isBuiltin } from 'node:module';

import { Backup } from '../../engine/backup.ts';
import { ACTION_NAMES, OPEN } from '../../engine/c-api.ts';
import { Connection } from '../../engine/connection.ts';
import { BUSY, DONE, LOCKED, OK } from '../../engine/result-codes.ts';
import type { SqliteHost } from '../../host.ts';
import { ThreadPool } from '../../thread-pool.ts';
import { createNodeError, createRangeError, NODE_SQLITE, Options, readPath } from './arguments.ts';
import { defineDatabaseClass, getConnection } from './database.ts';
import { defineSessionClass } from './session.ts';
import { defineStatementClass } from './statement.ts';

const CONSTANTS = {
  SQLITE_CHANGESET_OMIT: 0,
  SQLITE_CHANGESET_REPLACE: 1,
  SQLITE_CHANGESET_ABORT: 2,
  SQLITE_CHANGESET_DATA: 1,
  SQLITE_CHANGESET_NOTFOUND: 2,
  SQLITE_CHANGESET_CONFLICT: 3,
  SQLITE_CHANGESET_CONSTRAINT: 4,
  SQLITE_CHANGESET_FOREIGN_KEY: 5,
  SQLITE_OK: 0,
  SQLITE_DENY: 1,
  SQLITE_IGNORE: 2,
  ...Object.fromEntries(ACTION_NAMES.map((name, code) => [`SQLITE_${name}`, code])),
};

const DEFAULT_BACKUP_PAGES = 100;

export function createNodeSqliteModule(host: SqliteHost): object {
  if (!isBuiltin('node:sqlite'))
    throw createNodeError(
      'ERR_UNKNOWN_BUILTIN_MODULE',
      'No such built-in module: node:sqlite. Run splitbrain without --no-experimental-sqlite.',
    );
  const pool = new ThreadPool(host);
  const StatementSync = defineStatementClass();
  Object.defineProperty(StatementSync, 'name', { value: 'Statement' });
  const Session = defineSessionClass();
  const DatabaseSync = defineDatabaseClass(host, { StatementSync, Session });

  function backup(database: unknown, path: unknown, given?: unknown): Promise<number> {
    const source = getConnection(database);
    const targetPath = readPath(path, 'destination');
    const options = new Options(given);
    const pageCount = options.integer('rate') ?? DEFAULT_BACKUP_PAGES;
    if (pageCount < 1) throw createRangeError('options.rate', 'a positive integer');
    const [sourceName = 'main', targetName = 'main'] = ['source', 'target'].map((name) =>
      options.string(name),
    );
    const onProgress = options.function('progress');
    const copy = (job: Backup): Promise<number> =>
      new Promise((resolve) => {
        const step = (): number => job.step(pageCount);
        pool.run('sqlite backup', source, step, ({ value }) => {
          resolve(value!);
        });
      });
    return (async () => {
      const flags = OPEN.READWRITE | OPEN.CREATE | OPEN.URI;
      const target = new Connection(host, NODE_SQLITE, targetPath, flags);
      let job: Backup | undefined;
      try {
        job = new Backup([source, sourceName], [target, targetName]);
        for (let code = await copy(job); code !== DONE; code = await copy(job)) {
          if (![OK, BUSY, LOCKED].includes(code)) throw source.createPlainError(code);
          onProgress?.({ totalPages: job.totalPages, remainingPages: job.remainingPages });
        }
        return job.totalPages;
      } finally {
        job?.finish();
        target.close();
      }
    })();
  }

  return {
    DatabaseSync,
    StatementSync,
    Database: DatabaseSync,
    Statement: StatementSync,
    Session,
    constants: { ...CONSTANTS },
    backup,
  };
}
