import { join } from 'node:path';

import { defineConfig } from 'vitest/config';

import { snapshotFields } from '../tools/build/snapshot-fields.mjs';

const SOURCE = join(import.meta.dirname, '../src');

/** `npm run test:services`: the tests that depend on the Node.js release. `.ci/run` repeats them on each supported one. */
export default defineConfig({
  plugins: [snapshotFields(SOURCE)],
  test: {
    pool: 'forks',
    env: { SPLITBRAIN_CHECK_INVARIANTS: '1' },
    maxWorkers: 2,
    isolate: false,
    testTimeout: 600_000,
    hookTimeout: 600_000,
    reporters: ['default'],
    include: [
      'test/node-internals/**/*.test.ts',
      'test/services/runtime/**/*.test.ts',
      'test/packages/packages.long.test.ts',
    ],
    // These are slow, and test nothing that differs between releases.
    exclude: [
      '**/node_modules/**',
      'test/services/runtime/{endless.long,memory.long,kept-packages}.test.ts',
    ],
  },
});
