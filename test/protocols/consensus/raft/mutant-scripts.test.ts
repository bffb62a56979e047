import { describe, expect, it } from 'vitest';
import { ManualCluster } from './manual-cluster.ts';
import { append } from './message-builders.ts';

const [S1, S2, S3, S4, S5] = [0, 1, 2, 3, 4] as const;

/** Runs a script with the correct code or a bug, and returns true if the bad behavior occurred. */
type Script = (bug: string | null) => boolean;

const lease = { reads: 'lease', checkQuorum: true, stickyLeader: true, clockDriftPpm: 100_000 };

function hasViolation(cluster: ManualCluster, invariant: string): boolean {
  return cluster.violations.some((violation) => violation.invariant === invariant);
}

function startCluster(
  size: number,
  config: Readonly<Record<string, unknown>>,
  bug: string | null,
): ManualCluster {
  const cluster = new ManualCluster(size, config, bug);
  for (const server of cluster.servers) server.nowUs = 1_000_000;
  cluster.campaign(S1);
  cluster.heartbeat(S1);
  cluster.heartbeat(S1);
  return cluster;
}

function read(cluster: ManualCluster, id: number): void {
  cluster.servers[id]!.step(
    99,
    { type: 'ClientRequest', session: 0, sequence: 0, f: 'read', key: 'x', value: null },
    3,
  );
}

/** Advances the server's term by running `count` elections whose messages are lost. */
function runFailedElections(cluster: ManualCluster, id: number, count: number): void {
  for (let time = 0; time < count; time += 1) {
    cluster.servers[id]!.timeout('election');
    cluster.drop();
  }
}

