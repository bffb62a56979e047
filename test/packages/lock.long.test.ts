import { expect, it } from 'vitest';

import { splitbrain } from '../examples/splitbrain.ts';
import { scaled } from '../support/full-run.ts';

const SEEDS = String(scaled(24));

const fuzz = (name: string): string =>
  splitbrain(
    'fuzz',
    `test/packages/lock.sim.js:${name}`,
    '--seeds',
    SEEDS,
    '--bail',
    '--no-state',
    '--no-files',
    '--no-shrink',
    '-j',
    '0',
  );

it("a holder that outlives its lease overwrites the next holder's write", () => {
  expect(fuzz('lock')).toContain('a worker overwrote version');
});

it('a resource that checks the version of each write loses none', () => {
  expect(fuzz('lock-fenced')).toContain(`${SEEDS} passed, 0 failed, 0 inconclusive`);
});
