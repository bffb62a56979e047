// Overview: SQLite on the simulated disk. The JavaScript of a driver package runs unchanged, and
// only its native add-on is replaced, so the add-on need not be built. `drivers/` has the
// replacements, and `engine/` has the SQLite library that they share.

import { getOrCreate } from '../../../util/index.ts';
import { createBetterSqlite3AddOn } from './drivers/better-sqlite3/add-on.ts';
import { createLibsqlAddOn } from './drivers/libsql.ts';
import { createNodeSqliteModule } from './drivers/node-sqlite/module.ts';
import { createShellAddOn } from './drivers/shell.ts';
import { createSqlite3AddOn } from './drivers/sqlite3/add-on.ts';
import { RunDatabases } from './engine/run-databases.ts';
import { Vfs } from './engine/vfs.ts';
import type { SqliteHost } from './host.ts';
import type { SqliteDeps } from './deps.ts';

type CreateAddOn = (host: SqliteHost) => object;

interface Substitution {
  /** Matches `<requiring file>\n<request>`. */
  readonly pattern: RegExp;
  readonly create: CreateAddOn;
  /** Wraps the add-on if the request is for a module that would locate it. */
  readonly wrap?: (addOn: object) => unknown;
}

const SUBSTITUTIONS: readonly Substitution[] = [
  {
    pattern: /\/better-sqlite3\/lib\/index\.js\n\.\/binding$/,
    create: createBetterSqlite3AddOn,
    wrap: (addOn) => ({ getBinding: () => addOn }),
  },
  {
    pattern: /\/better-sqlite3\/lib\/database\.js\nbindings$/,
    create: createBetterSqlite3AddOn,
    wrap: (addOn) => () => addOn,
  },
  { pattern: /\/better-sqlite3\/lib\/[^/]+\n.*\.node$/, create: createBetterSqlite3AddOn },
  { pattern: /\/sqlite3\/lib\/sqlite3\.js\n.*sqlite3-binding/, create: createSqlite3AddOn },
  { pattern: /\n@libsql\/(?:linux|darwin|win32)-[\w-]+$/, create: createLibsqlAddOn },
  { pattern: /\/programs\/sqlite3\.js\nsqlite-binding$/, create: createShellAddOn },
  // A bundled application loads the add-on itself. Forks with encryption use the same file names.
  { pattern: /^(?![^]*cipher).*\n.*\bbetter_sqlite3\.node$/, create: createBetterSqlite3AddOn },
  { pattern: /^(?![^]*cipher).*\n.*\bnode_sqlite3\.node$/, create: createSqlite3AddOn },
];

/** A quick test that lets most requests skip the patterns. */
const MAY_BE_SUBSTITUTED = /binding|\.node$|^@libsql\//;

/** The SQLite drivers of one process. */
export class ProcessSqlite {
  readonly #host: SqliteHost;
  readonly #addOns = new Map<CreateAddOn, object>();
  #vfs: Vfs | null = null;

  constructor(deps: SqliteDeps) {
    const host: SqliteHost = {
      ...deps,
      getVfs: () => (this.#vfs ??= new Vfs(host, RunDatabases.of(deps.context.host.simulation))),
    };
    this.#host = host;
    deps.context.onReuse(() => {
      // If a package has kept a connection, the rejection makes the run repeat in a new process.
      this.#vfs?.engine.dispose(() =>
        deps.boundary.reject(
          'a SQLite connection of an earlier run',
          'Open the database in the code of the service, not while a package loads.',
        ),
      );
      this.#vfs = null;
    });
  }

  /** Creates the `node:sqlite` module. */
  createModule(): object {
    return createNodeSqliteModule(this.#host);
  }

  /** Returns what `require(request)` yields in `parentFile`, or undefined if it is not replaced. */
  substitute(request: string, parentFile: string): unknown {
    if (!MAY_BE_SUBSTITUTED.test(request)) return undefined;
    const key = `${parentFile}\n${request}`.replaceAll('\\', '/');
    const found = SUBSTITUTIONS.find(({ pattern }) => pattern.test(key));
    if (found === undefined) return undefined;
    const addOn = getOrCreate(this.#addOns, found.create, () => found.create(this.#host));
    return found.wrap?.(addOn) ?? addOn;
  }
}
