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

it('who holds a lock longer than its lease undoes what the next holder wrote', () => {
  expect(fuzz('lock')).toContain('a worker wrote over version');
});

it('a resource that checks what a write was made of loses none', () => {
  expect(fuzz('lock-fenced')).toContain(`${SEEDS} passed, 0 failed, 0 inconclusive`);
});
