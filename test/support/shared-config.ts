import { join } from 'node:path';
import { defineConfig } from 'vitest/config';

import { snapshotFields } from '../../tools/build/snapshot-fields.mjs';
import { SlowFirstSequencer } from './slow-first-sequencer.ts';

/** The settings that the quick, the long and the service tests share. */
export default defineConfig({
  plugins: [snapshotFields(join(import.meta.dirname, '../../src'))],
  test: {
    pool: 'forks',
    // A missing or obsolete snapshot fails. `npm run test:update` regenerates them.
    update: 'none',
    maxWorkers: 2,
    // Files share the modules that they import: loading them again took half of the time.
    isolate: false,
    testTimeout: 600_000,
    hookTimeout: 600_000,
    reporters: ['default'],
    env: { SPLITBRAIN_CHECK_INVARIANTS: '1' },
    sequence: { sequencer: SlowFirstSequencer },
    // Otherwise every project and every run transforms the source again.
    experimental: { fsModuleCache: true },
  },
});
