import { configDefaults, mergeConfig } from 'vitest/config';

import { MOCKING_PROJECT } from './long.config.ts';
import shared from './support/shared-config.ts';

/** Runs a test file of any tier. The soak and the release check name one file at a time. */
export default mergeConfig(shared, {
  test: {
    isolate: true,
    projects: [
      {
        extends: true,
        test: {
          name: 'all',
          include: ['test/**/*.{test,browser}.ts'],
          exclude: [...configDefaults.exclude, ...MOCKING_PROJECT.test.include],
        },
      },
      MOCKING_PROJECT,
    ],
  },
});
