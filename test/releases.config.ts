import { mergeConfig } from 'vitest/config';

import shared from './support/shared-config.ts';
import { sample } from './support/sample.ts';

/** These start many commands. All of them run with the release that runs the long tests. */
const SLOW = [
  'test/node-internals/command-line.long.test.ts',
  'test/services/runtime/isolation/command-line.long.test.ts',
  'test/services/runtime/modules/compiler-starts.long.test.ts',
  'test/services/runtime/modules/debugging.long.test.ts',
  'test/services/runtime/modules/project-compiler.long.test.ts',
];
const SAMPLE = sample(SLOW, 1);

/**
 * `npm run test:services`: the tests that depend on the Node.js release. `.ci/run` repeats them on
 * each supported one.
 */
export default mergeConfig(shared, {
  test: {
    include: [
      'test/node-internals/**/*.test.ts',
      'test/services/runtime/**/*.test.ts',
      'test/runners/node-release.long.test.ts',
      'test/packages/packages.long.test.ts',
    ],
    exclude: [
      '**/node_modules/**',
      // These are slow, and test nothing that differs between releases.
      'test/services/runtime/{watchdog,memory,process-pool}.long.test.ts',
      ...SLOW.filter((file) => !SAMPLE.includes(file)),
    ],
  },
});
