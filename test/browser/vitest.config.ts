import { defineConfig } from 'vitest/config';

/**
 * The report in a browser: `npm run test:browser`, apart from the default tests because it needs
 * Chromium.
 */
export default defineConfig({
  test: {
    include: ['test/browser/**/*.browser.ts'],
    pool: 'forks',
    // A missing or obsolete snapshot fails. `npm run test:update` regenerates them.
    update: 'none',
    maxWorkers: 2,
    // Files share the modules that they import, and the command line that writes their reports.
    isolate: false,
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
});
