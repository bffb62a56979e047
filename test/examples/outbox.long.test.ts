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

it('an outbox that removes messages before delivery loses emails', () => {
  expect(fuzz('outbox')).toEqual(matchMessage(/"\d-\d"/, /client\d/, 'add'));
});

it('an outbox that waits for the response loses no email', () => {
  expect(fuzz('outbox-fixed')).toContain('20 passed, 0 failed, 0 inconclusive');
});
