import { configDefaults, mergeConfig } from 'vitest/config';

import { ISOLATED, MOCKING } from './all.config.ts';
import shared from './support/shared-config.ts';

/** These mostly run the built package or a copy of the source, which coverage does not see. */
const UNSEEN = [
  'test/{benchmarks,compat,services/discovery,e2e,examples,experiments,packages}/**',
  'test/{release,renaming,runners,specs}/**',
  'test/cli/fuzz/{cli,heap}.long.test.ts',
];

/** `npm run coverage`: the quick tests, and the long tests that import the source. */
export default mergeConfig(shared, {
  test: {
    coverage: {
      provider: 'v8',
      include: ['src/**/*.ts'],
      // The pages run in a browser.
      exclude: ['src/page/**'],
      reporter: ['text-summary', 'html', 'json-summary'],
      reportOnFailure: true,
      // Code that runs only in commands, worker threads or services counts as not covered.
      thresholds: { lines: 86 },
    },
    projects: [
      {
        extends: true,
        test: {
          name: 'quick',
          include: ['test/**/*.test.ts'],
          exclude: [...configDefaults.exclude, '**/*.{long,release}.test.ts'],
        },
      },
      { extends: true, test: { name: 'mocking', include: MOCKING, isolate: true } },
      {
        extends: true,
        test: {
          name: 'long',
          include: ['test/**/*.long.test.ts'],
          exclude: [...configDefaults.exclude, ...ISOLATED, ...MOCKING, ...UNSEEN],
        },
      },
    ],
  },
});
