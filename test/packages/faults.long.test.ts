import { expect, test } from 'vitest';

import { splitbrain } from '../examples/splitbrain.ts';

/** Known bugs in unmodified third-party packages. The next test checks their workarounds. */
test.each([
  // The registry is killed after writing the tarball and before updating the version list.
  [
    'verdaccio.sim.js:verdaccio',
    '21',
    'is not listed, but publishing it is rejected: this package is already present',
  ],
  ['bullmq.sim.js:bullmq', '1', '"ann" got the mail twice'],
])('%s fails with seed %s', (scenario, seed, message) => {
  const text = splitbrain('run', `test/packages/${scenario}`, '--seed', seed, '--no-files');
  expect(text.replaceAll(/\s+/g, ' ')).toContain(message);
});

test.each([
  ['verdaccio.sim.js:verdaccio-cleaned', '21'],
  ['bullmq.sim.js:bullmq-longer-lock', '1'],
])('%s passes with seed %s', (scenario, seed) => {
  const text = splitbrain('run', `test/packages/${scenario}`, '--seed', seed, '--no-files');
  expect(text).toContain('1 passed, 0 failed');
});
