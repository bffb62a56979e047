import { describe, expect, it } from 'vitest';
import { RandomStream } from '../../../../src/sim/engine/random.ts';
import { Progress } from '../../../../src/protocols/consensus/raft/progress.ts';
import type { RaftMessage } from '../../../../src/protocols/consensus/raft/messages.ts';
import { ManualCluster } from './manual-cluster.ts';
import type { ManualServer } from './manual-cluster.ts';
import {
  accepted,
  append,
  elect,
  fill,
  createSingleServer,
  requestVote,
  vote,
} from './message-builders.ts';

// Behaviors that the test suites of etcd-io/raft, raft-rs and openraft cover, checked on this
// implementation.

const [S1, S2, S3] = [0, 1, 2] as const;
const SAFE = { checkQuorum: true, stickyLeader: true };

type Role = 'follower' | 'preCandidate' | 'candidate' | 'leader';

/** Creates server 0 of three in the given role, in term 1 (term 0 for a pre-candidate). */
function inRole(role: Role): ManualServer {
  const server = createSingleServer(3, role === 'preCandidate' ? { preVote: true } : {});
  if (role === 'follower') server.step(1, append({ term: 1 }));
  else server.timeout('election');
  if (role === 'leader') server.step(1, vote(1));
  expect(server.raft.role).toBe(role);
  server.nowUs = 1_000_000;
  server.take();
  return server;
}

function startCluster(size: number, config: Readonly<Record<string, unknown>> = {}): ManualCluster {
  const cluster = new ManualCluster(size, config);
  for (const server of cluster.servers) server.nowUs = 1_000_000;
  cluster.campaign(S1);
  cluster.heartbeat(S1);
  cluster.heartbeat(S1);
  return cluster;
}

function advanceClocks(cluster: ManualCluster, us: number): void {
  for (const server of cluster.servers) server.nowUs += us;
}

function read(server: ManualServer): void {
  server.step(
    99,
    { type: 'ClientRequest', session: 0, sequence: 0, f: 'read', key: 'x', value: null },
    7,
  );
}

const ROLES: readonly Role[] = ['follower', 'preCandidate', 'candidate', 'leader'];
const snapshotReply = { received: 0, installed: false, round: 0, session: 0 };

/** One message of each type that carries a term, all with term 9. */
const MESSAGES: readonly RaftMessage[] = [
  append({ term: 9, leaderId: 2 }),
  accepted(append({ term: 9 }), { success: false }),
  requestVote({ term: 9, candidateId: 2 }),
  vote(9, false),
  { type: 'RequestPreVoteReply', term: 9, proposedTerm: 1, voteGranted: false },
  { type: 'InstallSnapshotReply', term: 9, lastIncludedIndex: 0, ...snapshotReply },
];

describe('terms and roles', () => {
  it.each(ROLES)('a %s becomes a follower when any message carries a higher term', (role) => {
    for (const letter of MESSAGES) {
      const server = inRole(role);
      server.step(2, letter);
      expect([letter.type, server.raft.role, server.raft.currentTerm]).toEqual([
        letter.type,
        'follower',
        9,
      ]);
    }
  });

  it.each(ROLES)(
    'a %s handles a pre-vote without changing state, and votes in a higher term',
    (role) => {
      const voter = inRole(role);
      const { currentTerm } = voter.raft;
      voter.step(1, {
        type: 'RequestPreVote',
        term: 9,
        candidateId: 1,
        lastLogIndex: 9,
        lastLogTerm: 1,
      });
      // A leader rejects pre-votes, because it counts itself as a live leader.
      expect(voter.takeOf('RequestPreVoteReply')).toMatchObject([
        { voteGranted: role !== 'leader' },
      ]);
      expect([voter.raft.role, voter.raft.currentTerm]).toEqual([role, currentTerm]);
      voter.step(1, requestVote({ term: 9, lastLogIndex: 9, lastLogTerm: 1 }));
      expect(voter.takeOf('RequestVoteReply')).toMatchObject([{ voteGranted: true, term: 9 }]);
      expect([voter.raft.role, voter.raft.votedFor]).toEqual(['follower', 1]);
    },
  );

  it('a leader sends each peer a heartbeat with its term and no entries', () => {
    const cluster = startCluster(5);
    cluster.servers[S1]!.timeout('heartbeat');
    const envelopes = cluster.servers[S1]!.take();
    expect(envelopes.map(({ to }) => to)).toEqual([1, 2, 3, 4]);
    for (const { message } of envelopes)
      expect(message).toMatchObject({ type: 'AppendEntries', term: 1, entries: [] });
  });

  it('a candidate wins exactly when it has a majority, for one to seven servers', () => {
    for (let size = 1; size <= 7; size += 1)
      for (let granted = 0; granted < size; granted += 1)
        for (let refused = 0; granted + refused < size; refused += 1) {
          const server = createSingleServer(size);
          server.timeout('election');
          for (let voter = 1; voter <= granted + refused; voter += 1)
            server.step(voter, vote(1, voter > refused));
          const won = (granted + 1) * 2 > size;
          expect([size, granted, refused, server.raft.role]).toEqual([
            size,
            granted,
            refused,
            won ? 'leader' : 'candidate',
          ]);
        }
  });

  it.each(['followers', 'candidates'])(
    'the timeouts of five %s collide in at most 30% of rounds',
    (role) => {
      const timeouts = { electionTimeout: ['10ms', '20ms'], heartbeat: '3ms' };
      const { servers: hands } = new ManualCluster(5, timeouts);
      const rounds = 1_000;
      let conflicts = 0;
      for (let round = 0; round < rounds; round += 1) {
        const ticks = hands.map((server) => {
          if (role === 'candidates') server.timeout('election');
          else server.step(server.raft.id === S1 ? S2 : S1, append({ term: 1, leaderId: S2 }));
          server.take();
          return Math.floor(server.timers.get('election')! / 1_000);
        });
        const first = Math.min(...ticks);
        if (ticks.filter((tick) => tick === first).length > 1) conflicts += 1;
      }
      expect(conflicts).toBeGreaterThan(0);
      expect(conflicts / rounds).toBeLessThanOrEqual(0.3);
    },
  );
});

