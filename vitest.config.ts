import { join } from 'node:path';

import { configDefaults, defineConfig } from 'vitest/config';

import { snapshotFields } from './tools/build/snapshot-fields.mjs';

const SOURCE = join(import.meta.dirname, 'src');
const QUICK = [...configDefaults.exclude, '**/*.long.test.ts'];
/** Its tests put something else in the place of modules, which would then stay there for others. */
const ALONE = 'test/cli/**/*.test.ts';

/** `npm test`: all that answers quickly. Searches, sweeps and many processes are in `*.long.test.ts`: `npm run test:long`. */
export default defineConfig({
  plugins: [snapshotFields(SOURCE)],
  test: {
    pool: 'forks',
    env: { SPLITBRAIN_CHECK_INVARIANTS: '1' },
    maxWorkers: 2,
    testTimeout: 120_000,
    hookTimeout: 120_000,
    coverage: { provider: 'v8', include: ['src/**'], thresholds: { lines: 90 } },
    reporters: ['default'],
    projects: [
      {
        extends: true,
        // Files share the modules that they import: half of the time went into loading them again.
        test: {
          name: 'all',
          include: ['test/**/*.test.ts'],
          exclude: [...QUICK, ALONE],
          isolate: false,
        },
      },
      { extends: true, test: { name: 'alone', include: [ALONE], exclude: QUICK } },
    ],
  },
});
