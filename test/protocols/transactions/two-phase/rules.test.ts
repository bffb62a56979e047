// Each rule of the coordinator and of a participant, as a dialogue with one real node.
import { describe, expect, it } from 'vitest';

import { commit } from '../../../../src/protocols/transactions/two-phase/index.ts';
import { XA } from '../../../../src/protocols/transactions/two-phase/xa.ts';
import { runDialogue, type Line } from '../dialogue.ts';

const gid = 'n1.1.1';
const CHANGES = ['x', 'y'].map((account) => ({ account, delta: 1 }));
const WORK = { request: 'c1/1', generation: 1, changes: CHANGES, reads: [] };

const format = (to: number, { type, outcome, vote, status }): string =>
  [type, outcome ?? vote ?? status ?? [], `>${to}`].flat().join(' ');

/** Each exchange is a line, and what the real node sends after it. */
function expectDialogue(real: number, config: object, exchanges: readonly [Line, string][]): void {
  const lines = exchanges.map(([line]) => line);
  expect(runDialogue(commit, real, { recoveryPeriod: '0s', ...config }, lines, format)).toEqual(
    exchanges.map(([, sent]) => sent),
  );
}

describe('a coordinator', () => {
  const begin = (fields = {}): Line => [1, { type: 'Begin', ...WORK, ...fields }];
  const worked = (from: number, fields = {}): Line => [
    from,
    { type: 'WorkReply', gid, generation: 1, status: 'ok', amounts: {}, ...fields },
  ];
  const restarted = (from: number): Line => [from, { type: 'Restarted', gid, generation: 2 }];
  const vote = (from: number, choice = 'yes'): Line => [from, { type: 'Vote', gid, vote: choice }];
  const ack = (from: number): Line => [from, { type: 'Ack', gid, outcome: 'commit', code: XA.OK }];
  const INQUIRY: Line = [2, { type: 'Inquiry', gid }];
  const toBoth = (text: string): string => `${text} >1, ${text} >2`;
  const PREPARE = toBoth('Prepare');
  const BEGUN = [[begin(), toBoth('Work')]];
  const VOTING = [...BEGUN, [worked(1), ''], [worked(2), PREPARE]];
  const COMMITTED = [
    ...VOTING,
    [vote(1), ''],
    [vote(2), `BeginReply commit >1, ${toBoth('Decision commit')}`],
  ];
  const ABORT = `BeginReply abort >1, ${toBoth('Decision abort')}`;

  it.each([
    ['counts each reply once', {}, [...BEGUN, [worked(1), ''], [worked(1), '']]],
    [
      'ignores a reply from before a restart',
      {},
      [
        ...BEGUN,
        [worked(1), ''],
        [restarted(2), 'Work >2'],
        [restarted(2), ''],
        [worked(2), ''],
        [worked(2, { status: 'failed' }), ''],
        [worked(2, { generation: 2 }), PREPARE],
      ],
    ],
    [
      'does not repeat work whose locks are lost',
      {},
      [...BEGUN, [worked(2), ''], [restarted(2), '']],
    ],
    [
      'aborts if work fails',
      {},
      [...BEGUN, [worked(1, { status: 'failed' }), ABORT], [begin(), 'BeginReply abort >1']],
    ],
    [
      'reports no abort while an earlier attempt is in doubt',
      {},
      [
        ...BEGUN,
        [worked(1, { status: 'pending' }), toBoth('Decision abort')],
        [begin(), toBoth('Work')],
      ],
    ],
    [
      'reports an earlier commit',
      {},
      [...BEGUN, [worked(1, { status: 'done' }), 'BeginReply commit >1']],
    ],
    ['counts each vote once', {}, [...VOTING, [vote(1), ''], [vote(1, 'no'), ''], [INQUIRY, '']]],
    [
      'aborts after one no',
      {},
      [...VOTING, [vote(1, 'no'), 'BeginReply abort >1, Decision abort >2']],
    ],
    ['takes a missing vote for a no', {}, [...VOTING, [vote(1), ''], [310, ABORT], [vote(2), '']]],
    [
      'resends a commit until it is acknowledged, even after a power loss',
      {},
      [
        ...COMMITTED,
        [ack(1), ''],
        [INQUIRY, 'Decision commit >2'],
        ['power loss', toBoth('Decision commit')],
      ],
    ],
    [
      'runs a request once',
      {},
      [
        ...COMMITTED,
        [ack(1), ''],
        [ack(2), ''],
        [begin(), 'BeginReply commit >1'],
        [begin({ request: 'c1/2' }), toBoth('Work')],
        [begin(), ''],
      ],
    ],
    [
      'presumes an abort after a power loss, and rejects older requests',
      {},
      [...VOTING, ['power loss', ''], [INQUIRY, 'Decision abort >2'], [begin(), 'Restarted >1']],
    ],
    [
      'that presumes a commit aborts what it had not decided',
      { presume: 'commit' },
      [...VOTING, ['power loss', toBoth('Decision abort')], [INQUIRY, 'Decision abort >2']],
    ],
    [
      'ends only its own orphans, and only when it has seen them for a while',
      { orphanSafety: '20ms' },
      [
        [[1, { type: 'RecoverReply', gids: [gid, 'n9.1.1'] }], ''],
        [[1, { type: 'RecoverReply', gids: [gid, 'n9.1.1'] }], ''],
        [20, ''],
        [[1, { type: 'RecoverReply', gids: [gid, 'n9.1.1'] }], 'Decision abort >1'],
      ],
    ],
  ])('%s', (_, config, exchanges) => {
    expectDialogue(0, config, exchanges);
  });
});

