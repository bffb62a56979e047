import { describe, expect, it } from 'vitest';
import type { AppendEntries } from '../../../../src/protocols/consensus/raft/messages.ts';
import { HandCluster, entriesOf } from './hand.ts';
import type { Hand } from './hand.ts';
import { accepted, append, elect, fill, lonelyServer } from './letters.ts';

function write(hand: Hand, value: unknown): void {
  hand.step(9, { type: 'ClientRequest', session: 0, sequence: 0, f: 'write', key: 'x', value }, 1);
}

/** Creates a leader of term 1 in a cluster of `size`, with its no-op replicated to every peer. */
function settledLeader(size: number, config: Readonly<Record<string, unknown>> = {}): Hand {
  const hand = lonelyServer(size, config);
  elect(hand, Math.floor(size / 2));
  for (let peer = 1; peer < size; peer += 1) {
    const noop = hand
      .take()
      .find(({ to, message }) => to === peer && message.type === 'AppendEntries');
    hand.step(
      peer,
      accepted((noop?.message ?? append({})) as AppendEntries, { matchIndex: 1, session: 1 }),
    );
  }
  hand.take();
  return hand;
}

describe('the leader (Raft §5.3)', () => {
  it('starts its term with a no-op', () => {
    const hand = lonelyServer(3);
    fill(hand, [1, 1], 1);
    elect(hand, 1);
    expect(hand.terms()).toEqual([1, 1, 2]);
    expect(hand.raft.log.at(3)?.command).toBeNull();
  });

  it('sends a new entry to every peer with the previous index and term', () => {
    const hand = settledLeader(3);
    write(hand, 7);
    const sent = hand.take();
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
      const hand = settledLeader(size);
      write(hand, 7);
      const sent = hand.take();
      for (const peer of acks) {
        const letter = sent.find(({ to }) => to === peer)!;
        hand.step(peer, accepted(letter.message as AppendEntries));
      }
      expect(hand.raft.commitIndex).toBe(committed ? 2 : 1);
      expect(hand.replies.map(({ reply }) => reply.status)).toEqual(committed ? ['ok'] : []);
    },
  );

  it('does not count its own entry before it is synced to disk', () => {
    const hand = settledLeader(3);
    hand.autoSync = false;
    write(hand, 7);
    hand.step(1, accepted(hand.take()[0]!.message as AppendEntries));
    expect(hand.raft.commitIndex).toBe(1);
    hand.sync();
    expect(hand.raft.commitIndex).toBe(2);
  });

  it('commits an entry from an earlier term only together with one from its own term (§5.4.2)', () => {
    const hand = lonelyServer(3);
    fill(hand, [1, 1], 1);
    elect(hand, 1);
    const probe = hand.takeOf('AppendEntries')[0]!;
    hand.step(1, accepted(probe, { matchIndex: 2 }));
    expect(hand.raft.commitIndex).toBe(0);
    hand.step(1, accepted(probe, { matchIndex: 3 }));
    expect(hand.raft.commitIndex).toBe(3);
  });

  it('ignores an acknowledgement from an earlier term', () => {
    const hand = settledLeader(3);
    write(hand, 7);
    hand.step(1, accepted(append({ term: 0 }), { matchIndex: 2, session: 1 }));
    expect(hand.raft.commitIndex).toBe(1);
  });

  it('does not lower matchIndex for a delayed acknowledgement', () => {
    const hand = settledLeader(3);
    write(hand, 7);
    const letter = hand.take()[0]!.message as AppendEntries;
    hand.step(1, accepted(letter));
    hand.step(1, accepted(letter, { matchIndex: 1 }));
    expect(hand.raft.progress[1]!.matchIndex).toBe(2);
  });

  it('resends from matchIndex when a heartbeat interval passes without an acknowledgement', () => {
    const hand = settledLeader(3);
    write(hand, 7);
    write(hand, 8);
    hand.take();
    hand.timeout('heartbeat');
    hand.take();
    hand.timeout('heartbeat');
    const again = hand.take().find(({ to }) => to === 1)!.message;
    expect(again).toMatchObject({ prevLogIndex: 1, entries: [{ index: 2 }, { index: 3 }] });
  });

  it('pipelines entries up to the in-flight limit', () => {
    const hand = settledLeader(3, { inflightEntries: 2 });
    for (let value = 0; value < 5; value += 1) write(hand, value);
    expect(hand.take().filter(({ to }) => to === 1)).toHaveLength(2);
  });

  it('sends one message at a time without pipelining', () => {
    const hand = settledLeader(3, { pipeline: false });
    for (let value = 0; value < 5; value += 1) write(hand, value);
    const sent = hand.take().filter(({ to }) => to === 1);
    expect(sent).toHaveLength(1);
    hand.step(1, accepted(sent[0]!.message as AppendEntries));
    expect(hand.takeOf('AppendEntries')[0]!.entries).toHaveLength(4);
  });

  it('ignores duplicate acknowledgements from a follower that has rejected too often', () => {
    const hand = settledLeader(3, { entriesPerAppend: 1 });
    for (let value = 0; value < 20; value += 1) write(hand, value);
    let letter = hand.take()[0]!.message as AppendEntries;
    // Each time, later entries overtake this one: the follower rejects them and then accepts the
    // resend.
    for (let refusals = 0; refusals < 8; refusals += 1) {
      const { matchIndex } = hand.raft.progress[1]!;
      const refused = { rejectedIndex: matchIndex + 1, conflictIndex: matchIndex + 1 };
      hand.step(1, accepted(letter, { success: false, matchIndex: 0, ...refused }));
      letter = hand.takeOf('AppendEntries')[0]!;
      if (refusals < 7) hand.step(1, accepted(letter));
      hand.take();
    }
    for (let copy = 0; copy < 4; copy += 1) hand.step(1, accepted(letter));
    expect(hand.takeOf('AppendEntries')).toHaveLength(1);
  });

  it('rejects proposals when too many entries are uncommitted', () => {
    const hand = settledLeader(3, { uncommittedEntries: 2 });
    for (let value = 0; value < 3; value += 1) write(hand, value);
    expect(hand.replies.map(({ reply }) => reply.status)).toEqual(['busy']);
  });

  it('batches proposals for the configured time', () => {
    const hand = settledLeader(3, { batch: '5ms' });
    for (let value = 0; value < 3; value += 1) write(hand, value);
    expect(hand.take()).toEqual([]);
    hand.timeout('batch');
    expect(hand.takeOf('AppendEntries')[0]!.entries).toHaveLength(3);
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
      const hand = lonelyServer(3);
      fill(hand, [1, 2], 2);
      hand.step(1, append({ term: 3, prevLogIndex: index, prevLogTerm: term }));
      expect(hand.takeOf('AppendEntriesReply')).toMatchObject([{ success }]);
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
      const hand = lonelyServer(3);
      fill(hand, own, 2);
      const entries = entriesOf(sent);
      const prevLogTerm = prev === 0 ? 0 : sent[prev - 1]!;
      hand.step(
        1,
        append({ term: 4, prevLogIndex: prev, prevLogTerm, entries: entries.slice(prev) }),
      );
      expect(hand.terms()).toEqual(after);
      expect(hand.takeOf('AppendEntriesReply')).toMatchObject([{ matchIndex: sent.length }]);
    },
  );

  it('does not truncate its log for a delayed heartbeat', () => {
    const hand = lonelyServer(3);
    fill(hand, [1, 1, 1], 1);
    hand.step(1, append({ term: 1, prevLogIndex: 1, prevLogTerm: 1 }));
    expect(hand.terms()).toEqual([1, 1, 1]);
  });

  it('acknowledges entries only after they are synced to disk', () => {
    const hand = lonelyServer(3);
    hand.autoSync = false;
    hand.step(1, append({ term: 1, entries: entriesOf([1]) }));
    expect(hand.take()).toEqual([]);
    hand.sync();
    expect(hand.takeOf('AppendEntriesReply')).toMatchObject([{ success: true, matchIndex: 1 }]);
  });

  it('drops an acknowledgement whose term ended during the fsync', () => {
    const hand = lonelyServer(3);
    hand.sync();
    hand.autoSync = false;
    hand.step(1, append({ term: 1, entries: entriesOf([1]) }));
    hand.step(2, append({ term: 2, leaderId: 2, entries: entriesOf([2]) }));
    hand.sync();
    expect(hand.takeOf('AppendEntriesReply').map((reply) => reply.term)).toEqual([2]);
  });

  it.each([
    { leaderCommit: 3, sent: 3, commit: 3 },
    { leaderCommit: 2, sent: 3, commit: 2 },
    { leaderCommit: 9, sent: 3, commit: 3 },
  ])(
    'with leaderCommit $leaderCommit and $sent entries, commits up to $commit',
    ({ leaderCommit, sent, commit }) => {
      const hand = lonelyServer(3);
      const entries = entriesOf([1, 1, 1]).slice(0, sent);
      hand.step(1, append({ entries, leaderCommit }));
      expect(hand.raft.commitIndex).toBe(commit);
      expect(hand.raft.lastApplied).toBe(commit);
    },
  );

  it('commits only up to the last entry that the message verified', () => {
    const hand = lonelyServer(3);
    fill(hand, [1, 1, 1], 1);
    hand.step(
      2,
      append({ term: 2, leaderId: 2, prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 3 }),
    );
    expect(hand.raft.commitIndex).toBe(1);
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

  function figure(backtracking: string): HandCluster {
    const cluster = new HandCluster(7, { backtracking });
    fill(cluster.hands[0]!, leaderLog, 7);
    Object.values(followers).forEach((log, at) => {
      fill(cluster.hands[at + 1]!, log, at === 3 ? 7 : 6);
    });
    return cluster;
  }

  it.each(['fast', 'slow'])(
    'all six followers converge on the log of the leader (%s)',
    (backtracking) => {
      const cluster = figure(backtracking);
      // Followers a, b, e and f can vote for it; c and d have more up-to-date logs.
      cluster.campaign(0);
      expect(cluster.hands[0]!.raft.role).toBe('leader');
      cluster.heartbeat(0);
      for (const terms of cluster.terms()) expect(terms).toEqual([...leaderLog, 8]);
      expect(cluster.violations).toEqual([]);
    },
  );

  it('fast backtracking needs fewer rejections than slow backtracking', () => {
    const rejections = (backtracking: string): number => {
      const cluster = figure(backtracking);
      let count = 0;
      cluster.hands[0]!.timeout('election');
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
