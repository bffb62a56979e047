import { createRequire } from 'node:module';
import { basename } from 'node:path';

import type { AddOnLoader, CommonJsModule } from '../modules/loader-interfaces.ts';
import { wrapHashAddOn, type HashDeps } from '../password-hashes/hash-add-on.ts';
import { findHashFunctions } from '../password-hashes/packages.ts';
import type { Boundary } from './boundary.ts';
import { restrictToMemory, SQLITE_ADVICE, type DatabaseClass } from './sqlite.ts';
import type { ThreadWork } from './thread-work.ts';

type Exports = Record<string, unknown>;

/** An add-on whose purpose is to open real files. */
interface StorageDriver {
  readonly name: string;
  /** Matches the add-on's path, starting at its package name. */
  readonly path: RegExp;
  readonly advice: string;
  /** Matches the exports that open a database. Defaults to every function. */
  readonly openers?: RegExp;
}

const storeAdvice = (alternative: string): string =>
  `It would use the real disk. Use ${alternative}a simulated server such as redis() or postgres().`;

const STORAGE_DRIVERS: readonly StorageDriver[] = [
  {
    name: 'better-sqlite3',
    path: /better[-_]sqlite3/,
    advice: SQLITE_ADVICE,
    openers: /^Database$/,
  },
  { name: 'libsql', path: /libsql/, advice: SQLITE_ADVICE, openers: /open|connect|^database$/i },
  { name: 'sqlite3', path: /sqlite|sqlcipher|tursodatabase/, advice: SQLITE_ADVICE },
  { name: 'classic-level', path: /classic[-_]level/, advice: storeAdvice('memory-level, or ') },
  { name: 'leveldown', path: /leveldown/, advice: storeAdvice('memdown, or ') },
  { name: 'lmdb', path: /lmdb/, advice: storeAdvice('') },
  { name: 'rocksdb', path: /rocksdb/, advice: storeAdvice('') },
  { name: 'duckdb', path: /duckdb/, advice: storeAdvice('') },
];

/** The files that export the `Database` class of a driver that can work in memory. */
const MEMORY_ENTRIES: readonly (readonly [RegExp, { name: string; hasFunctions: boolean }])[] = [
  [
    /[\\/]better-sqlite3[^\\/]*[\\/]lib[\\/](?:index|\w+-(?:x64|arm64))\.js$/,
    { name: 'better-sqlite3', hasFunctions: true },
  ],
  [
    /[\\/]node_modules[\\/]libsql[\\/](?:index|promise)\.js$/,
    { name: 'libsql', hasFunctions: false },
  ],
];

const IN_PACKAGE = /^.*\/node_modules\/((?:@[^/]+\/)?[^/]+)\//;

/** The native add-ons of one process. The host loads each of them once for all processes. */
export class NativeAddOns implements AddOnLoader {
  readonly #boundary: Boundary;
  readonly #hashDeps: HashDeps;
  readonly #threadWork: ThreadWork;
  /** True while a driver opens a database that is known to be in memory. */
  #isOpeningInMemory = false;

  constructor(boundary: Boundary, hashDeps: HashDeps, threadWork: ThreadWork) {
    this.#threadWork = threadWork;
    this.#hashDeps = hashDeps;
    this.#boundary = boundary;
  }

  load(file: string): unknown {
    const name = IN_PACKAGE.exec(file.replaceAll('\\', '/'))?.[1] ?? basename(file);
    const driver = STORAGE_DRIVERS.find(({ path }) => path.test(`${name}/${basename(file)}`));
    if (driver !== undefined && driver.openers === undefined)
      return this.#loadUnusable(file, driver);
    const addOn = loadOnHost(file);
    const hashFunctions = findHashFunctions(name);
    if (hashFunctions !== undefined)
      return wrapHashAddOn(file, addOn as object, hashFunctions, this.#hashDeps);
    this.#boundary.note(
      'native-add-on',
      `The native add-on ${driver?.name ?? name} runs outside the simulation: faults do not reach it, and it can use the real disk, clock and randomness.`,
    );
    return driver === undefined
      ? this.#threadWork.watch(name, addOn)
      : this.#restrict(addOn as Exports, driver);
  }

  /** Restricts a SQLite driver to memory. */
  adapt(file: string, module: CommonJsModule): void {
    const driver = MEMORY_ENTRIES.find(([path]) => path.test(file))?.[1];
    if (driver === undefined || typeof module.exports !== 'function') return;
    const exported = module.exports as DatabaseClass;
    const open = <T>(construct: () => T): T => {
      this.#isOpeningInMemory = true;
      try {
        return construct();
      } finally {
        this.#isOpeningInMemory = false;
      }
    };
    // The add-on throws the error class of the first process that used it.
    const { SqliteError } = exported as { readonly SqliteError?: object };
    if (SqliteError !== undefined && !Object.hasOwn(SqliteError, Symbol.hasInstance))
      Object.defineProperty(SqliteError, Symbol.hasInstance, { value: isSqliteError });
    module.exports = restrictToMemory(exported, { ...driver, open }, this.#boundary);
  }

  /**
   * Loads a driver that is rejected on use, since importing it is harmless. If loading fails, the
   * driver is rejected at once, because a rebuild would not help.
   */
  #loadUnusable(file: string, driver: StorageDriver): object {
    try {
      return this.#restrict(loadOnHost(file) as Exports, driver);
    } catch {
      return this.#boundary.reject(driver.name, driver.advice);
    }
  }

  #restrict(addOn: Exports, { name, advice, openers = /./ }: StorageDriver): object {
    const check = (): void => {
      if (!this.#isOpeningInMemory) this.#boundary.reject(name, advice);
    };
    const handler: ProxyHandler<() => unknown> = {
      apply: (target, self, args) => {
        check();
        return Reflect.apply(target, self, args) as unknown;
      },
      construct: (target, args) => {
        check();
        return Reflect.construct(target, args) as object;
      },
    };
    const entries = Object.getOwnPropertyNames(addOn).map((key) => {
      const value = addOn[key];
      const isOpener = typeof value === 'function' && openers.test(key);
      return [key, isOpener ? new Proxy(value as () => unknown, handler) : value];
    });
    return Object.fromEntries(entries) as object;
  }
}

function isSqliteError(value: unknown): boolean {
  return value instanceof Error && value.name === 'SqliteError';
}

function loadOnHost(file: string): unknown {
  try {
    return createRequire(file)(file);
  } catch (error) {
    if (error instanceof Error)
      error.message += `\nThe native add-on ${file} failed to load in Node.js ${process.version}. Run 'npm rebuild' to build it for this version.`;
    throw error;
  }
}
