import type { NodeId } from '../../../../sim/index.ts';
import { KeyValueReplica } from '../key-value-replica.ts';
import type { RoleChangeCause } from '../step-marks.ts';
import type { AppendEntries, RaftMessage } from '../messages.ts';
import type { RaftClasses } from '../node.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class DoubleVote extends KeyValueReplica {
  protected override voteIsFree(): boolean {
    return this.role !== 'leader';
  }
}

class VoteErasedOnStepDown extends KeyValueReplica {
  override becomeFollower(term: number, leader: NodeId | null, cause: RoleChangeCause): void {
    super.becomeFollower(term, leader, cause);
    if (this.votedFor === null) return;
    this.votedFor = null;
    this.persistHardState();
  }
}

class SelfVoteNotSaved extends KeyValueReplica {
  protected override enterTerm(term: number, votedFor: NodeId | null): void {
    super.enterTerm(term, null);
    this.votedFor = votedFor;
  }
}

class VoteBeforeSync extends KeyValueReplica {
  override sendWhenDurable(to: NodeId, message: RaftMessage): void {
    if (message.type === 'RequestVoteReply') this.transmit(to, message);
    else super.sendWhenDurable(to, message);
  }
}

class TermNotSavedOnCampaign extends KeyValueReplica {
  protected override enterTerm(term: number, votedFor: NodeId | null): void {
    if (votedFor === null) super.enterTerm(term, votedFor);
    this.currentTerm = term;
    this.votedFor = votedFor;
    this.leaderId = null;
  }
}

class StaleVoteCounted extends KeyValueReplica {
  protected override voteIsCurrent(): boolean {
    return true;
  }
}

class RepeatedVoteCounted extends KeyValueReplica {
  protected override recordVote(from: NodeId): void {
    this.votes.push(from);
  }

  protected override hasWonElection(): boolean {
    return this.votes.length >= this.majority(this.membership.voters.length);
  }
}

class NoUpToDateCheck extends KeyValueReplica {
  protected override isUpToDate(): boolean {
    return true;
  }
}

class LengthBeforeTerm extends KeyValueReplica {
  protected override isUpToDate(lastLogIndex: number, lastLogTerm: number): boolean {
    const ownIndex = this.log.lastIndex;
    return (
      lastLogIndex > ownIndex || (lastLogIndex === ownIndex && lastLogTerm >= this.log.lastTerm)
    );
  }
}

class CommitIndexAsLogPosition extends KeyValueReplica {
  protected override isUpToDate(lastLogIndex: number): boolean {
    return lastLogIndex >= this.commitIndex;
  }
}

class EqualLogRefused extends KeyValueReplica {
  protected override isUpToDate(lastLogIndex: number, lastLogTerm: number): boolean {
    const ownTerm = this.log.lastTerm;
    return lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex > this.log.lastIndex);
  }
}

class LastTermForgottenByCompaction extends KeyValueReplica {
  protected override isUpToDate(lastLogIndex: number, lastLogTerm: number): boolean {
    if (this.log.size > 0) return super.isUpToDate(lastLogIndex, lastLogTerm);
    return lastLogTerm > 0 || lastLogIndex >= this.log.lastIndex;
  }
}

class HalfIsEnough extends KeyValueReplica {
  override majority(size: number): number {
    return Math.max(1, Math.floor(size / 2));
  }
}

class FixedTimeouts extends KeyValueReplica {
  protected override electionTimeoutUs(): number {
    return this.config.electionTimeoutMinUs;
  }
}

class TimerResetByAnything extends KeyValueReplica {
  override step(from: NodeId, message: RaftMessage, replyTo: number): void {
    super.step(from, message, replyTo);
    if (this.role !== 'leader') this.resetElectionTimer();
  }
}

class StaleLeaderAccepted extends KeyValueReplica {
  protected override onAppendEntries(from: NodeId, request: AppendEntries): void {
    if (this.role === 'leader') super.onAppendEntries(from, request);
    else
      super.onAppendEntries(from, { ...request, term: Math.max(request.term, this.currentTerm) });
  }
}

class LeaderResumesAfterRestart extends KeyValueReplica {
  override start(): void {
    super.start();
    if (this.votedFor !== this.id || !this.promotable()) return;
    this.becomeLeader();
    this.syncWrites();
  }
}

class PreVotesCounted extends KeyValueReplica {
  override startElection(leadershipTransfer: boolean): void {
    super.startElection(leadershipTransfer);
    for (const id of this.preVotes) if (id !== this.id) this.recordVote(id);
  }
}

class WipedServerVotes extends KeyValueReplica {
  protected override trustsEmptyDisk(): boolean {
    return true;
  }
}

