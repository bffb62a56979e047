import { expect, test } from 'vitest';

import { splitbrain } from '../examples/splitbrain.ts';

/** Programs of others, as they are installed: what is wrong in each, and that the cure beside it helps. */
test.each([
  // Killed between the archive and the list of versions.
  [
    'verdaccio.sim.js:verdaccio',
    '21',
    'is not there, and is refused: this package is already present',
  ],
  ['bullmq.sim.js:bullmq', '1', '"ann" got the mail twice'],
])('%s fails with seed %s', (scenario, seed, sentence) => {
  const text = splitbrain('run', `test/packages/${scenario}`, '--seed', seed, '--no-files');
  expect(text).toContain(sentence);
});

test.each([
  ['verdaccio.sim.js:verdaccio-cleaned', '21'],
  ['bullmq.sim.js:bullmq-longer-lock', '1'],
])('%s passes with seed %s', (scenario, seed) => {
  const text = splitbrain('run', `test/packages/${scenario}`, '--seed', seed, '--no-files');
  expect(text).toContain('1 passed, 0 failed');
});
