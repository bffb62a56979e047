import { configDefaults, mergeConfig } from 'vitest/config';

import shared from '../support/shared-config.ts';

/**
 * Browser tests of the report (`npm run test:browser`). They are separate because they need
 * Chromium.
 */
export default mergeConfig(shared, {
  test: {
    include: ['test/browser/**/*.browser.ts'],
    exclude: [...configDefaults.exclude, '**/*.soak.browser.ts'],
    // The command line remembers the services that it loaded, whose folder each test file deletes.
    isolate: true,
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
});
