// Overview: Replaces the native add-on of sqlite3. Each call is a job in a simulated thread pool.
// The package's own JavaScript adds `EventEmitter` and the shortcuts such as `db.run()`.

import { LIMIT_NAMES, OPEN } from '../../engine/c-api.ts';
import { CODE_NAMES } from '../../engine/result-codes.ts';
import type { SqliteHost } from '../../host.ts';
import { ThreadPool } from '../../thread-pool.ts';
import { defineBackupClass } from './backup.ts';
import { defineDatabaseClass } from './database.ts';
import { defineStatementClass } from './statement.ts';

const OPEN_FLAGS = [
  'READONLY',
  'READWRITE',
  'CREATE',
  'FULLMUTEX',
  'URI',
  'SHAREDCACHE',
  'PRIVATECACHE',
] as const;

export function createSqlite3AddOn(host: SqliteHost): object {
  const readText = (name: 'sqlite3_libversion' | 'sqlite3_sourceid'): string => {
    const { engine } = host.getVfs();
    return engine.readText(engine.c[name]());
  };
  const addOn = {
    Database: defineDatabaseClass(host, new ThreadPool(host)),
    Statement: defineStatementClass(),
    Backup: defineBackupClass(),
    ...Object.fromEntries(OPEN_FLAGS.map((name) => [`OPEN_${name}`, OPEN[name]])),
    ...Object.fromEntries(CODE_NAMES.map((name, code) => [name, code])),
    ...Object.fromEntries(LIMIT_NAMES.map((name, id) => [`LIMIT_${name}`, id])),
    get VERSION() {
      return readText('sqlite3_libversion');
    },
    get SOURCE_ID() {
      return readText('sqlite3_sourceid');
    },
    get VERSION_NUMBER() {
      return host.getVfs().engine.c.sqlite3_libversion_number();
    },
  };
  // The package stays loaded in a reused process, and keeps its cache of connections on the add-on.
  host.context.onReuse(() => {
    const { cached } = addOn as { readonly cached?: { objects: object } };
    if (cached !== undefined) cached.objects = {};
  });
  return addOn;
}
