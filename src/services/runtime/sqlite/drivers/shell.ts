// Gives the program that stands in for the `sqlite3` command its access to SQLite.

import { OPEN } from '../engine/c-api.ts';
import { Connection, type Driver } from '../engine/connection.ts';
import type { SqliteHost } from '../host.ts';

export const SHELL: Driver = {
  name: 'the sqlite3 command',
  foreignKeys: false,
  doubleQuotedStrings: true,
  cacheKib: 2_000,
  walSynchronous: 'FULL',
  extensions: /^(?:fts[34]|geopoly)\w*$/,
  createError: (_code, message) => new Error(message),
};

export function createShellAddOn(host: SqliteHost): object {
  return {
    execute(file: string, scripts: readonly string[]): void {
      const connection = new Connection(host, SHELL, file, OPEN.READWRITE | OPEN.CREATE);
      try {
        for (const sql of scripts) connection.createScript(sql)();
      } finally {
        connection.close();
      }
    },
  };
}