describe('a participant', () => {
  const send = (type: string, fields = {}): Line => [0, { type, gid, ...fields }];
  const work = (fields = {}) => send('Work', { ...WORK, ...fields });
  const decide = (outcome: string) => send('Decision', { outcome, ack: true });
  const PREPARE = send('Prepare', { peers: [1, 2] });
  const INQUIRY: Line = [2, { type: 'Inquiry', gid }];
  const RETRY = work({ gid: 'n1.1.2' });
  const WORKED = [[work(), 'WorkReply ok >0']];
  const PREPARED = [...WORKED, [PREPARE, 'Vote yes >0']];
  const FINISHED = send('Recover', {
    finished: [{ source: 'n1', before: 1_000_000_002, open: [] }],
  });

  it.each([
    ['votes no for work that it lacks', {}, [[PREPARE, 'Vote no >0']]],
    [
      'rejects work from before its restart',
      {},
      [...WORKED, ['power loss', ''], [work(), 'Restarted >0'], [PREPARE, 'Vote no >0']],
    ],
    [
      'keeps its vote and its locks after a power loss',
      {},
      [
        ...PREPARED,
        ['power loss', ''],
        [PREPARE, 'Vote yes >0'],
        [work({ gid: 'n1.1.2', request: 'c2/1', generation: Infinity }), ''],
        [decide('commit'), 'WorkReply ok >0, Ack commit >0'],
      ],
    ],
    [
      'runs a request once',
      {},
      [
        ...PREPARED,
        [RETRY, 'WorkReply pending >0'],
        [decide('commit'), 'Ack commit >0'],
        [RETRY, 'WorkReply done >0'],
      ],
    ],
    ['commits nothing that it has not prepared', {}, [...WORKED, [decide('commit'), '']]],
    [
      'rejects work after its abort',
      {},
      [
        [decide('abort'), 'Ack abort >0'],
        [work(), 'WorkReply failed >0'],
      ],
    ],
    [
      'rejects work that has finished',
      {},
      [
        [FINISHED, 'RecoverReply >0'],
        [work(), 'WorkReply failed >0'],
      ],
    ],
    [
      'aborts if a peer asks first',
      {},
      [...WORKED, [INQUIRY, 'Decision abort >2'], [PREPARE, 'Vote no >0']],
    ],
    [
      'tells a peer only what it knows',
      {},
      [
        [INQUIRY, ''],
        ...PREPARED,
        [INQUIRY, ''],
        [decide('commit'), 'Ack commit >0'],
        [INQUIRY, 'Decision commit >2'],
      ],
    ],
    ['drops idle work', {}, [...WORKED, [1100, ''], [PREPARE, 'Vote no >0']]],
    [
      'never drops prepared work',
      { termination: 'wait' },
      [...PREPARED, [1100, ''], [PREPARE, 'Vote yes >0']],
    ],
    [
      'remembers a commit in one phase',
      {},
      [
        ...WORKED,
        [send('OnePhase'), 'Ack commit >0'],
        ['power loss', ''],
        [send('OnePhase'), 'Ack commit >0'],
      ],
    ],
    [
      'aborts in one phase what it lacks',
      {},
      [
        [send('OnePhase'), 'Ack abort >0'],
        [work(), 'WorkReply failed >0'],
      ],
    ],
  ])('%s', (_, config, exchanges) => {
    expectDialogue(1, config, exchanges);
  });
});
