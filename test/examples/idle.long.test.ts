import { expect, it } from 'vitest';

import { splitbrain } from './splitbrain.ts';

const fuzz = (name: string): string =>
  splitbrain(
    'fuzz',
    `examples/idle.sim.js:${name}`,
    '--seeds',
    '20',
    '--no-state',
    '--no-files',
    '--no-shrink',
    '-j',
    '0',
  );

it('a request fails when the server closes an idle connection', () => {
  // Not product wording: the example's own error.
  expect(fuzz('idle')).toContain('a request was sent on a connection that the server was closing');
});

it('the fixed service retries on a new connection and passes', () => {
  expect(fuzz('idle-fixed')).toContain('20 passed, 0 failed, 0 inconclusive');
});
