import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../../src/sim/faults/fault.ts';
import { raft } from '../../../../src/protocols/consensus/raft/index.ts';
import { runCampaign } from './campaign.ts';
import { ManualCluster } from './manual-cluster.ts';
import { World } from './world.ts';

const [S1, S2, S3, S4, S5] = [0, 1, 2, 3, 4] as const;

function startCluster(size: number, config: Readonly<Record<string, unknown>> = {}): ManualCluster {
  const cluster = new ManualCluster(size, config);
  cluster.campaign(S1);
  cluster.heartbeat(S1);
  cluster.heartbeat(S1);
  return cluster;
}

/**
 * Returns the servers that have the same entry as S1 at this index. All writes are durable here.
 */
function holders({ servers: hands }: ManualCluster, index: number): number[] {
  const term = hands[S1]!.raft.log.termAt(index);
  return [...hands.keys()].filter((id) => hands[id]!.raft.log.termAt(index) === term);
}

function wasRead(world: World, written: unknown): boolean {
  return world.done.some(
    ({ operation, outcome }) =>
      operation.f === 'read' && outcome.type === 'ok' && outcome.value === written,
  );
}

/** Returns a function that counts the `notLeader` replies to the client from now on. */
function countRejections(world: World, client: number): () => number {
  let count = 0;
  const { observer } = world.simulation;
  world.simulation.observer = {
    ...observer,
    onDeliver: (_from, to, message) => {
      if (to === client && 'status' in message && message.status === 'notLeader') count += 1;
    },
  };
  return () => count;
}

/**
 * Each test builds a state that a naive check would flag, asserts that state, and then asserts that
 * no violation was reported.
 */