const scripts: Readonly<Record<string, Script>> = {
  'vote-erased-on-step-down': (bug) => {
    const cluster = new ManualCluster(5, {}, bug);
    for (const id of [S1, S2, S3]) cluster.servers[id]!.timeout('election');
    cluster.collect();
    const late = cluster.mail.splice(0).filter(({ from, to }) => from === S3 && to === S2);
    // A heartbeat from the leader of the term makes S2 a follower again.
    cluster.servers[S2]!.step(S1, append({ term: 1, leaderId: S1 }));
    for (const envelope of late) cluster.deliver(envelope);
    cluster.drop();
    return hasViolation(cluster, 'one-vote-a-term');
  },

  'stale-vote-counted': (bug) => {
    const cluster = new ManualCluster(5, {}, bug);
    cluster.servers[S1]!.timeout('election');
    cluster.collect();
    for (const envelope of cluster.mail.splice(0)) cluster.deliver(envelope);
    cluster.servers[S1]!.timeout('election');
    cluster.collect();
    for (const envelope of cluster.mail.splice(0).filter(({ to }) => to === S1))
      cluster.deliver(envelope);
    return hasViolation(cluster, 'election-quorum');
  },

  'length-before-term': (bug) => {
    const cluster = startCluster(3, {}, bug);
    for (const value of ['a', 'b', 'c']) cluster.propose(S1, value);
    cluster.drop();
    cluster.campaign(S2, [S2, S3]);
    cluster.propose(S2, 'd');
    cluster.stabilize(cluster.between([S2, S3]));
    cluster.servers[S1]!.start();
    runFailedElections(cluster, S1, 2);
    cluster.campaign(S1, [S1, S3]);
    return hasViolation(cluster, 'leader-completeness');
  },

  'ack-of-earlier-term-counted': (bug) => {
    const cluster = startCluster(5, {}, bug);
    cluster.propose(S1, 'a');
    cluster.propose(S1, 'b');
    cluster.collect();
    for (const envelope of cluster.mail.splice(0))
      if (envelope.to === S2) cluster.deliver(envelope);
    cluster.collect();
    const late = cluster.mail.splice(0).filter(({ from, to }) => from === S2 && to === S1);
    cluster.campaign(S5, [S3, S4, S5]);
    cluster.heartbeat(S5);
    cluster.heartbeat(S5);
    runFailedElections(cluster, S1, 1);
    cluster.servers[S1]!.timeout('election');
    cluster.stabilize(({ message }) => message.type.startsWith('RequestVote'));
    for (const envelope of late) cluster.deliver(envelope);
    return hasViolation(cluster, 'progress-is-sound');
  },

  'late-sync-marks-new-entries': (bug) => {
    const cluster = startCluster(3, {}, bug);
    for (const value of ['a', 'b', 'c']) cluster.propose(S1, value);
    cluster.drop();
    cluster.campaign(S2, [S2, S3]);
    cluster.heartbeat(S2);
    cluster.heartbeat(S2);
    cluster.campaign(S1);
    return hasViolation(cluster, 'promise-after-durable');
  },

  'install-wipes-log': (bug) => {
    const cluster = startCluster(3, { snapshotEvery: 5 }, bug);
    for (let value = 0; value < 7; value += 1) cluster.propose(S1, value);
    cluster.collect();
    const mail = cluster.mail.splice(0);
    // S3 gets all entries, but its acknowledgements are delayed. S2 gets just enough to trigger a
    // snapshot.
    for (const envelope of mail) if (envelope.to === S3) cluster.deliver(envelope);
    cluster.collect();
    const late = cluster.mail.splice(0);
    for (const envelope of mail.filter(({ to }) => to === S2).slice(0, 5))
      cluster.deliver(envelope);
    cluster.stabilize(({ from, to }) => from === S2 && to === S1);
    for (let beat = 0; beat < 3; beat += 1) cluster.heartbeat(S1, [S1]);
    cluster.servers[S1]!.timeout('heartbeat');
    cluster.collect();
    const install = cluster.mail
      .splice(0)
      .filter(({ message }) => message.type === 'InstallSnapshot');
    for (const envelope of install) cluster.deliver(envelope);
    cluster.drop();
    for (const envelope of late) cluster.deliver(envelope);
    return install.length > 0 && hasViolation(cluster, 'committed-on-durable-quorum');
  },

  'transfer-never-times-out': (bug) => {
    const cluster = startCluster(3, {}, bug);
    cluster.servers[S1]!.raft.requestTransfer(S2);
    cluster.drop();
    cluster.servers[S1]!.timeout('transfer');
    cluster.propose(S1, 'a');
    return cluster.servers[S1]!.replies.some(({ reply }) => reply.status === 'busy');
  },

  'stickiness-blocks-transfer': (bug) => {
    const cluster = startCluster(3, { stickyLeader: true, checkQuorum: true }, bug);
    cluster.servers[S1]!.raft.requestTransfer(S2);
    cluster.stabilize();
    return cluster.servers[S2]!.raft.role !== 'leader';
  },

  'stale-timeout-now': (bug) => {
    const cluster = startCluster(3, {}, bug);
    cluster.campaign(S2);
    cluster.heartbeat(S2);
    cluster.servers[S3]!.step(S1, { type: 'TimeoutNow', term: 1 });
    return cluster.servers[S3]!.raft.role !== 'follower';
  },

  'pre-vote-term-ignored': (bug) => {
    const cluster = startCluster(3, { preVote: true }, bug);
    for (const server of cluster.servers) server.nowUs += 1_000_000;
    cluster.propose(S1, 'only here');
    cluster.drop();
    cluster.servers[S1]!.start();
    for (let time = 0; time < 3; time += 1) cluster.servers[S2]!.raft.startElection(false);
    cluster.servers[S2]!.settle();
    cluster.drop();
    cluster.servers[S2]!.start();
    // S3 stays disconnected. S1 has the more up-to-date log, and S2 has the higher term.
    for (let round = 0; round < 4; round += 1)
      for (const id of [S2, S1]) cluster.campaign(id, [S1, S2]);
    return cluster.servers[S1]!.raft.role !== 'leader';
  },

  'strangers-get-no-vote': (bug) => {
    const cluster = startCluster(3, { voters: 2, learners: 1 }, bug);
    cluster.servers[S1]!.raft.requestMembership([S1, S2, S3], []);
    cluster.servers[S1]!.settle();
    cluster.stabilize(cluster.between([S1, S2]));
    runFailedElections(cluster, S2, 1);
    cluster.campaign(S2, [S2, S3]);
    return cluster.servers[S2]!.raft.role !== 'leader';
  },

  'voter-without-catch-up': (bug) => {
    const cluster = startCluster(5, { voters: 3 }, bug);
    return cluster.servers[S1]!.raft.requestMembership([S1, S2, S3, S4], []) === null;
  },

  'lease-kept-during-transfer': (bug) => {
    const cluster = startCluster(3, lease, bug);
    cluster.servers[S1]!.raft.requestTransfer(S2);
    cluster.collect();
    for (const envelope of cluster.mail.splice(0))
      if (envelope.message.type === 'TimeoutNow') cluster.deliver(envelope);
    cluster.stabilize(cluster.between([S2, S3]));
    read(cluster, S1);
    return hasViolation(cluster, 'lease-is-exclusive');
  },

  'lease-without-stickiness': (bug) => {
    const cluster = startCluster(3, lease, bug);
    cluster.campaign(S2, [S2, S3]);
    read(cluster, S1);
    return hasViolation(cluster, 'lease-is-exclusive');
  },

  'lease-without-margin': (bug) => {
    const cluster = startCluster(3, lease, bug);
    // The leader's clock runs 7% slow, which is within the configured bound.
    cluster.servers[S1]!.nowUs += 140_000;
    for (const id of [S2, S3]) cluster.servers[id]!.nowUs += 150_500;
    cluster.campaign(S2, [S2, S3]);
    read(cluster, S1);
    return hasViolation(cluster, 'lease-is-exclusive');
  },
};

describe('scripted detection of bugs that random search rarely finds', () => {
  it.each(Object.keys(scripts))('%s is detected, and the correct code passes', (bug) => {
    expect(scripts[bug]!(null)).toBe(false);
    expect(scripts[bug]!(bug)).toBe(true);
  });
});
