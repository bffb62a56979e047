import type { ClientReply } from '../../../../src/protocols/consensus/key-value/index.ts';
import { describe, expect, it } from 'vitest';
import { matchMessage } from '../../../message.ts';
import { ManualCluster, getWrittenValue } from './manual-cluster.ts';

const [S1, S2, S3, S4, S5] = [0, 1, 2, 3, 4] as const;

function listViolations(cluster: ManualCluster): string[] {
  return cluster.violations.map((violation) => violation.invariant);
}

/** Returns the statuses of the server's replies to clients. */
function getReplyStatuses(cluster: ManualCluster, id: number): ClientReply['status'][] {
  return cluster.servers[id]!.replies.map(({ reply }) => reply.status);
}

describe('Figure 8: an entry from an earlier term on a majority is not yet committed', () => {
  /**
   * Runs steps (a) to (c), until S1, S2, S3 and S4 have the old entry but only S1 has its new
   * no-op.
   */
  function untilC(bug: string | null): ManualCluster {
    const cluster = new ManualCluster(5, { entriesPerAppend: 1, pipeline: false }, bug);
    cluster.campaign(S1);
    cluster.heartbeat(S1);
    // (a) Only S1 and S2 get an entry, and then S1 crashes.
    cluster.propose(S1, 'a');
    cluster.stabilize(cluster.between([S1, S2]));
    cluster.servers[S1]!.start();
    // (b) S5 is elected by S3, S4 and itself, appends a different entry at the same index, and
    // crashes.
    cluster.servers[S5]!.timeout('election');
    cluster.stabilize(({ to, message }) => to !== S1 && to !== S2 && !('entries' in message));
    expect(cluster.servers[S5]!.raft.role).toBe('leader');
    cluster.drop();
    cluster.servers[S5]!.start();
    // (c) S1 is re-elected and replicates the old entry. Messages with its new entry are lost.
    cluster.servers[S1]!.timeout('election');
    cluster.drop();
    cluster.servers[S1]!.timeout('election');
    cluster.drop();
    cluster.servers[S1]!.timeout('election');
    cluster.stabilize(({ from, to, message }) => {
      if (from === S5 || to === S5) return false;
      const currentTerm = cluster.servers[S1]!.raft.currentTerm;
      const carriesNew =
        message.type === 'AppendEntries' &&
        message.entries.some((entry) => entry.term === currentTerm);
      return !carriesNew || cluster.servers[to]!.raft.log.lastIndex < 2;
    });
    expect(cluster.servers[S1]!.raft.role).toBe('leader');
    expect(cluster.terms().slice(1, 4)).toEqual([
      [1, 1],
      [1, 1],
      [1, 1],
    ]);
    return cluster;
  }

  it.each([
    { bug: null, commit: 0, expected: [] },
    {
      bug: 'figure-8',
      commit: 2,
      expected: ['own-term-commit', 'leader-completeness', 'committed-never-removed'],
    },
  ])(
    '(d) S5 restarts and overwrites it; with bug $bug, the violations are $expected',
    ({ bug, commit, expected }) => {
      const cluster = untilC(bug);
      expect(cluster.servers[S1]!.raft.commitIndex).toBe(commit);
      cluster.drop();
      for (let time = 0; time < 3; time += 1) {
        cluster.servers[S5]!.timeout('election');
        cluster.drop();
      }
      cluster.campaign(S5, [S2, S3, S4, S5]);
      cluster.heartbeat(S5, [S2, S3, S4, S5]);
      expect(cluster.servers[S5]!.raft.role).toBe('leader');
      expect(cluster.servers[S3]!.raft.log.termAt(2)).toBeGreaterThan(1);
      if (bug === null) expect(listViolations(cluster)).toEqual([]);
      else expect(listViolations(cluster)).toEqual(expect.arrayContaining(expected));
    },
  );

  it('(e) S5 cannot win once an entry from the current term is on a majority', () => {
    const cluster = untilC(null);
    cluster.heartbeat(S1, [S1, S2, S3]);
    cluster.heartbeat(S1, [S1, S2, S3]);
    expect(cluster.servers[S1]!.raft.commitIndex).toBe(3);
    for (let time = 0; time < 6; time += 1) cluster.campaign(S5);
    expect(cluster.servers[S5]!.raft.role).not.toBe('leader');
    expect(listViolations(cluster)).toEqual([]);
  });
});

