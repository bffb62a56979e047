import { Cluster } from '../../src/page/pictures/consensus/cluster.ts';
import { describe, expect, it } from 'vitest';

import { groupByLock, omitFinalReads } from '../../src/page/pictures/locks/lock-activity.ts';
import { chooseMoments } from '../../src/page/pictures/consensus/choose-moments.ts';
import { chooseColumns } from '../../src/page/pictures/consensus/snapshot.ts';
import { PAXOS, RAFT } from '../../src/page/pictures/consensus/vocabulary.ts';
import { collectScenario } from './collected-run.ts';

function analyzeLogs(scenario: string) {
  const { model } = collectScenario(scenario, '1').open;
  const cluster = new Cluster(model, scenario.startsWith('raft') ? RAFT : PAXOS);
  const { history } = cluster;
  const moments = chooseMoments(model, history, 6);
  const snapshots = moments.map(({ row }) => structuredClone(cluster.atRow(row)));
  return { cluster, history, moments, snapshots };
}

function analyzeLock(scenario: string) {
  const { locks, healUs } = collectScenario(scenario).data.head;
  return groupByLock(omitFinalReads(locks!, healUs ?? Infinity))[0]!;
}

describe('the moments of a replicated log', () => {
  it('follow the steps of Figure 8', () => {
    const { history, moments } = analyzeLogs('raft/figure8-bug');
    expect(moments.map(({ kind, term }) => `${kind} ${term}`)).toEqual(
      expect.arrayContaining([
        'leader-crash 2',
        'elected 3',
        'elected 4',
        'old-commit 4',
        'loss 5',
      ]),
    );
    expect(history.loss).toMatchObject({ commit: { term: 4, copies: 3 } });
  });

  it('include a split vote with its tally', () => {
    const { moments } = analyzeLogs('raft/four-node-split-vote');
    expect(moments.find(({ kind }) => kind === 'split-vote')!.caption).toMatch(
      /c has 2 .* d has 2/,
    );
  });

  it('show a server as a non-member before it joins and after it leaves', () => {
    const { snapshots } = analyzeLogs('raft/membership-add-server');
    const roles = new Set(snapshots.map(({ replicas }) => replicas.at(-1)!.role));
    expect([...roles]).toEqual(['non-member', 'learner', 'follower']);
    const end = analyzeLogs('raft/membership-remove-server').snapshots.at(-1)!;
    const [, formerLeader] = end.replicas;
    expect(formerLeader!.role).toBe('non-member');
  });

  it.each([
    ['raft/figure8-bug', /on 4 of 5 servers$/],
    ['raft/membership-add-server', /on \d servers$/],
    ['raft/membership-remove-server', /on 2 servers$/],
  ])('state the total number of servers only if all are voters: %s', (scenario, copies) => {
    const { moments } = analyzeLogs(scenario).history;
    expect(moments.findLast(({ kind }) => kind.endsWith('commit'))!.caption).toMatch(copies);
  });

  it('include the gap that a Paxos leader fills', () => {
    expect(analyzeLogs('multi-paxos/gap-filled').moments.map(({ kind }) => kind)).toContain(
      'repair',
    );
  });

  it.each(['raft/figure8', 'raft/default-faults', 'multi-paxos/multi-paxos-default-faults'])(
    'include no loss in the correct protocol of %s, and end with equal logs',
    (scenario) => {
      const { history, moments } = analyzeLogs(scenario);
      expect(history.loss).toBeNull();
      expect(moments.at(-1)!.caption).not.toContain('differ');
    },
  );

  it('keep their own index in view when a long log is elided', () => {
    const { cluster, moments, snapshots } = analyzeLogs('raft/default-faults');
    for (const [position, snapshot] of snapshots.entries()) {
      const { index } = moments[position]!;
      const columns = chooseColumns(cluster.listFeaturedIndexes(snapshot.row), snapshot, 9);
      expect(columns.length).toBeLessThanOrEqual(9);
      if (index !== undefined) expect(columns).toContain(index);
    }
  });
});

describe('the activity of a lock', () => {
  it('pairs a lost write with the write that replaced it', () => {
    const { writes, overlaps } = analyzeLock('redlock/kleppmann-gc-pause');
    expect(writes[1]!.overwrites).toBe(writes[0]);
    expect(overlaps).toHaveLength(1);
  });

  it('has no lost write if fencing rejects the stale one', () => {
    const { writes } = analyzeLock('redlock/kleppmann-gc-pause-fenced');
    expect(writes.map(({ outcome, overwrites }) => [outcome, overwrites])).toEqual([
      ['applied', undefined],
      ['refused', undefined],
    ]);
  });

  it.each(['zk-rw-mixed', 'zk-semaphore'])(
    'has no overlap between the shared holds of %s',
    (name) => {
      expect(analyzeLock(`zookeeper/${name}`).overlaps).toEqual([]);
    },
  );

  it('has one wake-up for each release of a queue, and no final reads', () => {
    const { holds, releases } = analyzeLock('zookeeper/zk-queue');
    expect(holds).toHaveLength(20);
    expect(Math.max(...releases.map(({ woken }) => woken.length))).toBe(1);
  });
});
