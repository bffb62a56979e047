// Each rule of the coordinator, as a dialogue with scripted services.
import { expect, it } from 'vitest';

import { tcc } from '../../../../src/protocols/transactions/tcc/index.ts';
import { runDialogue, type Line } from '../dialogue.ts';

const CONFIG = { tryTimeout: '50ms', retry: '30ms' };
const changes = ['x', 'y'].map((account) => ({ account, delta: 1 }));

const begin = (request = 'c1/1'): Line => [1, { type: 'Begin', request, changes }];
const reply = (from: number, call: string, fields = {}): Line => [
  from,
  { type: `${call}Reply`, gid: 'n1.1.1', ok: true, ...fields },
];

const [TRY, CONFIRM, CANCEL] = ['Try 1, Try 2', 'Confirm 1, Confirm 2', 'Cancel 2, Cancel 1'];
const TRYING = [
  [begin(), TRY],
  [reply(1, 'Try'), ''],
];
const CONFIRMING = [...TRYING, [reply(2, 'Try'), `confirm 1, ${CONFIRM}`]];

it.each([
  ['counts each Try once', [...TRYING, [reply(1, 'Try'), ''], [begin(), '']]],
  [
    'cancels every branch if one fails',
    [...TRYING, [reply(2, 'Try', { ok: false }), `cancel 1, ${CANCEL}`]],
  ],
  [
    'cancels after a timeout, for good',
    [...TRYING, [46, `cancel 1, ${CANCEL}`], [reply(2, 'Try'), '']],
  ],
  ['cancels what a power loss interrupted', [...TRYING, ['power loss', CANCEL]]],
  [
    'keeps its decision after a power loss',
    [...CONFIRMING, ['power loss', CONFIRM], [begin(), 'confirm 1']],
  ],
  [
    'retries until each branch has confirmed',
    [
      ...CONFIRMING,
      [reply(1, 'Confirm'), ''],
      [reply(2, 'Confirm', { ok: false }), ''],
      [reply(2, 'Cancel'), ''],
      [30, 'Confirm 2'],
      [reply(2, 'Confirm', { ok: false, hasNoRow: true }), ''],
      [200, ''],
    ],
  ],
  [
    'does not start a finished request again',
    [
      ...CONFIRMING,
      [reply(1, 'Confirm'), ''],
      [reply(2, 'Confirm'), ''],
      [begin('c1/2'), TRY],
      [begin(), ''],
    ],
  ],
])('a coordinator %s', (_, exchanges) => {
  const lines = exchanges.map(([line]) => line);
  expect(
    runDialogue(tcc, 0, CONFIG, lines, (to, { type, outcome }) => `${outcome ?? type} ${to}`),
  ).toEqual(exchanges.map(([, sent]) => sent));
});