describe('a stale leader among five servers', () => {
  it('is not a violation, and acknowledges nothing', () => {
    const cluster = new ManualCluster(5);
    cluster.campaign(S2);
    cluster.heartbeat(S2);
    cluster.campaign(S5, [S3, S4, S5]);
    expect(cluster.servers[S2]!.raft.role).toBe('leader');
    expect(cluster.servers[S5]!.raft.role).toBe('leader');
    cluster.propose(S2, 'lost');
    cluster.stabilize(cluster.between([S1, S2]));
    cluster.propose(S5, 'kept');
    cluster.stabilize(cluster.between([S3, S4, S5]));
    expect(getReplyStatuses(cluster, S2)).toEqual([]);
    expect(getReplyStatuses(cluster, S5)).toEqual(['ok']);
    // After the partition heals, the stale leader steps down, truncates its entry and reports an
    // unknown outcome.
    cluster.heartbeat(S5);
    cluster.heartbeat(S5);
    expect(cluster.servers[S2]!.raft.role).toBe('follower');
    expect(getReplyStatuses(cluster, S2)).toEqual(['unknown']);
    const last = cluster.servers[S2]!.raft.log.lastIndex;
    expect(getWrittenValue(cluster.servers[S2]!.raft.log.at(last))).toBe('kept');
    expect(listViolations(cluster)).toEqual([]);
  });

  it('does not serve a read without a quorum', () => {
    const cluster = new ManualCluster(5);
    cluster.campaign(S2);
    cluster.heartbeat(S2);
    cluster.campaign(S5, [S3, S4, S5]);
    cluster.servers[S2]!.step(
      99,
      { type: 'ClientRequest', session: 0, sequence: 0, f: 'read', key: 'x', value: null },
      7,
    );
    cluster.stabilize(cluster.between([S1, S2]));
    expect(getReplyStatuses(cluster, S2)).toEqual([]);
    cluster.heartbeat(S5);
    expect(getReplyStatuses(cluster, S2)).toEqual(['notLeader']);
  });
});

describe('elections, message by message', () => {
  it('A and B campaign and C votes for A, so B steps down at the first heartbeat of A', () => {
    const cluster = new ManualCluster(3);
    const [A, B, C] = [0, 1, 2] as const;
    cluster.servers[A]!.timeout('election');
    cluster.servers[B]!.timeout('election');
    cluster.collect();
    const fromA = cluster.mail.filter(({ from, to }) => from === A && to === C);
    const fromB = cluster.mail.filter(({ from, to }) => from === B && to === C);
    for (const envelope of [...fromA, ...fromB]) cluster.deliver(envelope);
    cluster.mail = [];
    cluster.collect();
    expect(
      cluster.mail.map(({ to, message }) => [
        to,
        message.type === 'RequestVoteReply' && message.voteGranted,
      ]),
    ).toEqual([
      [A, true],
      [B, false],
    ]);
    for (const envelope of cluster.mail.splice(0)) cluster.deliver(envelope);
    expect(cluster.servers[A]!.raft.role).toBe('leader');
    expect(cluster.servers[B]!.raft.role).toBe('candidate');
    cluster.stabilize();
    expect(cluster.servers[B]!.raft.role).toBe('follower');
    expect(cluster.servers[B]!.raft.leaderId).toBe(A);
  });

  it('a split vote among four servers leaves a term without a leader, and a later term has one', () => {
    const cluster = new ManualCluster(4);
    const [A, B, C, D] = [0, 1, 2, 3] as const;
    cluster.servers[C]!.timeout('election');
    cluster.servers[D]!.timeout('election');
    cluster.stabilize(
      ({ from, to }) =>
        [A, D].every((id) => [from, to].includes(id)) ||
        [B, C].every((id) => [from, to].includes(id)),
    );
    expect(cluster.servers.map((server) => server.raft.role)).not.toContain('leader');
    expect(cluster.servers.map((server) => server.raft.currentTerm)).toEqual([1, 1, 1, 1]);
    cluster.campaign(C);
    expect(cluster.servers[C]!.raft.role).toBe('leader');
    expect(cluster.servers[C]!.raft.currentTerm).toBe(2);
    expect(listViolations(cluster)).toEqual([]);
  });
});

