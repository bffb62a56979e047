import { configDefaults, mergeConfig } from 'vitest/config';

import shared from './test/support/shared-config.ts';

/** These files mock or reset modules, so vitest must load `src` for them, and for no other file. */
const ISOLATED = ['test/cli/exit-codes.test.ts', 'test/util/secrets/mask-secrets.test.ts'];

/** `npm test`: the quick tests. Slow ones are named `*.long.test.ts`. */
export default mergeConfig(shared, {
  test: {
    testTimeout: 120_000,
    hookTimeout: 120_000,
    projects: [
      {
        extends: true,
        test: {
          name: 'all',
          include: ['test/**/*.test.ts'],
          exclude: [...configDefaults.exclude, '**/*.long.test.ts', ...ISOLATED],
        },
      },
      {
        extends: true,
        test: {
          name: 'isolated',
          include: ISOLATED,
          isolate: true,
          server: { deps: { inline: [/\/src\/.*\.ts$/] } },
        },
      },
    ],
  },
});
