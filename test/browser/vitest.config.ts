import { configDefaults, mergeConfig } from 'vitest/config';

import shared from '../support/shared-config.ts';

export const BROWSER_TESTS = {
  include: ['test/browser/**/*.browser.ts'],
  exclude: [...configDefaults.exclude, '**/*.soak.browser.ts'],
  setupFiles: ['test/support/unload-user-code.ts'],
};

/** `npm run test:browser`. These tests are separate because they need Chromium. */
export default mergeConfig(shared, {
  test: { ...BROWSER_TESTS, testTimeout: 120_000, hookTimeout: 120_000 },
});