describe('quorums', () => {
  it.each([[[]], [[2]], [[1, 2]], [[1]]])(
    'entries %j from earlier terms commit with the first entry of the current term',
    (terms) => {
      const server = createSingleServer(3);
      fill(server, terms, 2);
      elect(server, 1);
      const probe = server.takeOf('AppendEntries')[0]!;
      server.step(1, accepted(probe, { matchIndex: terms.length }));
      expect(server.raft.commitIndex).toBe(0);
      server.step(1, accepted(probe, { matchIndex: terms.length + 1 }));
      expect(server.raft.commitIndex).toBe(terms.length + 1);
      expect(server.raft.lastApplied).toBe(terms.length + 1);
    },
  );

  it('the quorum index matches a naive count for any match indexes, including joint consensus', () => {
    const stream = new RandomStream('quorum', 'test');
    const server = createSingleServer(9);
    const reached = ({ matchIndex }: Progress): number => matchIndex;
    for (let time = 0; time < 5_000; time += 1) {
      const randomVoters = (): number[] =>
        stream.shuffle([0, 1, 2, 3, 4, 5, 6, 7, 8]).slice(0, stream.between(1, 9));
      const voters = randomVoters();
      const outgoing = stream.chance(500_000) ? randomVoters() : null;
      server.raft.membership = { voters, outgoing, learners: [] };
      server.raft.progress = Array.from({ length: 9 }, () => {
        const progress = new Progress(1, 1);
        progress.matchIndex = stream.below(6);
        return progress;
      });
      const held = (ids: readonly number[], index: number): boolean =>
        ids.filter((id) => server.raft.progress[id]!.matchIndex >= index).length * 2 > ids.length;
      let naive = 0;
      while (held(voters, naive + 1) && (outgoing === null || held(outgoing, naive + 1)))
        naive += 1;
      expect(server.raft.quorumValue(reached)).toBe(naive);
      server.raft.membership = { voters, outgoing: voters, learners: [] };
      const joint = server.raft.quorumValue(reached);
      server.raft.membership = { voters, outgoing: null, learners: [] };
      expect(joint).toBe(server.raft.quorumValue(reached));
    }
  });

  it('an entry that was waiting for a server commits when that server is removed', () => {
    const cluster = startCluster(2);
    cluster.propose(S1, 'a');
    cluster.drop();
    const { raft } = cluster.servers[S1]!;
    expect(raft.commitIndex).toBe(1);
    expect(raft.requestMembership([S1], [])).toBeNull();
    cluster.servers[S1]!.settle();
    expect(raft.commitIndex).toBe(raft.log.lastIndex);
    expect(cluster.violations).toEqual([]);
  });

  it('a read that was waiting for a server completes when that server is removed', () => {
    const cluster = startCluster(2);
    const server = cluster.servers[S1]!;
    read(server);
    cluster.drop();
    expect(server.replies).toEqual([]);
    expect(server.raft.requestMembership([S1], [])).toBeNull();
    server.settle();
    cluster.heartbeat(S1);
    cluster.heartbeat(S1);
    expect(server.replies.map(({ reply }) => reply.status)).toEqual(['ok']);
    read(server);
    expect(server.replies.map(({ reply }) => reply.status)).toEqual(['ok', 'ok']);
  });
});