describe('membership scripts', () => {
  /**
   * From Ongaro, raft-dev, July 2015: S1 adds S5 in term 1, S2 removes S4 in term 2, and S1 returns
   * in term 3.
   */
  function twoLeadersChange(bug: string | null): {
    cluster: ManualCluster;
    refused: string | null;
  } {
    const cluster = new ManualCluster(5, { voters: 4, learners: 1 }, bug);
    cluster.campaign(S1, [S1, S2, S3, S4]);
    cluster.heartbeat(S1);
    cluster.heartbeat(S1);
    const added = cluster.servers[S1]!.raft.requestMembership([S1, S2, S3, S4, S5], []);
    expect(added).toBeNull();
    cluster.servers[S1]!.settle();
    cluster.stabilize(cluster.between([S1, S5]));
    cluster.servers[S2]!.timeout('election');
    cluster.stabilize((envelope) => {
      const elects =
        envelope.message.type === 'RequestVote' || envelope.message.type === 'RequestVoteReply';
      return elects && cluster.between([S2, S3, S4])(envelope);
    });
    expect(cluster.servers[S2]!.raft.role).toBe('leader');
    cluster.drop();
    const refused = cluster.servers[S2]!.raft.requestMembership([S1, S2, S3], []);
    cluster.servers[S2]!.settle();
    return { cluster, refused };
  }

  it('a leader rejects a membership change before it has committed an entry in its term', () => {
    const { cluster, refused } = twoLeadersChange(null);
    expect(refused).toEqual(matchMessage());
    expect(listViolations(cluster)).toEqual([]);
  });

  it('without that rule, a committed entry is lost', () => {
    const { cluster, refused } = twoLeadersChange('change-before-own-term-commit');
    expect(refused).toBeNull();
    cluster.heartbeat(S2, [S2, S3]);
    cluster.heartbeat(S2, [S2, S3]);
    expect(cluster.servers[S2]!.raft.commitIndex).toBe(cluster.servers[S2]!.raft.log.lastIndex);
    cluster.drop();
    // S1 restarts. S4 and S5 elect it under the five-server membership that was never committed.
    cluster.servers[S1]!.start();
    cluster.servers[S1]!.timeout('election');
    cluster.drop();
    cluster.servers[S1]!.timeout('election');
    cluster.drop();
    cluster.campaign(S1, [S1, S4, S5]);
    expect(cluster.servers[S1]!.raft.role).toBe('leader');
    expect(listViolations(cluster)).toEqual(
      expect.arrayContaining(['membership-change-rules', 'leader-completeness']),
    );
  });

  it('an acknowledgement from before a member was removed and re-added is ignored (etcd raft#349)', () => {
    for (const { bug, counted } of [
      { bug: null, counted: false },
      { bug: 'ack-of-earlier-session-counted', counted: true },
    ]) {
      const cluster = new ManualCluster(3, {}, bug);
      cluster.campaign(S1);
      cluster.heartbeat(S1);
      const leader = cluster.servers[S1]!;
      const among = cluster.between([S1, S2]);
      cluster.propose(S1, 'a');
      cluster.collect();
      for (const envelope of cluster.mail.splice(0)) cluster.deliver(envelope);
      cluster.collect();
      const late = cluster.mail.filter(({ from }) => from === S3);
      for (const envelope of cluster.mail.filter(({ from }) => from === S2))
        cluster.deliver(envelope);
      cluster.mail = [];
      expect(leader.raft.requestMembership([S1, S2], [])).toBeNull();
      leader.settle();
      cluster.stabilize(among);
      expect(leader.raft.requestMembership([S1, S2], [S3])).toBeNull();
      leader.settle();
      cluster.stabilize(among);
      expect(leader.raft.progress[S3]!.matchIndex).toBe(0);
      for (const envelope of late) cluster.deliver(envelope);
      expect(leader.raft.progress[S3]!.matchIndex > 0).toBe(counted);
    }
  });

  it('a leader that removes itself leads until the change is committed, without counting itself', () => {
    const cluster = new ManualCluster(3);
    cluster.campaign(S1);
    cluster.heartbeat(S1);
    const leader = cluster.servers[S1]!;
    expect(leader.raft.requestMembership([S2, S3], [])).toBeNull();
    leader.settle();
    cluster.stabilize(cluster.between([S1, S2]));
    expect(leader.raft.role).toBe('leader');
    cluster.heartbeat(S1);
    cluster.heartbeat(S1);
    expect(leader.raft.role).toBe('follower');
    expect(leader.timers.has('election')).toBe(false);
    cluster.campaign(S2, [S2, S3]);
    expect(cluster.servers[S2]!.raft.role).toBe('leader');
    expect(listViolations(cluster)).toEqual([]);
  });

  it('joint consensus needs both majorities, and the leader leaves it automatically', () => {
    const cluster = new ManualCluster(5, { voters: 3, learners: 2, membershipChange: 'joint' });
    cluster.campaign(S1, [S1, S2, S3]);
    cluster.heartbeat(S1);
    cluster.heartbeat(S1);
    const leader = cluster.servers[S1]!;
    expect(leader.raft.requestMembership([S1, S4, S5], [])).toBeNull();
    leader.settle();
    cluster.stabilize(cluster.between([S1, S4, S5]));
    expect(leader.raft.membership.outgoing).toEqual([S1, S2, S3]);
    cluster.heartbeat(S1);
    cluster.heartbeat(S1);
    expect(leader.raft.membership).toMatchObject({ voters: [S1, S4, S5], outgoing: null });
    expect(listViolations(cluster)).toEqual([]);
  });

  it('with autoLeave off, joint consensus lasts until it is left explicitly', () => {
    const cluster = new ManualCluster(3, {
      voters: 2,
      learners: 1,
      membershipChange: 'joint',
      autoLeave: false,
    });
    cluster.campaign(S1, [S1, S2]);
    cluster.heartbeat(S1);
    cluster.heartbeat(S1);
    const leader = cluster.servers[S1]!;
    expect(leader.raft.requestMembership([S1, S2, S3], [])).toBeNull();
    leader.settle();
    cluster.stabilize();
    expect(leader.raft.membership.outgoing).toEqual([S1, S2]);
    expect(leader.raft.requestMembership([S1, S2], [])).toEqual(matchMessage());
    leader.step(99, { type: 'LeaveJoint' }, 5);
    cluster.stabilize();
    expect(leader.raft.membership.outgoing).toBeNull();
  });
});

