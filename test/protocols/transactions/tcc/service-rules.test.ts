// Each rule of a service, as a dialogue with a scripted coordinator.
import { expect, it } from 'vitest';

import { tcc } from '../../../../src/protocols/transactions/tcc/index.ts';
import { runDialogue, type Line } from '../dialogue.ts';

const call = (type: string, gid = 'g', delta = -60): Line => [
  0,
  { type, gid, changes: [{ account: 'x', delta }] },
];
const format = (_to: number, { ok, hasNoRow }) => (hasNoRow ? 'no row' : ok ? 'ok' : 'refused');

const TRIED = [[call('Try'), 'ok']];
const POWER_LOSS = ['power loss', ''];

it.each([
  [
    'reserves once',
    [...TRIED, ...TRIED, [call('Try', 'h', -41), 'refused'], [call('Try', 'i', -40), 'ok']],
  ],
  [
    'keeps a reservation after a power loss',
    [...TRIED, POWER_LOSS, [call('Try', 'h'), 'refused'], [call('Confirm'), 'ok']],
  ],
  [
    'keeps a reservation however old it is',
    [...TRIED, [12_000, ''], [call('Try', 'h'), 'refused'], [call('Confirm'), 'ok']],
  ],
  [
    'frees what is cancelled, once',
    [
      ...TRIED,
      [call('Cancel'), 'ok'],
      POWER_LOSS,
      [call('Cancel'), 'ok'],
      [call('Try', 'h', -101), 'refused'],
      [call('Try', 'i', -100), 'ok'],
    ],
  ],
  [
    'refuses a Try that its Cancel overtook',
    [[call('Cancel'), 'ok'], POWER_LOSS, [call('Try'), 'refused']],
  ],
  [
    'does not confirm what is cancelled',
    [...TRIED, [call('Cancel'), 'ok'], [call('Confirm'), 'refused']],
  ],
  [
    'does not cancel what is confirmed',
    [...TRIED, [call('Confirm'), 'ok'], POWER_LOSS, [call('Cancel'), 'refused']],
  ],
  ['confirms nothing without a Try', [[call('Confirm'), 'no row']]],
  [
    'forgets a finished branch only after the retention',
    [[call('Cancel'), 'ok'], [4900, ''], [call('Try'), 'refused'], [1200, ''], ...TRIED],
  ],
])('a service %s', (_, exchanges) => {
  const lines = exchanges.map(([line]) => line);
  expect(
    runDialogue(
      tcc,
      1,
      { balance: 100, messageLifetime: '1s', fenceRetention: '5s' },
      lines,
      format,
    ),
  ).toEqual(exchanges.map(([, sent]) => sent));
});