describe('a leader with CheckQuorum', () => {
  it('stays leader while a quorum keeps responding', () => {
    const cluster = startCluster(5, { checkQuorum: true });
    for (let round = 0; round < 10; round += 1) {
      cluster.heartbeat(S1, [S1, S2, S3]);
      cluster.servers[S1]!.timeout('checkQuorum');
    }
    expect(cluster.servers[S1]!.raft.role).toBe('leader');
  });

  it('is replaced only after a voter has not heard from it for an election timeout', () => {
    const cluster = startCluster(3, SAFE);
    cluster.heartbeat(S1);
    cluster.campaign(S3, [S2, S3]);
    expect(cluster.servers[S3]!.raft.role).toBe('candidate');
    advanceClocks(cluster, 150_000);
    cluster.campaign(S3, [S2, S3]);
    expect(cluster.servers[S3]!.raft.role).toBe('leader');
    expect(cluster.violations).toEqual([]);
  });

  it('steps down when a stuck candidate rejects it with a higher term', () => {
    const cluster = startCluster(3, SAFE);
    cluster.heartbeat(S1);
    for (let time = 0; time < 3; time += 1) cluster.campaign(S3);
    expect(cluster.servers.map(({ raft }) => raft.role)).toEqual([
      'leader',
      'follower',
      'candidate',
    ]);
    const { currentTerm } = cluster.servers[S3]!.raft;
    cluster.heartbeat(S1);
    expect(cluster.servers[S1]!.raft).toMatchObject({ role: 'follower', currentTerm });
    advanceClocks(cluster, 150_000);
    // The first election only learns the term, and the second wins the next term.
    cluster.campaign(S2);
    cluster.campaign(S2);
    cluster.heartbeat(S2);
    expect(cluster.servers.map(({ raft }) => raft.role)).toEqual([
      'follower',
      'leader',
      'follower',
    ]);
    expect(cluster.violations).toEqual([]);
  });

  it.each([
    { preVote: false, role: 'follower', terms: 2 },
    { preVote: true, role: 'leader', terms: 1 },
  ])(
    'is deposed by a timed-out follower only without pre-vote (preVote: $preVote)',
    ({ preVote, role, terms }) => {
      const cluster = startCluster(3, { ...SAFE, preVote });
      cluster.heartbeat(S1);
      cluster.campaign(S3);
      cluster.heartbeat(S1);
      expect(cluster.servers[S1]!.raft.role).toBe(role);
      expect(cluster.servers[S1]!.raft.currentTerm).toBe(terms);
    },
  );
});

describe('leadership transfer', () => {
  it('works in both directions', () => {
    const cluster = startCluster(3, SAFE);
    for (const [from, to] of [[S1, S2] as const, [S2, S1] as const]) {
      expect(cluster.servers[from]!.raft.requestTransfer(to)).toBe(true);
      cluster.stabilize();
      expect(cluster.servers[to]!.raft.role).toBe('leader');
      cluster.heartbeat(to);
      cluster.heartbeat(to);
    }
    expect(cluster.violations).toEqual([]);
  });

  it('is rejected on a follower and for an unknown target', () => {
    const cluster = startCluster(3);
    expect(cluster.servers[S2]!.raft.requestTransfer(S3)).toBe(false);
    expect(cluster.servers[S1]!.raft.requestTransfer(7)).toBe(false);
    expect(cluster.servers[S1]!.raft.role).toBe('leader');
  });

  it('is aborted when the leader sees a higher term', () => {
    const cluster = startCluster(3);
    cluster.servers[S1]!.raft.requestTransfer(S3);
    cluster.drop();
    expect(cluster.servers[S1]!.raft.transferTarget).toBe(S3);
    cluster.campaign(S2);
    expect(cluster.servers[S1]!.raft).toMatchObject({ role: 'follower', transferTarget: null });
    expect(cluster.servers[S2]!.raft.role).toBe('leader');
  });

  it('first brings a lagging target up to date with a snapshot', () => {
    const cluster = startCluster(3, { snapshotEvery: 3, snapshotChunk: 1 });
    for (let count = 0; count < 8; count += 1) {
      cluster.propose(S1, count);
      cluster.stabilize(cluster.between([S1, S2]));
    }
    expect(cluster.servers[S1]!.raft.log.compactedIndex).toBeGreaterThan(3);
    cluster.servers[S1]!.raft.requestTransfer(S3);
    for (let beat = 0; beat < 4; beat += 1) cluster.heartbeat(S1);
    expect(cluster.servers[S3]!.raft.role).toBe('leader');
    expect(cluster.violations).toEqual([]);
  });

  it('ignores a TimeoutNow that arrives in a later term', () => {
    const cluster = startCluster(3);
    cluster.servers[S1]!.raft.requestTransfer(S2);
    cluster.collect();
    const timeoutNow = cluster.mail.find(({ message }) => message.type === 'TimeoutNow')!;
    cluster.campaign(S3);
    cluster.heartbeat(S3);
    cluster.deliver(timeoutNow);
    expect(cluster.servers[S2]!.raft).toMatchObject({ role: 'follower', leaderId: S3 });
  });
});
