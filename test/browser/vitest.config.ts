import { configDefaults, mergeConfig } from 'vitest/config';

import shared from '../support/shared-config.ts';

/** The command line remembers the services that it loaded, whose folder these files delete. */
const ISOLATED = ['test/browser/{experiment,story}.browser.ts'];

/**
 * Browser tests of the report (`npm run test:browser`). They are separate because they need
 * Chromium.
 */
export default mergeConfig(shared, {
  test: {
    exclude: [...configDefaults.exclude, '**/*.soak.browser.ts'],
    projects: [
      {
        extends: true,
        test: { name: 'all', include: ['test/browser/*.browser.ts'], exclude: ISOLATED },
      },
      { extends: true, test: { name: 'isolated', include: ISOLATED, isolate: true } },
    ],
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
});
