import { expect, it } from 'vitest';

import { splitbrain } from '../examples/splitbrain.ts';
import { IS_FULL_RUN } from '../support/full-run.ts';

const SEEDS = IS_FULL_RUN ? '24' : '12';

const fuzz = (name: string): string =>
  splitbrain(
    'fuzz',
    `test/packages/lock.sim.js:${name}`,
    '--seeds',
    SEEDS,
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
