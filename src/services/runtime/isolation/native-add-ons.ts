import { createRequire } from 'node:module';
import { basename } from 'node:path';

import type { AddOnLoader } from '../modules/loader-interfaces.ts';
import { wrapHashAddOn, type HashDeps } from '../password-hashes/hash-add-on.ts';
import { findHashFunctions } from '../password-hashes/packages.ts';
import type { ProcessSqlite } from '../sqlite/process-sqlite.ts';
import type { Boundary } from './boundary.ts';
import type { ThreadWork } from './thread-work.ts';
import { translateArguments } from '../paths/add-on-arguments.ts';

type Exports = Record<string, unknown>;

/** An add-on whose purpose is to open real files. */
interface StorageDriver {
  readonly name: string;
  /** Matches the add-on's path, starting at its package name. */
  readonly path: RegExp;
  readonly advice: string;
}

const storeAdvice = (alternative: string): string =>
  `It would use the real disk. Use ${alternative}a simulated server such as redis() or postgres().`;

const STORAGE_DRIVERS: readonly StorageDriver[] = [
  {
    name: 'a native SQLite add-on',
    path: /sqlite|libsql|sqlcipher|tursodatabase/,
    advice: storeAdvice('better-sqlite3, sqlite3, libsql or node:sqlite, or '),
  },
  { name: 'classic-level', path: /classic[-_]level/, advice: storeAdvice('memory-level, or ') },
  { name: 'leveldown', path: /leveldown/, advice: storeAdvice('memdown, or ') },
  { name: 'lmdb', path: /lmdb/, advice: storeAdvice('') },
  { name: 'rocksdb', path: /rocksdb/, advice: storeAdvice('') },
  { name: 'duckdb', path: /duckdb/, advice: storeAdvice('') },
];

const IN_PACKAGE = /^.*\/node_modules\/((?:@[^/]+\/)?[^/]+)\//;

/** The native add-ons of one process. The host loads each of them once for all processes. */
export class NativeAddOns implements AddOnLoader {
  readonly #boundary: Boundary;
  readonly #hashDeps: HashDeps;
  readonly #threadWork: ThreadWork;
  readonly #sqlite: ProcessSqlite;

  constructor(
    boundary: Boundary,
    hashDeps: HashDeps,
    threadWork: ThreadWork,
    sqlite: ProcessSqlite,
  ) {
    this.#sqlite = sqlite;
    this.#threadWork = threadWork;
    this.#hashDeps = hashDeps;
    this.#boundary = boundary;
  }

  load(file: string): unknown {
    const name = IN_PACKAGE.exec(file.replaceAll('\\', '/'))?.[1] ?? basename(file);
    const driver = STORAGE_DRIVERS.find(({ path }) => path.test(`${name}/${basename(file)}`));
    if (driver !== undefined) return this.#loadUnusable(file, driver);
    const addOn = loadOnHost(file);
    const hashFunctions = findHashFunctions(name);
    if (hashFunctions !== undefined)
      return wrapHashAddOn(file, addOn as object, hashFunctions, this.#hashDeps);
    this.#boundary.note(
      'native-add-on',
      `The native add-on ${name} runs outside the simulation: faults do not reach it, and it can use the real disk, clock and randomness.`,
    );
    translateArguments(addOn);
    return this.#threadWork.watch(name, addOn);
  }

  substitute(request: string, parentFile: string): unknown {
    // Older versions of knex list the flags of V8 with `node --v8-options`, only to pass them on.
    if (request === 'v8flags') return listNoFlags;
    return this.#sqlite.substitute(request, parentFile);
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

  #restrict(addOn: Exports, { name, advice }: StorageDriver): object {
    const reject = (): never => this.#boundary.reject(name, advice);
    const handler: ProxyHandler<object> = { apply: reject, construct: reject };
    const entries = Object.getOwnPropertyNames(addOn).map((key) => {
      const value = addOn[key];
      return [key, typeof value === 'function' ? new Proxy(value, handler) : value];
    });
    return Object.fromEntries(entries) as object;
  }
}

function listNoFlags(callback: (error: null, flags: string[]) => void): void {
  callback(null, []);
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
