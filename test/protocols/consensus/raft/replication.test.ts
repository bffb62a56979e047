import { describe, expect, it } from 'vitest';
import type { AppendEntries } from '../../../../src/protocols/consensus/raft/messages.ts';
import { ManualCluster, createEntries } from './manual-cluster.ts';
import type { ManualServer } from './manual-cluster.ts';
import { accepted, append, elect, fill, createSingleServer } from './message-builders.ts';

function write(server: ManualServer, value: unknown): void {
  server.step(
    9,
    { type: 'ClientRequest', session: 0, sequence: 0, f: 'write', key: 'x', value },
    1,
  );
}

/** Creates a leader of term 1 in a cluster of `size`, with its no-op replicated to every peer. */
function settledLeader(size: number, config: Readonly<Record<string, unknown>> = {}): ManualServer {
  const server = createSingleServer(size, config);
  elect(server, Math.floor(size / 2));
  for (let peer = 1; peer < size; peer += 1) {
    const noop = server
      .take()
      .find(({ to, message }) => to === peer && message.type === 'AppendEntries');
    server.step(
      peer,
      accepted((noop?.message ?? append({})) as AppendEntries, { matchIndex: 1, session: 1 }),
    );
  }
  server.take();
  return server;
}

describe('the leader (Raft §5.3)', () => {
  it('starts its term with a no-op', () => {
    const server = createSingleServer(3);
    fill(server, [1, 1], 1);
    elect(server, 1);
    expect(server.terms()).toEqual([1, 1, 2]);
    expect(server.raft.log.at(3)?.command).toBeNull();
  });

  it('sends a new entry to every peer with the previous index and term', () => {
    const server = settledLeader(3);
    write(server, 7);
    const sent = server.take();
    expect(sent.map(({ to }) => to)).toEqual([1, 2]);
    expect(sent[0]!.message).toMatchObject({
      prevLogIndex: 1,
      prevLogTerm: 1,
      leaderCommit: 1,
      entries: [{ index: 2, term: 1, command: { value: 7 } }],
    });
  });

  it.each([
    { size: 1, acks: [], committed: true },
    { size: 3, acks: [], committed: false },
    { size: 3, acks: [1], committed: true },
    { size: 5, acks: [1], committed: false },
    { size: 5, acks: [1, 4], committed: true },
    { size: 4, acks: [2], committed: false },
    { size: 4, acks: [2, 3], committed: true },
  ])(
    'with $size servers and acknowledgements from $acks, committed is $committed',
    ({ size, acks, committed }) => {
      const server = settledLeader(size);
      write(server, 7);
      const sent = server.take();
      for (const peer of acks) {
        const envelope = sent.find(({ to }) => to === peer)!;
        server.step(peer, accepted(envelope.message as AppendEntries));
      }
      expect(server.raft.commitIndex).toBe(committed ? 2 : 1);
      expect(server.replies.map(({ reply }) => reply.status)).toEqual(committed ? ['ok'] : []);
    },
  );

  it('does not count its own entry before it is synced to disk', () => {
    const server = settledLeader(3);
    server.autoSync = false;
    write(server, 7);
    server.step(1, accepted(server.take()[0]!.message as AppendEntries));
    expect(server.raft.commitIndex).toBe(1);
    server.sync();
    expect(server.raft.commitIndex).toBe(2);
  });

  it('commits an entry from an earlier term only together with one from its own term (§5.4.2)', () => {
    const server = createSingleServer(3);
    fill(server, [1, 1], 1);
    elect(server, 1);
    const probe = server.takeOf('AppendEntries')[0]!;
    server.step(1, accepted(probe, { matchIndex: 2 }));
    expect(server.raft.commitIndex).toBe(0);
    server.step(1, accepted(probe, { matchIndex: 3 }));
    expect(server.raft.commitIndex).toBe(3);
  });

  it('ignores an acknowledgement from an earlier term', () => {
    const server = settledLeader(3);
    write(server, 7);
    server.step(1, accepted(append({ term: 0 }), { matchIndex: 2, session: 1 }));
    expect(server.raft.commitIndex).toBe(1);
  });

  it('does not lower matchIndex for a delayed acknowledgement', () => {
    const server = settledLeader(3);
    write(server, 7);
    const envelope = server.take()[0]!.message as AppendEntries;
    server.step(1, accepted(envelope));
    server.step(1, accepted(envelope, { matchIndex: 1 }));
    expect(server.raft.progress[1]!.matchIndex).toBe(2);
  });

  it('resends from matchIndex when a heartbeat interval passes without an acknowledgement', () => {
    const server = settledLeader(3);
    write(server, 7);
    write(server, 8);
    server.take();
    server.timeout('heartbeat');
    server.take();
    server.timeout('heartbeat');
    const again = server.take().find(({ to }) => to === 1)!.message;
    expect(again).toMatchObject({ prevLogIndex: 1, entries: [{ index: 2 }, { index: 3 }] });
  });

  it('pipelines entries up to the in-flight limit', () => {
    const server = settledLeader(3, { inflightEntries: 2 });
    for (let value = 0; value < 5; value += 1) write(server, value);
    expect(server.take().filter(({ to }) => to === 1)).toHaveLength(2);
  });

  it('sends one message at a time without pipelining', () => {
    const server = settledLeader(3, { pipeline: false });
    for (let value = 0; value < 5; value += 1) write(server, value);
    const sent = server.take().filter(({ to }) => to === 1);
    expect(sent).toHaveLength(1);
    server.step(1, accepted(sent[0]!.message as AppendEntries));
    expect(server.takeOf('AppendEntries')[0]!.entries).toHaveLength(4);
  });

  it('ignores duplicate acknowledgements from a follower that has rejected too often', () => {
    const server = settledLeader(3, { entriesPerAppend: 1 });
    for (let value = 0; value < 20; value += 1) write(server, value);
    let envelope = server.take()[0]!.message as AppendEntries;
    // Each time, later entries overtake this one: the follower rejects them and then accepts the
    // resend.
    for (let rejections = 0; rejections < 8; rejections += 1) {
      const { matchIndex } = server.raft.progress[1]!;
      const rejection = { rejectedIndex: matchIndex + 1, conflictIndex: matchIndex + 1 };
      server.step(1, accepted(envelope, { success: false, matchIndex: 0, ...rejection }));
      envelope = server.takeOf('AppendEntries')[0]!;
      if (rejections < 7) server.step(1, accepted(envelope));
      server.take();
    }
    for (let copy = 0; copy < 4; copy += 1) server.step(1, accepted(envelope));
    expect(server.takeOf('AppendEntries')).toHaveLength(1);
  });

  it('rejects proposals when too many entries are uncommitted', () => {
    const server = settledLeader(3, { uncommittedEntries: 2 });
    for (let value = 0; value < 3; value += 1) write(server, value);
    expect(server.replies.map(({ reply }) => reply.status)).toEqual(['busy']);
  });

  it('batches proposals for the configured time', () => {
    const server = settledLeader(3, { batch: '5ms' });
    for (let value = 0; value < 3; value += 1) write(server, value);
    expect(server.take()).toEqual([]);
    server.timeout('batch');
    expect(server.takeOf('AppendEntries')[0]!.entries).toHaveLength(3);
  });
});

