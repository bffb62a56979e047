import { configDefaults, mergeConfig } from 'vitest/config';

import { BROWSER_TESTS } from './browser/vitest.config.ts';
import long from './long.config.ts';

const QUICK_PROJECT = {
  extends: true,
  test: {
    name: 'quick',
    include: ['test/**/*.test.ts'],
    exclude: [...configDefaults.exclude, '**/*.{long,soak,release}.test.ts'],
  },
};

const BROWSER_PROJECT = { extends: true, test: { name: 'browser', ...BROWSER_TESTS } };

const OTHER_PROJECT = {
  extends: true,
  test: {
    name: 'other',
    include: ['test/**/*.{soak,release}.test.ts', 'test/**/*.soak.browser.ts'],
    isolate: true,
  },
};

/** Runs the test files of any tier. The gate, the soak and the release check name the files. */
export default mergeConfig(long, {
  test: { projects: [QUICK_PROJECT, BROWSER_PROJECT, OTHER_PROJECT] },
});
