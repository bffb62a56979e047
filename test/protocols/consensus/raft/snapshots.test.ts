import { KeyValueMachine } from '../../../../src/protocols/consensus/key-value/index.ts';
import { describe, expect, it } from 'vitest';
import { ManualCluster, createEntries } from './manual-cluster.ts';
import { append, fill, createSingleServer } from './message-builders.ts';
import type { InstallSnapshot } from '../../../../src/protocols/consensus/raft/messages.ts';

/** Builds an InstallSnapshot for a log of plain writes up to `index`. */
function createSnapshot(
  index: number,
  term: number,
  parts: Partial<InstallSnapshot> = {},
): InstallSnapshot {
  const machine = new KeyValueMachine(0);
  for (const entry of createEntries(new Array<number>(index).fill(term))) machine.apply(entry);
  return {
    type: 'InstallSnapshot',
    term,
    leaderId: 1,
    lastIncludedIndex: index,
    lastIncludedTerm: term,
    membership: { voters: [0, 1, 2], outgoing: null, learners: [] },
    offset: 0,
    data: machine.save(),
    done: true,
    round: 0,
    session: 1,
    ...parts,
  };
}

describe('compaction (Raft §7)', () => {
  it('discards entries only after the snapshot is durable', () => {
    const server = createSingleServer(3, { snapshotEvery: 3 });
    server.autoSync = false;
    server.step(1, append({ entries: createEntries([1, 1, 1, 1]), leaderCommit: 3 }));
    expect(server.raft.snapshot?.lastIncludedIndex).toBe(3);
    expect(server.raft.log.compactedIndex).toBe(0);
    server.sync();
    expect(server.raft.log.compactedIndex).toBe(3);
    expect(server.terms()).toEqual([1]);
  });

  it('a restart loads the snapshot and then the remaining log', () => {
    const server = createSingleServer(3, { snapshotEvery: 3 });
    fill(server, [1, 1, 1, 1], 1, 3);
    server.powerLoss();
    expect(server.raft.lastApplied).toBe(3);
    expect(server.raft.machine.read('x')).toBe('3/1');
    expect(server.raft.log.lastIndex).toBe(4);
  });

  it('a late AppendEntries that starts in the snapshot adds only its new entries', () => {
    const server = createSingleServer(3, { snapshotEvery: 3 });
    fill(server, [1, 1, 1], 1, 3);
    const entries = createEntries([1, 1, 1, 2]).slice(1);
    server.step(1, append({ term: 2, prevLogIndex: 1, prevLogTerm: 1, entries }));
    expect([server.raft.log.compactedIndex, server.terms()]).toEqual([3, [2]]);
  });

  it('a fully compacted log still knows its last term', () => {
    const server = createSingleServer(3, { snapshotEvery: 3 });
    fill(server, [1, 1, 4], 4, 3);
    expect(server.raft.log.size).toBe(0);
    expect(server.raft.log.lastTerm).toBe(4);
  });
});

describe('InstallSnapshot (Raft Figure 13)', () => {
  it('is rejected if its term is stale', () => {
    const server = createSingleServer(3);
    fill(server, [2], 2);
    server.step(2, createSnapshot(5, 1, { leaderId: 2 }));
    expect(server.raft).toMatchObject({ currentTerm: 2, leaderId: 1, commitIndex: 0 });
    expect(server.terms()).toEqual([2]);
  });

  it('replaces a log that lacks the last included entry', () => {
    const server = createSingleServer(3);
    fill(server, [1, 1], 1);
    server.step(1, createSnapshot(5, 2));
    expect(server.raft.log.compactedIndex).toBe(5);
    expect(server.raft.log.lastIndex).toBe(5);
    expect(server.raft.lastApplied).toBe(5);
    expect(server.raft.machine.read('x')).toBe('5/2');
    expect(server.takeOf('InstallSnapshotReply')).toMatchObject([{ installed: true }]);
  });

  it('keeps the later entries if the log has the last included entry', () => {
    const server = createSingleServer(3);
    fill(server, [2, 2, 2, 2], 2);
    server.step(1, createSnapshot(3, 2));
    expect(server.raft.log.lastIndex).toBe(4);
    expect(server.raft.commitIndex).toBe(3);
  });

  it('is ignored if it is not ahead of the commit index', () => {
    const server = createSingleServer(3);
    fill(server, [2, 2, 2, 2], 2, 4);
    server.step(1, createSnapshot(3, 2));
    expect(server.raft.log.lastIndex).toBe(4);
    expect(server.raft.lastApplied).toBe(4);
    expect(server.takeOf('InstallSnapshotReply')).toMatchObject([{ installed: true }]);
  });

  it('is acknowledged only after it is synced to disk', () => {
    const server = createSingleServer(3);
    fill(server, [1], 2);
    server.autoSync = false;
    server.step(1, createSnapshot(5, 2));
    expect(server.take()).toEqual([]);
    server.sync();
    expect(server.takeOf('InstallSnapshotReply')).toMatchObject([{ installed: true }]);
  });

  it('accepts chunks in order, reports its progress, and does not mix two snapshots', () => {
    const server = createSingleServer(3);
    const whole = createSnapshot(5, 2);
    const records = [...whole.data];
    const chunk = (from: number, to: number, parts: Partial<InstallSnapshot> = {}): number[] => {
      server.step(
        1,
        createSnapshot(5, 2, {
          offset: from,
          data: records.slice(from, to),
          done: to >= records.length,
          ...parts,
        }),
      );
      return server.takeOf('InstallSnapshotReply').map((reply) => reply.received);
    };
    expect(chunk(0, 1)).toEqual([1]);
    expect(chunk(5, 6, { done: false })).toEqual([1]);
    expect(chunk(1, 2, { lastIncludedIndex: 9, done: false })).toEqual([0]);
    expect(chunk(1, records.length)).toEqual([records.length]);
    expect(server.raft.lastApplied).toBe(5);
  });

  it('brings a member that needs compacted entries up to date, in chunks', () => {
    const cluster = new ManualCluster(3, { snapshotEvery: 5, snapshotChunk: 1 });
    cluster.campaign(0);
    cluster.heartbeat(0);
    for (let value = 0; value < 12; value += 1) {
      cluster.servers[0]!.step(
        9,
        {
          type: 'ClientRequest',
          session: 0,
          sequence: 0,
          f: 'write',
          key: `k${value % 4}`,
          value,
        },
        1,
      );
      cluster.stabilize(cluster.between([0, 1]));
    }
    expect(cluster.servers[2]!.raft.log.lastIndex).toBeLessThan(3);
    for (let beat = 0; beat < 4; beat += 1) cluster.heartbeat(0);
    const [leader, , lagging] = cluster.servers;
    expect(lagging!.raft.commitIndex).toBe(leader!.raft.commitIndex);
    expect(lagging!.raft.machine.stateHash).toBe(leader!.raft.machine.stateHash);
    expect(lagging!.raft.log.compactedIndex).toBeGreaterThan(0);
    expect(cluster.violations).toEqual([]);
  });
});
