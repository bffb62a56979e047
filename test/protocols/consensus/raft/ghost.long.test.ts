import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  compileDocument,
  readSubject,
  withDocument,
} from '../../../../src/search/documents/document.ts';
import { directedDocument } from '../../../../src/search/strategies/directed.ts';
import { raft } from '../../../../src/protocols/consensus/raft/index.ts';
import type { RaftConfig } from '../../../../src/protocols/consensus/raft/config.ts';
import { setups } from '../../../../src/protocols/consensus/raft/bugs/setups.ts';
import { Cluster } from '../../../../src/protocols/consensus/raft/ghost/cluster.ts';
import { Convergence } from '../../../../src/protocols/consensus/raft/ghost/convergence.ts';
import { ViolationReporter } from '../../../../src/protocols/consensus/raft/ghost/violation-reporter.ts';
import { Resources } from '../../../../src/protocols/consensus/raft/ghost/resources.ts';
import { ShadowDisk } from '../../../../src/protocols/consensus/raft/ghost/shadow-disk.ts';
import { RaftLog } from '../../../../src/protocols/consensus/raft/log.ts';
import type { RaftView } from '../../../../src/protocols/consensus/raft/observer.ts';
import { Progress } from '../../../../src/protocols/consensus/raft/progress.ts';
import { ManualCluster, createEntries } from './manual-cluster.ts';

function createReporter(broken: string[]): ViolationReporter {
  return new ViolationReporter(
    ({ invariant }) => broken.push(invariant),
    (id) => `n${id + 1}`,
  );
}

describe('the entries that a restart must recover', () => {
  function diskWith(terms: readonly number[]): ShadowDisk {
    const disk = new ShadowDisk();
    for (const entry of createEntries(terms)) disk.wroteEntry(entry);
    disk.syncIssued();
    disk.syncDone();
    return disk;
  }

  it('include everything that was synced', () => {
    expect(diskWith([1, 1, 1]).mustRecover()).toBe(3);
  });

  it('exclude entries that an unsynced snapshot was replacing at the crash', () => {
    const disk = diskWith([1, 1, 1]);
    disk.wroteSnapshot(2, false);
    expect(disk.mustRecover()).toBe(2);
  });

  it('include the entries after a local snapshot', () => {
    const disk = diskWith([1, 1, 1]);
    disk.wroteSnapshot(2, true);
    expect(disk.mustRecover()).toBe(3);
  });
});

describe('the snapshot frequency check', () => {
  const config = raft.parseConfig({ snapshotEvery: 3, uncommittedEntries: 4 }, 3);

  function node(lastApplied: number): RaftView {
    return { id: 0, lastApplied, log: new RaftLog(), role: 'follower' } as RaftView;
  }

  it('reports a server that is long overdue for a snapshot', () => {
    const broken: string[] = [];
    new Resources(createReporter(broken), config).advanced(node(7));
    expect(broken).toEqual(['resources-are-bounded']);
  });

  it('does not blame a server whose disk is slow to sync a snapshot', () => {
    const broken: string[] = [];
    const resources = new Resources(createReporter(broken), config);
    for (let index = 3; index <= 30; index += 3) {
      resources.snapshotTaken(node(index), index);
      resources.advanced(node(index + 2));
    }
    expect(broken).toEqual([]);
  });

  it('does not count a snapshot that was lost in a crash', () => {
    const broken: string[] = [];
    const resources = new Resources(createReporter(broken), config);
    resources.snapshotTaken(node(9), 9);
    resources.started(node(0));
    resources.advanced(node(7));
    expect(broken).toEqual(['resources-are-bounded']);
  });
});

