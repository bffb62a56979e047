import { join } from 'node:path';

import { configDefaults, defineConfig } from 'vitest/config';

import { snapshotFields } from '../tools/build/snapshot-fields.mjs';

const SOURCE = join(import.meta.dirname, '../src');
/**
 * It breaks programs off in the middle of anything. Node then may take no new async hooks until the process ends, and without them
 * `AsyncLocalStorage` keeps nothing.
 */
const ALONE = 'test/services/runtime/endless.long.test.ts';

/** `npm run test:long`: searches, sweeps over many seeds, oracles, and what starts many processes. */
export default defineConfig({
  plugins: [snapshotFields(SOURCE)],
  test: {
    pool: 'forks',
    env: { SPLITBRAIN_CHECK_INVARIANTS: '1' },
    maxWorkers: 2,
    testTimeout: 600_000,
    hookTimeout: 600_000,
    reporters: ['default'],
    // The copies of the checker that test/checker/mutation writes are compiled already: Node loads them as they are.
    server: { deps: { external: [/\/mutants-\w{6}\//] } },
    projects: [
      {
        extends: true,
        test: {
          name: 'all',
          include: ['test/**/*.long.test.ts'],
          exclude: [...configDefaults.exclude, ALONE],
          isolate: false,
        },
      },
      { extends: true, test: { name: 'alone', include: [ALONE] } },
    ],
  },
});
