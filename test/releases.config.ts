import { mergeConfig } from 'vitest/config';

import shared from './support/shared-config.ts';

/**
 * `npm run test:services`: the tests that depend on the Node.js release. The soak repeats them on
 * each supported one.
 */
export default mergeConfig(shared, {
  test: {
    include: [
      'test/services/node-internals/**/*.test.ts',
      'test/services/runtime/**/*.test.ts',
      'test/runners/node-release.long.test.ts',
      'test/packages/packages.long.test.ts',
    ],
    exclude: [
      '**/node_modules/**',
      // These are slow, and test nothing that differs between releases.
      'test/services/runtime/{watchdog,memory,process-pool}.long.test.ts',
    ],
  },
});
