import { configDefaults, mergeConfig } from 'vitest/config';

import shared from './test/support/shared-config.ts';

/** `npm test`: the quick tests. Slow ones are named `*.long.test.ts`. */
export default mergeConfig(shared, {
  test: {
    include: ['test/**/*.test.ts'],
    exclude: [...configDefaults.exclude, '**/*.long.test.ts'],
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
});
