// SQLite reads the operating system's clock and randomness in C. Functions registered on a
// connection take precedence over the built-in ones, also for CURRENT_TIMESTAMP and defaults.

import { AmbientGuard } from '../../../sim/guard/guard.ts';

/** The methods that `node:sqlite` and better-sqlite3 have in common. */
export interface SqliteConnection {
  prepare(sql: string): { get(...parameters: unknown[]): unknown };
  function(name: string, options: object, implementation: (...args: never[]) => unknown): unknown;
}

/** Date functions, with the positions of their time values. */
const DATE_FUNCTIONS: Readonly<Record<string, readonly number[]>> = {
  date: [0],
  time: [0],
  datetime: [0],
  julianday: [0],
  unixepoch: [0],
  strftime: [1],
  timediff: [0, 1],
};

/**
 * An unmodified connection of each process, which evaluates the built-in functions. SQLite holds
 * registered functions strongly, so they must not reference their process.
 */
const evaluators = new WeakMap<object, SqliteConnection>();

function activeGlobals(): typeof globalThis {
  return AmbientGuard.programGlobals as typeof globalThis;
}

function evaluateDate(name: string, params: readonly unknown[]): unknown {
  const globals = activeGlobals();
  const now = new globals.Date().toISOString();
  const args = [...params];
  for (const index of DATE_FUNCTIONS[name]!) {
    if (/^subsec(?:ond)?$/i.test(String(args[index]))) args.splice(index, 0, now);
    else if (index === args.length || /^now$/i.test(String(args[index]))) args[index] = now;
  }
  const sql = `select ${name}(${args.map(() => '?').join()}) as value`;
  const row = evaluators
    .get(globals)!
    .prepare(sql)
    .get(...args);
  const { value } = row as { readonly value: unknown };
  // Drivers store a JavaScript number as REAL.
  return name === 'unixepoch' && Number.isInteger(value) ? BigInt(value as number) : value;
}

function randomBytes(count: number): Buffer {
  return activeGlobals().crypto.getRandomValues(Buffer.alloc(count));
}

function register(connection: SqliteConnection): void {
  // SQLite accepts only deterministic functions in indexes and generated columns.
  for (const name of Object.keys(DATE_FUNCTIONS))
    connection.function(name, { varargs: true, deterministic: true }, (...args: unknown[]) =>
      evaluateDate(name, args),
    );
  connection.function('current_date', {}, () => evaluateDate('date', []));
  connection.function('current_time', {}, () => evaluateDate('time', []));
  connection.function('current_timestamp', {}, () => evaluateDate('datetime', []));
  connection.function('random', {}, () => randomBytes(8).readBigInt64LE());
  connection.function('randomblob', {}, (size: unknown) =>
    randomBytes(Math.max(1, Math.trunc(Number(size)) || 1)),
  );
}

/** Makes the SQL functions of `connection` follow the active process's clock and seed. */
export function simulateBuiltins(
  connection: SqliteConnection,
  openUnmodified: () => SqliteConnection,
): void {
  const globals = activeGlobals();
  if (!evaluators.has(globals)) evaluators.set(globals, openUnmodified());
  register(connection);
}
