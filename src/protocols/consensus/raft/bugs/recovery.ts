import type { NodeId } from '../../../../sim/engine/env.ts';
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
    if (this.role !== 'follower') this.becomeFollower(this.currentTerm, leader);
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
  /** Due only at the very multiple: entries committed together may step over it. */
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

/** Bugs that leave every promise intact and the cluster without its leader, its order, or an end to what it piles up. */
export const recoveryBugs: readonly PlantedBug<RaftClasses>[] = [
  {
    id: 'empty-append-at-snapshot-edge',
    mutation:
      'For a member whose next entry is the last that was compacted the leader sends an empty AppendEntries, not the snapshot.',
    source: 'willemt/raft#118',
    caughtBy: ['replication-progresses', 'logs-converge'],
    needs: ['snapshots', 'partition'],
    rarity: 'medium',
    classes: { core: EmptyAppendAtSnapshotEdge },
  },
  {
    id: 'removed-server-disrupts',
    mutation: 'Vote requests of a removed server depose a leader that everybody hears.',
    source: 'dissertation §4.2.3; hashicorp TestRaft_FollowerRemovalNoElection',
    caughtBy: ['terms-settle', 'lease-is-exclusive', 'reads-are-fresh'],
    needs: ['membership change', 'stickyLeader'],
    rarity: 'easy',
    classes: { core: RemovedServerDisrupts },
  },
  {
    id: 'half-connected-leader-kept',
    mutation: 'A leader that hears from no quorum stays, and its heartbeats keep others quiet.',
    source: 'Howard & Abraham 2020 (Cloudflare outage); openraft#2080',
    caughtBy: ['liveness', 'leader-within-bound', 'logs-converge'],
    needs: ['preVote', 'one-way partition'],
    rarity: 'medium',
    classes: { core: HalfConnectedLeaderKept },
  },
  {
    id: 'pre-vote-raises-term',
    mutation: 'A server that is asked for a pre-vote takes over the term it is asked about.',
    source: 'dissertation §9.6',
    caughtBy: ['terms-settle', 'leader-within-bound', 'liveness', 'logs-converge'],
    needs: ['preVote', 'partition'],
    rarity: 'easy',
    classes: { core: PreVoteRaisesTerm },
  },
  {
    id: 'timer-kept-on-heartbeat',
    mutation: 'Now and then a heartbeat does not reset the election timer.',
    source: 'MIT student guide to Raft',
    caughtBy: ['terms-settle'],
    needs: [],
    rarity: 'medium',
    classes: { core: TimerKeptOnHeartbeat },
  },
  {
    id: 'no-cap-without-quorum',
    mutation: 'A leader that can commit nothing takes commands without end.',
    source: 'etcd TestRawNodeBoundedLogGrowthWithPartition',
    caughtBy: ['resources-are-bounded'],
    needs: ['partition'],
    rarity: 'easy',
    classes: { core: NoCapWithoutQuorum },
  },
  {
    id: 'inflight-without-limit',
    mutation: 'A pipelining leader sends ahead of acknowledgements without limit.',
    source: 'etcd TestMsgAppFlowControlFull',
    caughtBy: ['resources-are-bounded'],
    needs: ['delays'],
    rarity: 'easy',
    classes: { core: InflightWithoutLimit },
  },
  {
    id: 'snapshot-trigger-missed',
    mutation: 'A snapshot is due at exact indexes only, and entries committed together skip them.',
    source: 'openraft#1829',
    caughtBy: ['resources-are-bounded'],
    needs: ['snapshots'],
    rarity: 'medium',
    classes: { core: SnapshotTriggerMissed },
  },
  {
    id: 'stuck-after-snapshot',
    mutation: 'After a snapshot arrived the leader goes on sending it.',
    source: 'etcd#10308',
    caughtBy: ['replication-progresses', 'logs-converge'],
    needs: ['snapshots', 'partition'],
    rarity: 'medium',
    classes: { core: StaysInSnapshotMode },
  },
];
