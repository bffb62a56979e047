// Locates the files of this package. Bundling moves modules, so no other module may build a
// relative path on `import.meta.url`. This one is always two folders below the package root: in
// `src/util`, and in a subfolder of `dist`. The build checks that.
import { nodePath } from './text/paths.ts';

/** Modules that Node.js loads by file name. Each is built as `dist/workers/<name>.js`. */
export const WORKER_SOURCES = {
  background: 'cli/background/worker.ts',
  'checker-case': 'bench/checker/checker-case.ts',
  mysql: 'services/servers/mysql/steps/thread.ts',
  'password-hashes': 'services/runtime/password-hashes/thread.ts',
  pglite: 'services/servers/postgres/pglite/thread.ts',
  pool: 'cli/background/campaign-worker.ts',
  postgres: 'services/servers/postgres/steps/thread.ts',
  'postgres-cluster': 'services/servers/postgres/replication/physical/thread.ts',
  'run-hash': 'cli/doctor/run-hash-worker.ts',
  'runner-stand-ins': 'services/testing/modules/runner-stand-ins.ts',
  'self-test': 'cli/doctor/self-test-process.ts',
  typescript: 'services/runtime/modules/typescript/compiler-process.ts',
  'typescript-thread': 'services/runtime/modules/typescript/compiler-thread.ts',
  'web-crypto': 'services/runtime/web-crypto/thread.ts',
  'worker-host': 'search/pool/worker-host.ts',
} as const;

/**
 * Programs that run as simulated services. Each is built as one file, `dist/programs/<name>.js`.
 */
export const PROGRAM_SOURCES = {
  gateway: 'services/servers/gateway/program.ts',
  'self-test': 'services/runtime/self-test/program.ts',
  sqlite3: 'services/project/command/sqlite-program.ts',
} as const;

export type WorkerName = keyof typeof WORKER_SOURCES;

/** Undefined in the report page, which runs in a browser and has no files. */
const MODULE_URL = import.meta.url as string | undefined;
const ROOT_URL = MODULE_URL === undefined ? '' : new URL('../../', MODULE_URL).href;
const ROOT = ROOT_URL && process.getBuiltinModule('node:url').fileURLToPath(ROOT_URL);

/** True under the test runner of this repository, which loads the TypeScript files. */
export const RUNS_FROM_SOURCE: boolean = MODULE_URL?.endsWith('.ts') ?? false;

const CODE_FOLDER = RUNS_FROM_SOURCE ? 'src/' : 'dist/';
const CODE_URL = ROOT_URL + CODE_FOLDER;
const CODE_PATH = ROOT && packagePath(CODE_FOLDER);

/** Resolves a path that is relative to the package root, such as `scenarios/raft`. */
export function packagePath(path: string): string {
  return nodePath().join(ROOT, path);
}

/** Like {@link packagePath}, but returns a `file:` URL. */
export function packageUrl(path: string): URL {
  return new URL(path, ROOT_URL);
}

/** Always the built file, because a new thread or process cannot load TypeScript. */
export function workerUrl(name: WorkerName): URL {
  return packageUrl(`dist/workers/${name}.js`);
}

/** Like {@link workerUrl}, but returns a path. */
export function workerPath(name: WorkerName): string {
  return packagePath(`dist/workers/${name}.js`);
}

/**
 * Always the built file. The source imports files of the engine, whose stack frames would then
 * count as those of a service.
 */
export function programPath(name: keyof typeof PROGRAM_SOURCES): string {
  return packagePath(`dist/programs/${name}.js`);
}

/** The build copies this file from `@sqlite.org/sqlite-wasm`. */
export function sqliteWasmPath(): string {
  return packagePath('dist/sqlite3.wasm');
}

/** Whether the absolute path belongs to the running code of splitbrain. Examples do not. */
export function isInternalFile(path: string): boolean {
  return path.startsWith(CODE_PATH);
}

/** Whether a line of a stack trace is in splitbrain's code. In the report page, every line is. */
export function isInternalFrame(frame: string): boolean {
  return frame.includes(CODE_PATH) || frame.includes(CODE_URL);
}
