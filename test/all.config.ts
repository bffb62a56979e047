import { configDefaults, mergeConfig } from 'vitest/config';

import shared from './support/shared-config.ts';

export const ISOLATED = [
  // It interrupts programs at any point. Node.js may then refuse new async hooks until the process
  // ends, and `AsyncLocalStorage` needs them.
  'test/services/runtime/watchdog.long.test.ts',
  // A thread remembers the shell's variables that Compose files have read, and saves them with runs.
  'test/services/project/compose/{files,simulation}.long.test.ts',
  // Its replacements of the globals stay installed until the process ends.
  'test/sim/guard/guard-in-place.long.test.ts',
  // It forces garbage collections, which are slow on the heap that earlier files leave.
  'test/services/runtime/memory.long.test.ts',
  // It compares CPU times, which would include collecting the heap that earlier files leave.
  'test/checker/workloads/growth.long.test.ts',
];

/** These files mock or reset modules, so vitest must load `src` for them, and for no other file. */
export const MOCKING = [
  'test/compat/playground.long.test.ts',
  'test/cli/exit-codes.long.test.ts',
  'test/util/secrets/mask-secrets.long.test.ts',
];

const setupFiles = ['test/support/unload-user-code.ts'];

/**
 * A process that has run services, or many commands, runs a protocol up to twice as slowly. So these
 * groups of folders get new processes.
 */
const GROUPS = {
  commands: ['cli', 'e2e'],
  entrances: ['compat', 'entrances', 'examples', 'runners'],
  packages: ['conformance', 'experiments', 'packages', 'renaming'],
  services: ['services'],
};

const toPatterns = (folders: string[]) => folders.map((name) => `test/${name}/**/*.long.test.ts`);
const createProject = (include: string[], exclude: string[] = []) => ({
  include,
  exclude: [...ISOLATED, ...MOCKING, ...exclude],
  setupFiles,
});

/** `npm run test:long` selects the names that begin with `long`. */
const PROJECTS = {
  quick: { include: ['test/**/*.test.ts'], exclude: ['**/*.{long,release}.test.ts'] },
  ...Object.fromEntries(
    Object.entries(GROUPS).map(([name, folders]) => [
      `long-${name}`,
      createProject(toPatterns(folders)),
    ]),
  ),
  'long-simulator': createProject(
    ['test/**/*.long.test.ts'],
    toPatterns(Object.values(GROUPS).flat()),
  ),
  'long-browser': { include: ['test/browser/**/*.browser.ts'], setupFiles },
  'long-isolated': { include: ISOLATED, isolate: true },
  'long-mocking': {
    include: MOCKING,
    isolate: true,
    server: { deps: { inline: [/\/src\/.*\.ts$/] } },
  },
  release: { include: ['test/**/*.release.test.ts'], isolate: true },
};

/** Runs the test files of any tier. See "Tests" in CONTRIBUTING.md. */
export default mergeConfig(shared, {
  test: {
    // Mocking loads `src` in another way. With a shared server, it could get both copies.
    sharedViteServer: false,
    exclude: configDefaults.exclude,
    projects: Object.entries(PROJECTS).map(([name, test]) => ({
      extends: true,
      test: { name, ...test },
    })),
  },
});
