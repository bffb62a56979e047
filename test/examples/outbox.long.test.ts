import { expect, it } from 'vitest';

import { matchMessage } from '../message.ts';
import { splitbrain } from './splitbrain.ts';

const fuzz = (name: string): string =>
  splitbrain(
    'fuzz',
    `examples/outbox.sim.js:${name}`,
    '--seeds',
    '20',
    '--no-state',
    '--no-files',
    '--no-shrink',
    '-j',
    '0',
  );

it('an outbox that takes for sent what is on its way loses mails', () => {
  expect(fuzz('outbox')).toEqual(matchMessage(/"\d-\d"/, /client\d/, 'add'));
});

it('one that waits for the answer loses none', () => {
  expect(fuzz('outbox-mended')).toContain('20 passed, 0 failed, 0 inconclusive');
});