/** Bugs in leader election (Raft §5.2, §5.4.1). */
export const electionBugs: readonly PlantedBug<RaftClasses>[] = [
  {
    id: 'double-vote',
    mutation: 'A server votes for every candidate in a term.',
    source: 'Raft §5.2; ktoso/akka-raft#47',
    caughtBy: ['one-vote-a-term', 'election-safety'],
    needs: ['delays'],
    rarity: 'easy',
    classes: { core: DoubleVote },
  },
  {
    id: 'vote-erased-on-step-down',
    mutation: 'A server clears its vote whenever it becomes a follower, even within the same term.',
    source: 'redpanda#14, redpanda#19, akka-raft#56',
    caughtBy: ['one-vote-a-term', 'election-safety'],
    needs: ['delays', 'partition'],
    rarity: 'medium',
    classes: { core: VoteErasedOnStepDown },
  },
  {
    id: 'self-vote-not-saved',
    mutation: 'A candidate does not persist its vote for itself.',
    source: 'nebula#3415',
    caughtBy: ['promise-after-durable', 'one-vote-a-term'],
    needs: ['crash', 'delays'],
    rarity: 'medium',
    classes: { core: SelfVoteNotSaved },
  },
  {
    id: 'vote-before-sync',
    mutation: 'A server sends its vote before the vote is synced to disk.',
    source: 'Raft Figure 2; nodedb#161',
    caughtBy: ['promise-after-durable', 'one-vote-a-term'],
    needs: ['power loss'],
    rarity: 'hard',
    classes: { core: VoteBeforeSync },
  },
  {
    id: 'term-not-saved-on-campaign',
    mutation: 'A candidate increments its term only in memory.',
    source: 'raft-java#57',
    caughtBy: ['promise-after-durable', 'term-monotonic'],
    needs: ['crash'],
    rarity: 'easy',
    classes: { core: TermNotSavedOnCampaign },
  },
  {
    id: 'stale-vote-counted',
    mutation: 'A candidate counts a vote from an earlier term.',
    source: 'xnnyygn/xraft#33',
    caughtBy: ['election-quorum', 'election-safety'],
    needs: ['delays', 'reordering'],
    rarity: 'medium',
    classes: { core: StaleVoteCounted },
  },
  {
    id: 'repeated-vote-counted',
    mutation: 'A candidate counts votes instead of voters, so a duplicated reply counts twice.',
    source: 'classic',
    caughtBy: ['election-quorum', 'election-safety'],
    needs: ['duplication'],
    rarity: 'easy',
    classes: { core: RepeatedVoteCounted },
  },
  {
    id: 'no-up-to-date-check',
    mutation: "A server votes without checking that the candidate's log is up to date.",
    source: 'akka-raft#30, jgroups-raft#14',
    caughtBy: ['leader-completeness', 'committed-never-removed', 'state-machine-safety'],
    needs: ['partition', 'crash'],
    rarity: 'easy',
    classes: { core: NoUpToDateCheck },
  },
  {
    id: 'length-before-term',
    mutation: 'The up-to-date check compares log lengths before last terms.',
    source: 'openraft a48a3282',
    caughtBy: ['leader-completeness', 'committed-never-removed', 'state-machine-safety'],
    needs: ['partition', 'crash'],
    rarity: 'medium',
    classes: { core: LengthBeforeTerm },
  },
  {
    id: 'commit-index-as-log-position',
    mutation: "A voter compares the candidate's log with its commit index instead of its log.",
    source: 'CCF#520',
    caughtBy: ['leader-completeness', 'committed-never-removed'],
    needs: ['delays', 'crash'],
    rarity: 'medium',
    classes: { core: CommitIndexAsLogPosition },
  },
  {
    id: 'equal-log-refused',
    mutation: 'A server votes only for a strictly more up-to-date log.',
    source: 'classic',
    caughtBy: ['leader-within-bound', 'liveness'],
    needs: [],
    rarity: 'easy',
    classes: { core: EqualLogRefused },
  },
  {
    id: 'last-term-forgotten-by-compaction',
    mutation: 'The last log term is treated as 0 when the whole log is compacted.',
    source: 'willemt/raft#118',
    caughtBy: ['leader-completeness', 'committed-never-removed'],
    needs: ['snapshots', 'crash'],
    rarity: 'medium',
    classes: { core: LastTermForgottenByCompaction },
  },
  {
    id: 'half-is-enough',
    mutation: 'Half of the servers count as a majority.',
    source: 'openraft d60f1e85',
    caughtBy: ['election-quorum', 'committed-on-durable-quorum', 'election-safety'],
    needs: ['partition'],
    rarity: 'easy',
    classes: { core: HalfIsEnough },
  },
  {
    id: 'fixed-timeouts',
    mutation: 'Election timeouts are not randomized.',
    source: 'Raft §5.2',
    caughtBy: ['leader-within-bound', 'liveness'],
    needs: [],
    rarity: 'easy',
    classes: { core: FixedTimeouts },
  },
  {
    id: 'timer-reset-by-anything',
    mutation: 'Any message resets the election timer, even a rejected vote request.',
    source: 'MIT student guide to Raft',
    caughtBy: ['logs-converge', 'liveness'],
    needs: ['partition', 'one-way partition'],
    rarity: 'hard',
    classes: { core: TimerResetByAnything },
  },
  {
    id: 'stale-leader-accepted',
    mutation: 'A server accepts AppendEntries from an earlier term.',
    source: 'Raft §5.1',
    caughtBy: ['log-matching', 'committed-never-removed', 'state-machine-safety'],
    needs: ['partition', 'delays'],
    rarity: 'easy',
    classes: { core: StaleLeaderAccepted },
  },
  {
    id: 'leader-resumes-after-restart',
    mutation: 'A restarted server becomes leader of a term in which it voted for itself.',
    source: 'openraft ff9a9335',
    caughtBy: ['log-matching', 'election-safety', 'election-quorum'],
    needs: ['crash'],
    rarity: 'easy',
    classes: { core: LeaderResumesAfterRestart },
  },
  {
    id: 'pre-votes-counted',
    mutation: 'Pre-votes are counted as votes in the real election.',
    source: 'raft-rs#83',
    caughtBy: ['election-quorum', 'election-safety'],
    needs: ['preVote', 'partition'],
    rarity: 'medium',
    classes: { core: PreVotesCounted },
  },
  {
    id: 'wiped-server-votes',
    mutation: 'A server that lost its disk rejoins as if it had never voted.',
    source: 'classic; RethinkDB 2.2.3 (aphyr 330) similar',
    caughtBy: ['one-vote-a-term', 'leader-completeness', 'term-monotonic', 'recovery-is-faithful'],
    needs: ['disk loss'],
    rarity: 'medium',
    classes: { core: WipedServerVotes },
  },
];
