import { defineConfig } from 'vitest/config';

/**
 * Browser tests of the report (`npm run test:browser`). They are separate because they need
 * Chromium.
 */
export default defineConfig({
  test: {
    include: ['test/browser/**/*.browser.ts'],
    pool: 'forks',
    // A missing or obsolete snapshot fails. `npm run test:update` regenerates them.
    update: 'none',
    maxWorkers: 2,
    // The command line remembers the services that it loaded, whose folder each test file deletes.
    isolate: true,
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
});
