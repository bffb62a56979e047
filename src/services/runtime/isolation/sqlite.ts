// SQLite is native code that opens real files and bypasses the simulated disk, so only in-memory
// databases are allowed.

import { withOverrides } from '../built-ins/with-overrides.ts';
import type { Boundary } from './boundary.ts';
import { simulateBuiltins, type SqliteConnection } from './sqlite-builtins.ts';

type Method = (this: unknown, ...args: unknown[]) => unknown;
type Connection = SqliteConnection & Record<string, unknown>;
export type DatabaseClass = new (...args: unknown[]) => Connection;

const MEMORY = ':memory:';
export const SQLITE_ADVICE: string =
  `SQLite would use the real disk. Open '${MEMORY}' with node:sqlite or better-sqlite3, ` +
  'or store the data in a simulated server such as postgres().';

const LITERALS = /'[^']*'|"[^"]*"|`[^`]*`|\[[^\]]*\]|--.*|\/\*[^]*?(?:\*\/|$)/g;
const OPENS_FILE = /(?:^|;)\s*(attach\b(?!(?:\s+database)?\s*':memory:')|vacuum\b[^;]*\binto\b)/i;
const READS_HOST =
  /\b(?:random(?:blob)?\s*\(|current_(?:date|time|timestamp)\b|(?:date|time|datetime|julianday|unixepoch)\s*\(\s*\))|'now'/i;

/** Removes comments and blanks all strings and quoted names, except 'now' and ':memory:'. */
function stripLiterals(sql: string): string {
  return sql.replace(LITERALS, (literal) => {
    if (/^'(?:now|:memory:)'$/i.test(literal)) return literal;
    return /^[-/]/.test(literal) ? ' ' : "''";
  });
}

export interface SqliteDriver {
  readonly name: string;
  /**
   * If false, the driver cannot register SQL functions, so SQL that reads the time or randomness is
   * rejected.
   */
  readonly hasFunctions: boolean;
  /** Wraps each call of the real constructor. */
  readonly open?: (construct: () => Connection) => Connection;
}

/** Returns a driver's `Database` class, restricted to memory. */
export function restrictToMemory(
  Database: DatabaseClass,
  driver: SqliteDriver,
  boundary: Boundary,
): DatabaseClass {
  const { name } = driver;
  const open = driver.open ?? ((construct: () => Connection): Connection => construct());
  const construct = (_: unknown, args: unknown[], target: unknown = Database): Connection => {
    const [path, options] = args as [string | Buffer | URL | null, { readonly syncUrl?: unknown }?];
    // better-sqlite3 takes a serialized database as a Buffer; node:sqlite takes it as a path.
    const isImage = name === 'better-sqlite3' && Buffer.isBuffer(path);
    const isMemory = path == null || path === '' || path === MEMORY || isImage;
    if (!isMemory || options?.syncUrl != null)
      boundary.reject(`${name} with the file ${String(path)}`, SQLITE_ADVICE);
    const connection = open(() =>
      Reflect.construct<unknown[], Connection>(Database, args, target as DatabaseClass),
    );
    restrictConnection(connection, driver, boundary);
    if (driver.hasFunctions) {
      const simulate = (): void => {
        simulateBuiltins(connection, () => open(() => new Database(MEMORY)));
      };
      // node:sqlite can open a connection later, and again after closing it.
      if (connection['isOpen'] !== false) simulate();
      wrapMethod(connection, 'open', (call) => {
        call();
        simulate();
      });
    }
    return connection;
  };
  const apply = (_: unknown, __: unknown, args: unknown[]): Connection => construct(_, args);
  return new Proxy<DatabaseClass>(Database, { construct, apply });
}

function restrictConnection(
  connection: Connection,
  { name, hasFunctions }: SqliteDriver,
  boundary: Boundary,
): void {
  const checkSql = (text: unknown): void => {
    const sql = stripLiterals(String(text));
    const command = OPENS_FILE.exec(sql)?.[1];
    if (command !== undefined)
      boundary.reject(
        `${name} with ${/^a/i.test(command) ? 'ATTACH' : 'VACUUM INTO'}`,
        SQLITE_ADVICE,
      );
    const hostRead = hasFunctions ? undefined : READS_HOST.exec(sql)?.[0];
    if (hostRead !== undefined)
      boundary.reject(
        `${name} with ${hostRead.replace(/\($/, '()')}`,
        "This driver would read the host's clock or randomness. Pass the value as a parameter, or use node:sqlite or better-sqlite3.",
      );
  };
  const checked = (call: () => unknown, [sql]: unknown[]): unknown => {
    checkSql(Array.isArray(sql) ? sql.join('?') : sql);
    return call();
  };
  for (const method of ['exec', 'prepare']) wrapMethod(connection, method, checked);
  wrapMethod(connection, 'createTagStore', (call) => {
    const store = call() as Record<string, unknown>;
    for (const method of ['run', 'get', 'all', 'iterate']) wrapMethod(store, method, checked);
    return store;
  });
  for (const method of ['backup', 'loadExtension', 'enableLoadExtension'])
    wrapMethod(connection, method, () =>
      boundary.reject(`${name} with ${method}()`, SQLITE_ADVICE),
    );
}

function wrapMethod(
  object: Record<string, unknown>,
  name: string,
  around: (call: () => unknown, args: unknown[]) => unknown,
): void {
  const original = object[name];
  if (typeof original !== 'function') return;
  const value = (...args: unknown[]): unknown =>
    around(() => (original as Method).apply(object, args), args);
  Object.defineProperty(object, name, { value, writable: true, configurable: true });
}

/** Creates the `node:sqlite` module of one process. */
export function createSqliteModule(host: Record<string, unknown>, boundary: Boundary): object {
  const driver = { name: 'node:sqlite', hasFunctions: true };
  // Newer releases export the class under a second name.
  const restricted = restrictToMemory(host['DatabaseSync'] as DatabaseClass, driver, boundary);
  const names = Object.keys(host).filter((name) => host[name] === host['DatabaseSync']);
  return withOverrides(host, {
    ...Object.fromEntries(names.map((name) => [name, restricted])),
    backup: () => boundary.reject('node:sqlite with backup()', SQLITE_ADVICE),
  });
}