describe('leadership transfer (dissertation §3.10)', () => {
  it('an up-to-date target wins despite leader stickiness', () => {
    const cluster = new ManualCluster(3, { stickyLeader: true, checkQuorum: true });
    cluster.servers.forEach((server) => (server.nowUs = 1_000_000));
    cluster.campaign(S1);
    cluster.heartbeat(S1);
    expect(cluster.servers[S1]!.raft.requestTransfer(S2)).toBe(true);
    cluster.stabilize();
    expect(cluster.servers[S2]!.raft.role).toBe('leader');
    expect(cluster.servers[S1]!.raft.role).toBe('follower');
  });

  it('the leader rejects proposals during a transfer and accepts them again after it times out', () => {
    const cluster = new ManualCluster(3);
    cluster.campaign(S1);
    cluster.heartbeat(S1);
    cluster.servers[S1]!.raft.requestTransfer(S2);
    cluster.drop();
    cluster.propose(S1, 'a');
    expect(getReplyStatuses(cluster, S1)).toEqual(['busy']);
    cluster.servers[S1]!.timeout('transfer');
    cluster.propose(S1, 'b');
    cluster.stabilize();
    expect(getReplyStatuses(cluster, S1)).toEqual(['busy', 'ok']);
  });

  it('the leader waits for a lagging target to catch up', () => {
    const cluster = new ManualCluster(3);
    cluster.campaign(S1);
    cluster.heartbeat(S1);
    cluster.propose(S1, 'a');
    cluster.stabilize(cluster.between([S1, S3]));
    cluster.servers[S1]!.raft.requestTransfer(S2);
    cluster.collect();
    expect(cluster.mail.map(({ message }) => message.type)).not.toContain('TimeoutNow');
    cluster.heartbeat(S1);
    cluster.heartbeat(S1);
    expect(cluster.servers[S2]!.raft.role).toBe('leader');
  });
});
