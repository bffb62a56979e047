import type { NodeId } from '../../../../sim/index.ts';
import { KeyValueReplica } from '../key-value-replica.ts';
import type { RequestPreVote } from '../messages.ts';
import type { Progress } from '../progress.ts';
import type { RaftClasses } from '../node.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class EmptyAppendAtSnapshotEdge extends KeyValueReplica {
  protected override sendNext(peer: NodeId, progress: Progress): boolean {
    const atEdge = progress.nextIndex > 0 && progress.nextIndex === this.log.compactedIndex;
    if (!atEdge || progress.mode === 'snapshot') return super.sendNext(peer, progress);
    if (progress.probing) return false;
    progress.probing = true;
    this.transmit(peer, this.appendFrom(progress.nextIndex - 1, 0, progress));
    return true;
  }
}

class RemovedServerDisrupts extends KeyValueReplica {
  protected override protectsLeader(): boolean {
    return false;
  }
}

class PreVoteResetsTimer extends KeyValueReplica {
  protected override onRequestPreVote(from: NodeId, request: RequestPreVote): void {
    if (this.wouldVoteFor(request)) this.resetElectionTimer();
    super.onRequestPreVote(from, request);
  }
}

class HalfConnectedLeaderKept extends KeyValueReplica {
  protected override checkQuorum(): void {
    if (this.role === 'leader') this.port.setTimer('checkQuorum', this.config.electionTimeoutMinUs);
  }
}

class PreVoteRaisesTerm extends KeyValueReplica {
  protected override onRequestPreVote(from: NodeId, request: RequestPreVote): void {
    this.observeTerm(request.term);
    super.onRequestPreVote(from, request);
  }
}

class TimerKeptOnHeartbeat extends KeyValueReplica {
  protected override heardFromLeader(leader: NodeId): void {
    if (this.role !== 'follower') this.becomeFollower(this.currentTerm, leader, 'leader');
    this.leaderId = leader;
    if (!this.port.random('election').chance(20_000)) this.resetElectionTimer();
  }
}

class NoCapWithoutQuorum extends KeyValueReplica {
  protected override acceptsProposals(): boolean {
    return this.transferTarget === null;
  }
}

class InflightWithoutLimit extends KeyValueReplica {
  protected override sendableEntries(progress: Progress): number {
    if (progress.mode === 'probe' || !this.config.pipeline) return super.sendableEntries(progress);
    return Math.min(this.config.entriesPerAppend, this.log.lastIndex - progress.nextIndex + 1);
  }
}

class SnapshotTriggerMissed extends KeyValueReplica {
  /** Bug: a snapshot is due only at an exact multiple, which a batch of commits can skip. */
  protected override snapshotDue(): boolean {
    const every = this.config.snapshotEvery;
    return every > 0 && this.lastApplied % (every * 3) === 0 && super.snapshotDue();
  }
}

class StaysInSnapshotMode extends KeyValueReplica {
  protected override snapshotArrived(peer: NodeId, progress: Progress, index: number): void {
    if (this.raiseMatch(progress, index)) this.matchAdvanced(peer, progress);
    progress.snapshotReceived = 0;
    progress.probing = false;
  }
}

/** Bugs that preserve safety but break liveness, leader stability or resource bounds. */
export const recoveryBugs: readonly PlantedBug<RaftClasses>[] = [
  {
    id: 'empty-append-at-snapshot-edge',
    mutation:
      'If a follower needs the last compacted entry, the leader sends an empty AppendEntries instead of the snapshot.',
    source: 'willemt/raft#118',
    caughtBy: ['replication-progresses', 'logs-converge', 'no-needless-wait'],
    needs: ['snapshots', 'partition'],
    rarity: 'medium',
    classes: { core: EmptyAppendAtSnapshotEdge },
  },
  {
    id: 'removed-server-disrupts',
    mutation: 'Vote requests from a removed server depose a healthy leader.',
    source: 'dissertation §4.2.3; hashicorp TestRaft_FollowerRemovalNoElection',
    caughtBy: ['terms-settle', 'lease-is-exclusive', 'reads-are-fresh'],
    needs: ['membership change', 'stickyLeader'],
    rarity: 'easy',
    classes: { core: RemovedServerDisrupts },
  },
  {
    id: 'half-connected-leader-kept',
    mutation:
      'A leader that cannot hear a quorum does not step down, and its heartbeats suppress elections.',
    source: 'Howard & Abraham 2020 (Cloudflare outage); openraft#2080',
    caughtBy: ['liveness', 'leader-within-bound', 'logs-converge'],
    needs: ['preVote', 'one-way partition'],
    rarity: 'medium',
    classes: { core: HalfConnectedLeaderKept },
  },
  {
    id: 'pre-vote-raises-term',
    mutation: 'A server adopts the term of a pre-vote request.',
    source: 'dissertation §9.6',
    caughtBy: ['terms-settle', 'leader-within-bound', 'liveness', 'logs-converge'],
    needs: ['preVote', 'partition'],
    rarity: 'easy',
    classes: { core: PreVoteRaisesTerm },
  },
  {
    id: 'timer-kept-on-heartbeat',
    mutation: 'A heartbeat occasionally fails to reset the election timer.',
    source: 'MIT student guide to Raft',
    caughtBy: ['terms-settle'],
    needs: [],
    rarity: 'medium',
    classes: { core: TimerKeptOnHeartbeat },
  },
  {
    id: 'no-cap-without-quorum',
    mutation: 'A leader that cannot commit accepts an unlimited number of commands.',
    source: 'etcd TestRawNodeBoundedLogGrowthWithPartition',
    caughtBy: ['resources-are-bounded'],
    needs: ['partition'],
    rarity: 'easy',
    classes: { core: NoCapWithoutQuorum },
  },
  {
    id: 'inflight-without-limit',
    mutation: 'A pipelining leader has no limit on unacknowledged entries.',
    source: 'etcd TestMsgAppFlowControlFull',
    caughtBy: ['resources-are-bounded'],
    needs: ['delays'],
    rarity: 'easy',
    classes: { core: InflightWithoutLimit },
  },
  {
    id: 'snapshot-trigger-missed',
    mutation: 'Snapshots trigger only at exact indexes, which a batch of commits can skip.',
    source: 'openraft#1829',
    caughtBy: ['resources-are-bounded'],
    needs: ['snapshots'],
    rarity: 'medium',
    classes: { core: SnapshotTriggerMissed },
  },
  {
    id: 'stuck-after-snapshot',
    mutation: 'The leader keeps resending a snapshot after it was installed.',
    source: 'etcd#10308',
    caughtBy: ['replication-progresses', 'logs-converge', 'no-needless-wait'],
    needs: ['snapshots', 'partition'],
    rarity: 'medium',
    classes: { core: StaysInSnapshotMode },
  },
  {
    id: 'pre-vote-resets-timer',
    mutation: 'A server resets its election timer when it grants a pre-vote.',
    source: 'hashicorp/raft#609',
    caughtBy: ['liveness'],
    needs: ['preVote', 'a server with a short timeout that can send but not receive'],
    rarity: 'medium',
    classes: { core: PreVoteResetsTimer },
    setup: { config: { preVote: true, checkQuorum: true }, byScript: true },
  },
];