describe('the follower (Raft §5.3)', () => {
  it.each([
    { index: 0, term: 0, success: true },
    { index: 2, term: 2, success: true },
    { index: 1, term: 1, success: true },
    { index: 2, term: 1, success: false },
    { index: 3, term: 3, success: false },
  ])(
    'with log [1 2], for prevLogIndex $index and prevLogTerm $term, success is $success',
    ({ index, term, success }) => {
      const server = createSingleServer(3);
      fill(server, [1, 2], 2);
      server.step(1, append({ term: 3, prevLogIndex: index, prevLogTerm: term }));
      expect(server.takeOf('AppendEntriesReply')).toMatchObject([{ success }]);
    },
  );

  it.each([
    { own: [1, 2], prev: 2, sent: [1, 2, 3], after: [1, 2, 3] },
    { own: [1, 2], prev: 1, sent: [1, 3, 4], after: [1, 3, 4] },
    { own: [1, 2], prev: 0, sent: [1], after: [1, 2] },
    { own: [1, 2], prev: 0, sent: [3], after: [3] },
    { own: [1, 2, 2], prev: 1, sent: [1, 2], after: [1, 2, 2] },
  ])(
    'with log $own, receiving $sent after index $prev results in $after',
    ({ own, prev, sent, after }) => {
      const server = createSingleServer(3);
      fill(server, own, 2);
      const entries = createEntries(sent);
      const prevLogTerm = prev === 0 ? 0 : sent[prev - 1]!;
      server.step(
        1,
        append({ term: 4, prevLogIndex: prev, prevLogTerm, entries: entries.slice(prev) }),
      );
      expect(server.terms()).toEqual(after);
      expect(server.takeOf('AppendEntriesReply')).toMatchObject([{ matchIndex: sent.length }]);
    },
  );

  it('does not truncate its log for a delayed heartbeat', () => {
    const server = createSingleServer(3);
    fill(server, [1, 1, 1], 1);
    server.step(1, append({ term: 1, prevLogIndex: 1, prevLogTerm: 1 }));
    expect(server.terms()).toEqual([1, 1, 1]);
  });

  it('acknowledges entries only after they are synced to disk', () => {
    const server = createSingleServer(3);
    server.autoSync = false;
    server.step(1, append({ term: 1, entries: createEntries([1]) }));
    expect(server.take()).toEqual([]);
    server.sync();
    expect(server.takeOf('AppendEntriesReply')).toMatchObject([{ success: true, matchIndex: 1 }]);
  });

  it('drops an acknowledgement whose term ended during the fsync', () => {
    const server = createSingleServer(3);
    server.sync();
    server.autoSync = false;
    server.step(1, append({ term: 1, entries: createEntries([1]) }));
    server.step(2, append({ term: 2, leaderId: 2, entries: createEntries([2]) }));
    server.sync();
    expect(server.takeOf('AppendEntriesReply').map((reply) => reply.term)).toEqual([2]);
  });

  it.each([
    { leaderCommit: 3, sent: 3, commit: 3 },
    { leaderCommit: 2, sent: 3, commit: 2 },
    { leaderCommit: 9, sent: 3, commit: 3 },
  ])(
    'with leaderCommit $leaderCommit and $sent entries, commits up to $commit',
    ({ leaderCommit, sent, commit }) => {
      const server = createSingleServer(3);
      const entries = createEntries([1, 1, 1]).slice(0, sent);
      server.step(1, append({ entries, leaderCommit }));
      expect(server.raft.commitIndex).toBe(commit);
      expect(server.raft.lastApplied).toBe(commit);
    },
  );

  it('commits only up to the last entry that the message verified', () => {
    const server = createSingleServer(3);
    fill(server, [1, 1, 1], 1);
    server.step(
      2,
      append({ term: 2, leaderId: 2, prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 3 }),
    );
    expect(server.raft.commitIndex).toBe(1);
  });
});