describe('the log convergence check', () => {
  /** Counts the violations for an empty follower whose replication session began `agoUs` ago. */
  function unfinished(config: RaftConfig, agoUs: number): number {
    const cluster = new Cluster(createReporter([]));
    let nowUs = 0;
    const convergence = new Convergence(createReporter([]), config, cluster, () => nowUs);
    const membership = { voters: [0, 1, 2], outgoing: null, learners: [] };
    const [full, empty] = [new RaftLog(), new RaftLog()];
    for (const entry of createEntries([1, 1])) full.append(entry);
    const shared = { currentTerm: 1, membership, inert: false, transferTarget: null };
    const done = { ...shared, log: full, commitIndex: 2, lastApplied: 2 };
    const behind = { ...shared, log: empty, commitIndex: 0, lastApplied: 0 };
    cluster.started({ ...done, id: 0, role: 'leader' } as unknown as RaftView);
    cluster.started({ ...behind, id: 1, role: 'follower' } as unknown as RaftView);
    cluster.started({ ...done, id: 2, role: 'follower' } as unknown as RaftView);
    convergence.addressed(1, { term: 1, session: 1 });
    nowUs = 60_000_000;
    convergence.addressed(1, { term: 1, session: 2 });
    nowUs += agoUs;
    convergence.addressed(1, { term: 1, session: 2 });
    return convergence.unfinished().length;
  }

  it('reports a follower that stays behind', () => {
    expect(unfinished(raft.parseConfig({}, 3), 1_000_000)).toBe(1);
    expect(unfinished(raft.parseConfig({ backtracking: 'slow' }, 3), 10_000_000)).toBe(1);
  });

  it('gives slow backtracking extra time in each new replication session', () => {
    expect(unfinished(raft.parseConfig({ backtracking: 'slow' }, 3), 1_000_000)).toBe(0);
  });
});

describe('a successful AppendEntries reply', () => {
  it('resets nextIndex to matchIndex + 1, because the reply may be delayed', () => {
    const progress = new Progress(144, 1);
    progress.matchIndex = 100;
    progress.becomeReplicate();
    expect(progress.nextIndex).toBe(101);
  });
});

describe('a server that its latest membership excludes (dissertation §4.2.2)', () => {
  function startSelfRemoval(): ManualCluster {
    const cluster = new ManualCluster(3);
    cluster.campaign(0);
    cluster.heartbeat(0);
    cluster.stabilize();
    expect(cluster.servers[0]!.raft.changeMembership([1, 2], [])).toBeNull();
    cluster.servers[0]!.settle();
    return cluster;
  }

  it('campaigns while that membership is uncommitted, because it may be the only electable server', () => {
    const cluster = startSelfRemoval();
    cluster.drop();
    cluster.servers[0]!.start();
    const [left, stays] = [cluster.servers[0]!, cluster.servers[1]!];
    left.marks.length = 0;
    cluster.campaign(0);
    cluster.stabilize();
    // It completes the membership change and then steps down.
    expect(left.marks).toContain('leader');
    expect(stays.raft.membership.voters).toEqual([1, 2]);
    expect(left.raft.role).toBe('follower');
    expect(cluster.violations).toEqual([]);
  });

  it('stops campaigning once that membership is committed', () => {
    const cluster = startSelfRemoval();
    cluster.stabilize();
    cluster.heartbeat(0);
    expect(cluster.servers[0]!.raft.promotable()).toBe(false);
    expect(cluster.servers[0]!.raft.role).toBe('follower');
  });
});

describe('test setups that correct code must be able to pass', () => {
  it.each([{ stickyLeader: true }, { preVote: true }, { reconfigureEvery: '100ms' }])(
    'the quorum core check is skipped with %j',
    (config) => {
      const core = raft.quorumCore!;
      expect(core.excuse?.(raft.parseConfig(config, 3))).not.toBeNull();
      expect(core.excuse?.(raft.parseConfig({}, 3))).toBeNull();
      expect(
        core.excuse?.(raft.parseConfig({ stickyLeader: true, checkQuorum: true }, 3)),
      ).toBeNull();
    },
  );

  it('every directed setup compiles together with any swarm configuration', () => {
    const file = 'scenarios/raft/default-faults.yaml';
    const subject = readSubject(readFileSync(file, 'utf8'), file);
    for (const setup of Object.values(setups))
      for (let seed = 1; seed <= 8; seed += 1)
        compileDocument(withDocument(subject, directedDocument(subject, setup, `${seed}`)));
  });

  it('no directed setup disables sessions', () => {
    for (const { config } of Object.values(setups)) expect(config?.['sessions']).not.toBe(false);
  });
});
