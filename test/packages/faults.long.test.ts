import { expect, test } from 'vitest';

import { splitbrain } from '../examples/splitbrain.ts';

/** Known bugs in unmodified third-party packages. Each file also has a workaround. */
test.each([
  // The registry is killed after writing the tarball and before updating the version list.
  [
    'verdaccio',
    'verdaccio-cleaned',
    '21',
    'is not listed, but publishing it is rejected: this package is already present',
  ],
  ['bullmq', 'bullmq-longer-lock', '1', '"ann" got the mail twice'],
])('%s fails and %s passes with seed %s', (name, workaround, seed, message) => {
  const output = splitbrain('run', `test/packages/${name}.sim.js`, '--seed', seed, '--no-files');
  expect(output).toContain(`✗ ${name} ›`);
  expect(output.replaceAll(/\s+/g, ' ')).toContain(message);
  expect(output).toContain(`✓ ${workaround}`);
  expect(output).toContain('1 passed, 1 failed');
});