describe('Figure 7', () => {
  const leaderLog = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
  const followers = {
    a: [1, 1, 1, 4, 4, 5, 5, 6, 6],
    b: [1, 1, 1, 4],
    c: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    d: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    e: [1, 1, 1, 4, 4, 4, 4],
    f: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
  };

  function createFigure7(backtracking: string): ManualCluster {
    const cluster = new ManualCluster(7, { backtracking });
    fill(cluster.servers[0]!, leaderLog, 7);
    Object.values(followers).forEach((log, at) => {
      fill(cluster.servers[at + 1]!, log, at === 3 ? 7 : 6);
    });
    return cluster;
  }

  it.each(['fast', 'slow'])(
    'all six followers converge on the log of the leader (%s)',
    (backtracking) => {
      const cluster = createFigure7(backtracking);
      // Followers a, b, e and f can vote for it; c and d have more up-to-date logs.
      cluster.campaign(0);
      expect(cluster.servers[0]!.raft.role).toBe('leader');
      cluster.heartbeat(0);
      for (const terms of cluster.terms()) expect(terms).toEqual([...leaderLog, 8]);
      expect(cluster.violations).toEqual([]);
    },
  );

  it('fast backtracking needs fewer rejections than slow backtracking', () => {
    const rejections = (backtracking: string): number => {
      const cluster = createFigure7(backtracking);
      let count = 0;
      cluster.servers[0]!.timeout('election');
      cluster.stabilize(({ message }) => {
        if (message.type === 'AppendEntriesReply' && !message.success) count += 1;
        return true;
      });
      return count;
    };
    // One at a time, b rejects 10..5, e rejects 10..6 and f rejects 10..4; a lacks one entry.
    expect(rejections('slow')).toBe(1 + 6 + 5 + 7);
    expect(rejections('fast')).toBeLessThanOrEqual(1 + 1 + 2 + 3);
  });
});
