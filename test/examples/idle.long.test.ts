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

it('a request gets lost with a connection that the server closes', () => {
  // Not product wording: the example's own error.
  expect(fuzz('idle')).toContain('a request was lost with the connection that it was sent on');
});

it('asked once more over a new connection, nobody notices', () => {
  expect(fuzz('idle-mended')).toContain('20 passed, 0 failed, 0 inconclusive');
});