describe('legal behavior is not reported as a violation', () => {
  it('a voter commits entries that the candidate it voted for in the same term never received', () => {
    // The property VotesGrantedInv of ongardie/raft.tla is false, as the specification of
    // etcd-io/raft explains.
    const cluster = new ManualCluster(5);
    cluster.campaign(S1, [S1, S3]);
    cluster.campaign(S2, [S2, S4, S5]);
    cluster.heartbeat(S2, [S2, S3, S4, S5]);
    cluster.heartbeat(S2, [S2, S3, S4, S5]);
    const [candidate, voter] = [cluster.servers[S1]!.raft, cluster.servers[S3]!.raft];
    expect([candidate.role, voter.votedFor]).toEqual(['candidate', S1]);
    expect(voter.currentTerm).toBe(candidate.currentTerm);
    expect(voter.commitIndex).toBeGreaterThan(candidate.log.lastIndex);
    expect(cluster.violations).toEqual([]);
  });

  it('votes that were granted but never arrived', () => {
    const cluster = new ManualCluster(3);
    cluster.servers[S1]!.timeout('election');
    cluster.stabilize(({ message }) => message.type === 'RequestVote');
    cluster.campaign(S2);
    cluster.campaign(S2);
    expect(cluster.servers[S2]!.raft.role).toBe('leader');
    expect(cluster.violations).toEqual([]);
  });

  it('an entry that precedes a membership entry is committed by the quorum of the new membership', () => {
    // Two of three servers are enough, although three of four were required when the entry was
    // created.
    const cluster = startCluster(4);
    cluster.propose(S1, 'a');
    cluster.drop();
    const made = cluster.servers[S1]!.raft.log.lastIndex;
    expect(cluster.servers[S1]!.raft.requestMembership([S1, S2, S3], [])).toBeNull();
    cluster.servers[S1]!.settle();
    cluster.heartbeat(S1, [S1, S2]);
    cluster.heartbeat(S1, [S1, S2]);
    expect(holders(cluster, made)).toEqual([S1, S2]);
    expect(cluster.servers[S1]!.raft.commitIndex).toBeGreaterThan(made);
    expect(cluster.violations).toEqual([]);
  });

  it('an entry is on a majority of the membership that committed it, but not of the next one', () => {
    const cluster = startCluster(3);
    cluster.propose(S1, 'a');
    cluster.stabilize(cluster.between([S1, S2]));
    const { commitIndex } = cluster.servers[S1]!.raft;
    expect(cluster.servers[S1]!.raft.requestMembership([S1, S3], [])).toBeNull();
    cluster.servers[S1]!.settle();
    cluster.drop();
    cluster.servers[S1]!.timeout('heartbeat');
    expect(cluster.servers[S1]!.raft.membership.voters).toEqual([S1, S3]);
    expect(commitIndex).toBe(2);
    expect(holders(cluster, commitIndex)).toEqual([S1, S2]);
    expect(cluster.violations).toEqual([]);
  });

  it('a commit depends on the disk of a server that is down', () => {
    const cluster = startCluster(3);
    cluster.propose(S1, 'a');
    cluster.collect();
    for (const envelope of cluster.mail.splice(0))
      if (envelope.to === S2) cluster.deliver(envelope);
    cluster.collect();
    const acknowledgement = cluster.mail.splice(0).filter(({ from }) => from === S2);
    cluster.servers[S2]!.disk.powerLoss();
    cluster.monitor.crashed(S2);
    for (const envelope of acknowledgement) cluster.deliver(envelope);
    // S1 is the only running server that has the entry.
    expect(cluster.servers[S3]!.terms()).toEqual([1]);
    expect(cluster.servers[S1]!.raft.commitIndex).toBe(2);
    expect(cluster.violations).toEqual([]);
  });

  it('logs have different uncommitted tails', () => {
    const cluster = startCluster(5);
    cluster.propose(S1, 'a');
    cluster.drop();
    cluster.campaign(S5, [S3, S4, S5]);
    expect(cluster.servers[S1]!.terms()).toEqual([1, 1]);
    expect(cluster.servers[S5]!.terms()).toEqual([1, 2]);
    expect(cluster.violations).toEqual([]);
  });

  it('two leaders exist in different terms', () => {
    const cluster = startCluster(5);
    cluster.campaign(S5, [S3, S4, S5]);
    cluster.heartbeat(S1, [S1, S2]);
    cluster.heartbeat(S5, [S3, S4, S5]);
    expect([S1, S5].map((id) => cluster.servers[id]!.raft.role)).toEqual(['leader', 'leader']);
    expect(cluster.violations).toEqual([]);
  });

  it('the membership of a lagging server shares no quorum with the current one', () => {
    const cluster = new ManualCluster(6, { voters: 3, learners: 3, membershipChange: 'joint' });
    cluster.campaign(S1, [S1, S2, S3]);
    cluster.heartbeat(S1, [S1, S2, S4, S5, 5]);
    cluster.heartbeat(S1, [S1, S2, S4, S5, 5]);
    expect(cluster.servers[S1]!.raft.requestMembership([S4, S5, 5], [])).toBeNull();
    cluster.servers[S1]!.settle();
    for (let beat = 0; beat < 3; beat += 1) cluster.heartbeat(S1, [S1, S2, S4, S5, 5]);
    expect(cluster.servers[S4]!.raft.membership.voters).toEqual([S4, S5, 5]);
    expect(cluster.servers[S3]!.raft.membership.voters).toEqual([S1, S2, S3]);
    expect(cluster.violations).toEqual([]);
  });

  it('the commit index is lower after a restart', () => {
    const cluster = startCluster(3);
    cluster.propose(S1, 'a');
    cluster.stabilize();
    expect(cluster.servers[S1]!.raft.commitIndex).toBe(2);
    cluster.servers[S1]!.powerLoss();
    expect(cluster.servers[S1]!.raft.commitIndex).toBe(0);
    cluster.campaign(S1);
    cluster.heartbeat(S1);
    expect(cluster.violations).toEqual([]);
  });

  it('a removed leader has not learned of its removal and still acts as leader', () => {
    const cluster = startCluster(3);
    cluster.campaign(S2, [S2, S3]);
    cluster.heartbeat(S2, [S2, S3]);
    cluster.heartbeat(S2, [S2, S3]);
    expect(cluster.servers[S2]!.raft.requestMembership([S2, S3], [])).toBeNull();
    cluster.servers[S2]!.settle();
    cluster.stabilize(cluster.between([S2, S3]));
    expect(cluster.servers[S2]!.raft.membership.voters).toEqual([S2, S3]);
    expect(cluster.servers[S2]!.raft.commitIndex).toBe(cluster.servers[S2]!.raft.log.lastIndex);
    cluster.propose(S1, 'in vain');
    cluster.servers[S1]!.timeout('heartbeat');
    expect(cluster.servers[S1]!.raft.role).toBe('leader');
    expect(cluster.violations).toEqual([]);
  });

  it('an operation times out and takes effect later', () => {
    // The timeout is shorter than an election, so many outcomes are unknown, and the checker must
    // accept them.
    let seenLater = 0;
    for (let seed = 0; seed < 5; seed += 1) {
      const { world, found } = runCampaign(`unknown/${seed}`, {
        config: { operationTimeout: '100ms', attemptTimeout: '60ms' },
      });
      expect(found).toBeNull();
      seenLater += world.done.filter(
        ({ operation: { f, value }, outcome }) =>
          f === 'write' && outcome.type === 'info' && wasRead(world, value),
      ).length;
    }
    // If those writes were treated as failed, these reads would return values that were never
    // written.
    expect(seenLater).toBeGreaterThan(0);
  });

  it.each(['redirect', 'forward'])(
    'an operation takes effect, its response is lost, and all retries are rejected (requests: %s)',
    (requests) => {
      // A rejection applies only to its own attempt.
      const config = { requests, operationTimeout: '600ms', attemptTimeout: '60ms' };
      const world = new World({ seed: 'refused', config });
      const client = world.clients[0]!;
      const effect = { count: 0 };
      const between = (change: 'cut' | 'uncut'): void => {
        for (const from of world.servers)
          for (const to of world.servers) if (from !== to) world.network[change](from, to, effect);
      };
      expect(world.do(client, 'write', 'x', 1).type).toBe('ok');
      const before = world.leader()!.commitIndex;
      for (const id of world.servers) world.network.cut(id, client, effect);
      world.perform(client, 'write', 'x', 2);
      world.runUntil('the effect', () => world.leader()!.commitIndex > before);
      between('cut');
      for (const id of world.servers) world.network.uncut(id, client, effect);
      const rejections = countRejections(world, client);
      world.runUntil('an outcome', () => world.done.length === 2);
      between('uncut');
      expect(rejections()).toBeGreaterThan(2);
      expect(world.done[1]!.outcome.type).toBe('info');
      expect(world.do(client, 'read', 'x')).toMatchObject({ type: 'ok', value: 2 });
      expect(world.violations).toEqual([]);
      expect(world.linearizable()).toBe('holds');
    },
  );

  it('a leader counts an acknowledgement from a server that has since lost its disk', () => {
    const cluster = startCluster(3);
    cluster.propose(S1, 'a');
    cluster.collect();
    for (const envelope of cluster.mail.splice(0))
      if (envelope.to === S2) cluster.deliver(envelope);
    cluster.collect();
    const acknowledgement = cluster.mail.splice(0).filter(({ from }) => from === S2);
    cluster.servers[S2]!.disk.wipe();
    cluster.servers[S2]!.start();
    for (const envelope of acknowledgement) cluster.deliver(envelope);
    expect(cluster.servers[S1]!.raft.commitIndex).toBe(2);
    expect(cluster.servers[S2]!.terms()).toEqual([]);
    expect(cluster.servers[S3]!.terms()).toEqual([1]);
    expect(cluster.violations).toEqual([]);
  });

  it('a server that lost its disk stops participating', () => {
    const wipe: Fault = {
      id: 'wipe',
      start: { atUs: 700_000 },
      end: { forUs: 50_000 },
      action: { kind: 'disk-loss', target: { kind: 'random', count: 1 } },
    };
    for (let seed = 0; seed < 5; seed += 1) {
      const { world } = runCampaign(`wiped/${seed}`, { faults: [wipe] });
      expect(world.violations).toEqual([]);
      expect(world.servers.filter((id) => world.server(id).inert)).toHaveLength(1);
      expect(world.linearizable()).toBe('holds');
    }
  });

  it('a cluster has no leader while the faults continue', () => {
    const world = new World({ seed: 'cut for good' });
    const cut: Fault = {
      id: 'cut',
      start: { atUs: 0 },
      end: null,
      action: { kind: 'links', kept: [] },
    };
    const faults = world.faults([cut]);
    world.keepBusy(20_000_000);
    world.runFor(20_000_000);
    // This is a hundred election timeouts, ten times the bound that applies after healing.
    expect(world.servers.some((id) => world.server(id).currentTerm > 20)).toBe(true);
    expect(raft.listPending!(world.monitor!)).toEqual([]);
    expect(world.violations).toEqual([]);
    // The bound starts when the faults are healed, and the cluster meets it.
    faults.heal();
    raft.onPhase!(world.monitor!, 'healed');
    world.runFor(3_000_000);
    expect(world.leader()).not.toBeNull();
    expect(world.violations).toEqual([]);
  });
});
