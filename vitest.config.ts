import { configDefaults, mergeConfig } from 'vitest/config';

import shared from './test/support/shared-config.ts';

/** These expect POSIX paths, links, file modes or bash. */
const POSIX_ONLY = [
  'test/services/{discovery,node-internals,project}/**',
  'test/cli/completion.test.ts',
  'test/lint/node-internals.test.ts',
  'test/services/define/{limits,service-file}.test.ts',
  'test/services/lifecycle/**',
  'test/services/runtime/**',
  'test/services/servers/{disk-cache,restore-directory}.test.ts',
];
const skipped = process.platform === 'win32' ? POSIX_ONLY : [];
for (const pattern of skipped) console.warn(`skipped on Windows: ${pattern}`);

/** `npm test`: the quick tests. See "Tests" in CONTRIBUTING.md for the other names. */
export default mergeConfig(shared, {
  test: {
    include: ['test/**/*.test.ts'],
    exclude: [...configDefaults.exclude, '**/*.{long,release}.test.ts', ...skipped],
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
});
