import { describe, expect, it } from 'vitest';

import type { Membership } from '../../../../src/protocols/consensus/raft/membership.ts';
import {
  planNextChange,
  parseMembershipSteps,
} from '../../../../src/protocols/consensus/raft/membership-steps.ts';
import { matchMessage } from '../../../message.ts';
import { runText, violatedOf } from '../../run-text.ts';

type Voting = Omit<Membership, 'outgoing'>;

const NAMES = ['n0', 'n1', 'n2', 'n3'];
const idOf = (name: string) => NAMES.indexOf(name);

/** Returns the memberships that a leader passes through to complete the steps. */
function listMemberships(steps: unknown, before: Voting, atOnce = false) {
  const seen: Voting[] = [];
  let now: Membership = { outgoing: null, ...before };
  for (;;) {
    const next = planNextChange(parseMembershipSteps(steps), now, idOf, atOnce);
    if (next === null) return seen;
    seen.push(next);
    now = { outgoing: null, ...next };
  }
}

describe('a scheduled membership change', () => {
  it('removes the named server', () => {
    expect(
      listMemberships([{ at: '1s', remove: 'n0' }], { voters: [0, 1, 2], learners: [] }),
    ).toEqual([{ voters: [1, 2], learners: [] }]);
  });

  it('adds a server as a learner first', () => {
    expect(listMemberships([{ at: '1s', add: 'n3' }], { voters: [0, 1, 2], learners: [] })).toEqual(
      [
        { voters: [0, 1, 2], learners: [3] },
        { voters: [0, 1, 2, 3], learners: [] },
      ],
    );
  });

  it('changes one voter at a time, or all at once with joint consensus', () => {
    const steps = [{ at: '1s', remove: ['n0', 'n1'] }];
    const before = { voters: [0, 1, 2, 3], learners: [] };
    expect(listMemberships(steps, before)).toHaveLength(2);
    expect(listMemberships(steps, before, true)).toEqual([{ voters: [2, 3], learners: [] }]);
  });

  it('uses the later of two steps for the same server', () => {
    const steps = [
      { at: '5s', add: 'n0' },
      { at: '1s', remove: 'n0' },
    ];
    expect(listMemberships(steps, { voters: [0, 1, 2], learners: [] })).toEqual([]);
  });

  /**
   * Kills two of four servers at 2 s. The others can keep serving only if those two were removed
   * first.
   */
  const run = (config: string, seed: string) =>
    runText(
      `protocol: raft
topology: { servers: [n0, n1, n2, n3], clients: 1 }
config: { ${config} }
duration: 8s
script: [{ id: w, client: c1, do: write, key: x, value: 1, at: 3s }]
faults: [{ id: dead, kind: kill, target: [n2, n3], at: 2s }]
require: { outcomes: { w: ok } }
`,
      seed,
    );

  it.each(['1', '2', '3', '4', '5'])(
    'is carried out by whichever server is leader (seed %s)',
    (seed) => {
      expect(violatedOf(run('reconfigure: [{ at: 1s, remove: [n2, n3] }]', seed))).toEqual([]);
      expect(violatedOf(run('preVote: false', seed))).toEqual(['expectations-met']);
    },
  );

  it.each([
    ['reconfigure: 2s', matchMessage()],
    ['reconfigure: [{ at: 2s }]', matchMessage()],
    ['reconfigure: [{ remove: n1 }]', matchMessage('reconfigure[0].at')],
    ['reconfigure: [{ at: 2s, remove: n9 }]', matchMessage('"n9"')],
    ['reconfigure: [{ at: 2s, drop: n1 }]', matchMessage('"drop"')],
    ['reconfigure: [{ at: 2s, add: n1, remove: n1 }]', matchMessage('n1')],
    ['reconfigure: [{ at: 2s, remove: n1 }], reconfigureEvery: 1s', matchMessage()],
  ])('rejects %s with the reason', (config, reason) => {
    expect(() => run(config, '1')).toThrow(reason);
  });
});
