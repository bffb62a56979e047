// Each protocol excuses a violation only with its cause, and only the properties that it affects.
import { describe, expect, it } from 'vitest';

import { PROTOCOL_LOADERS } from '../../src/protocols/catalogue.ts';
import { Disturbance } from '../../src/protocols/consensus/raft/ghost/disturbance.ts';
import { electionBoundUs } from '../../src/protocols/kit/election-timeout.ts';

const CAUSE = {
  violation: { exemption: { reason: 'a pause', faults: [{ id: 'gc', kind: 'pause' }] } },
};

describe.each(['saga', 'messaging', 'notification', 'redlock', 'zookeeper'])('%s', (name) => {
  const excuse = (faults: string[], evidence?: object) =>
    PROTOCOL_LOADERS[name]!().findExemption!(null, 'p', faults, true, evidence);

  it('excuses only a violation that names a broken assumption', () => {
    const all = [CAUSE, { violation: {} }, { operations: [] }, undefined];
    expect(all.map((evidence) => excuse(['pause'], evidence))).toEqual([
      'a pause; caused by fault gc (pause)',
      ...[null, null, null],
    ]);
  });
});

it('RedLock lets its monitor explain a missed liveness bound', () => {
  const monitor = {
    explainLiveness: ({ clients }) => (clients[0] === 3 ? { reason: 'an orphan' } : null),
  };
  const excuse = (client: number) =>
    PROTOCOL_LOADERS['redlock']!().findExemption!(monitor, 'liveness', [], false, {
      missedBound: { clients: [client] },
    });
  expect([excuse(3), excuse(4)]).toEqual(['an orphan', null]);
});

describe('a server that Raft has removed', () => {
  const membership = { voters: [0, 1, 2], oldVoters: null, learners: [] };
  const create = (keys = {}) => {
    const parsed = PROTOCOL_LOADERS['raft']!().parseConfig({}, 3);
    const config = { ...parsed, preVote: false, stickyLeader: false, checkQuorum: false, ...keys };
    const clock = { nowUs: 1000 };
    const cluster = { leader: () => ({ membership, currentTerm: 5 }) };
    const disturbance = new Disturbance({ name: String }, config, cluster, () => clock.nowUs);
    const send = (id: number, currentTerm: number, type = 'RequestVote', more = {}) =>
      disturbance.sending({ id, currentTerm }, { type, ...more });
    return { disturbance, send, clock, config };
  };

  it.each([
    [{}, [3, 6], true],
    [{}, [3, 6, 'AppendEntriesReply'], true],
    [{}, [3, 5], false],
    [{}, [2, 6], false],
    [{}, [3, 6, 'RequestVote', { leadershipTransfer: true }], false],
    [{ preVote: true }, [3, 6], false],
    [{ stickyLeader: true, checkQuorum: true }, [3, 6], false],
    [{ stickyLeader: true }, [3, 6], true],
    [{ checkQuorum: true }, [3, 6], true],
  ])('with %j, the sender and term %j disturb term 5: %s', (keys, message, disturbs) => {
    const { disturbance, send } = create(keys);
    send(...message);
    expect([disturbance.reason() !== null, disturbance.hasDeposed()]).toEqual([disturbs, false]);
  });

  it.each([
    ['RequestVote', true],
    ['AppendEntriesReply', false],
  ])('is an excuse for four election timeouts, which %s extends: %s', (type, extendsExcuse) => {
    const { disturbance, send, clock, config } = create();
    send(3, 6);
    clock.nowUs += 4 * config.electionTimeoutMaxUs;
    expect(disturbance.reason()).not.toBeNull();
    clock.nowUs += 1;
    send(3, 5, type);
    expect(disturbance.reason() !== null).toBe(extendsExcuse);
  });

  it('deposes the leader once a voter adopts its term, for the time of an election', () => {
    const { disturbance, send, clock, config } = create();
    for (const [id, term] of [
      [3, 6],
      [3, 6],
      [0, 7],
    ])
      send(id, term);
    expect(disturbance.hasDeposed()).toBe(false);
    send(0, 6);
    clock.nowUs += electionBoundUs(config);
    expect(disturbance.hasDeposed()).toBe(true);
    clock.nowUs += 1;
    send(0, 6);
    expect(disturbance.hasDeposed()).toBe(false);
  });
});
