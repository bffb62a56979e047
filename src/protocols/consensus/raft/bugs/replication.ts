import type { NodeId } from '../../../../sim/index.ts';
import { KeyValueReplica } from '../key-value-replica.ts';
import type { RoleChangeCause } from '../step-marks.ts';
import type { Entry } from '../entry.ts';
import type { AppendEntries, AppendEntriesReply } from '../messages.ts';
import type { Progress } from '../progress.ts';
import type { RaftClasses } from '../node.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class NoConsistencyCheck extends KeyValueReplica {
  protected override isConsistent(): boolean {
    return true;
  }
}

class PreviousTermIgnored extends KeyValueReplica {
  protected override isConsistent(request: AppendEntries): boolean {
    return request.prevLogIndex <= this.log.lastIndex;
  }
}

class UnconditionalTruncation extends KeyValueReplica {
  protected override storeEntries(entries: readonly Entry[]): void {
    const first = entries[0];
    if (
      first !== undefined &&
      first.index > this.log.compactedIndex &&
      first.index <= this.log.lastIndex
    )
      this.truncateLog(first.index);
    super.storeEntries(entries);
  }
}

class NoTruncation extends KeyValueReplica {
  protected override conflicts(): boolean {
    return false;
  }
}

class HeartbeatTruncates extends KeyValueReplica {
  protected override learnCommit(request: AppendEntries, lastNew: number): void {
    if (request.entries.length === 0 && lastNew < this.log.lastIndex) this.truncateLog(lastNew + 1);
    super.learnCommit(request, lastNew);
  }
}

class AcknowledgesWholeLog extends KeyValueReplica {
  protected override matchToReport(): number {
    return this.log.lastIndex;
  }
}

class MatchMayFall extends KeyValueReplica {
  protected override raiseMatch(progress: Progress, matchIndex: number): boolean {
    progress.matchIndex = matchIndex;
    return true;
  }
}

class MatchSetAtSend extends KeyValueReplica {
  protected override sendNext(peer: NodeId, progress: Progress): boolean {
    const sent = super.sendNext(peer, progress);
    if (sent && progress.mode === 'replicate' && progress.nextIndex - 1 > progress.matchIndex) {
      progress.matchIndex = progress.nextIndex - 1;
      this.observer?.matchAdvanced(this, peer, progress.matchIndex, progress.session);
      this.matchAdvanced(peer, progress);
    }
    return sent;
  }
}

class NextMayFallBelowMatch extends KeyValueReplica {
  protected override isCurrentRejection(): boolean {
    return true;
  }

  protected override nextAfterRejection(_progress: Progress, reply: AppendEntriesReply): number {
    return Math.max(1, Math.min(this.skipConflictingTerm(reply), reply.rejectedIndex));
  }
}

class AckOfEarlierTermCounted extends KeyValueReplica {
  protected override isFromCurrentTerm(): boolean {
    return true;
  }

  protected override isFromCurrentSession(): boolean {
    return true;
  }
}

class AckOfEarlierSessionCounted extends KeyValueReplica {
  protected override isFromCurrentSession(): boolean {
    return true;
  }
}

class BacktrackingNeverArrives extends KeyValueReplica {
  protected override nextAfterRejection(progress: Progress, reply: AppendEntriesReply): number {
    return Math.max(progress.matchIndex + 1, reply.rejectedIndex + 1);
  }
}

class StepDownTruncates extends KeyValueReplica {
  override becomeFollower(term: number, leader: NodeId | null, cause: RoleChangeCause): void {
    const wasFollower = this.role === 'follower';
    super.becomeFollower(term, leader, cause);
    if (!wasFollower && this.log.lastIndex > this.commitIndex)
      this.truncateLog(this.commitIndex + 1);
  }
}

class HoleAfterRejection extends KeyValueReplica {
  protected override isCurrentRejection(progress: Progress, reply: AppendEntriesReply): boolean {
    return progress.mode !== 'replicate' && super.isCurrentRejection(progress, reply);
  }

  protected override detectLoss(): void {
    // Bug: the leader assumes that everything it sent has arrived.
  }
}

class IndexReused extends KeyValueReplica {
  protected override propose(content: Parameters<KeyValueReplica['propose']>[0]): Entry {
    const entry = super.propose(content);
    // Bug: the local write fails after the entry was sent, and the index is reused.
    if (entry.index % 20 === 0) this.truncateLog(entry.index);
    return entry;
  }
}

class CommitBeyondLog extends KeyValueReplica {
  protected override learnCommit(request: AppendEntries): void {
    this.advanceCommit(request.leaderCommit, false);
  }
}

class CommitUpToOwnLast extends KeyValueReplica {
  protected override learnCommit(request: AppendEntries): void {
    this.advanceCommit(Math.min(request.leaderCommit, this.log.lastIndex), false);
  }
}

class CommitRegresses extends KeyValueReplica {
  protected override learnCommit(request: AppendEntries, lastNew: number): void {
    super.learnCommit(request, lastNew);
    if (request.entries.length > 0) this.commitIndex = Math.min(request.leaderCommit, lastNew);
  }
}

/** Bugs in log replication (Raft §5.3). */
export const replicationBugs: readonly PlantedBug<RaftClasses>[] = [
  {
    id: 'no-consistency-check',
    mutation: 'A follower appends entries without the consistency check on the previous entry.',
    source: 'Raft §5.3',
    caughtBy: ['log-matching', 'log-shape', 'progress-is-sound'],
    needs: ['loss'],
    rarity: 'easy',
    classes: { core: NoConsistencyCheck },
  },
  {
    id: 'previous-term-ignored',
    mutation: 'The consistency check compares prevLogIndex but not prevLogTerm.',
    source: 'Raft §5.3',
    caughtBy: ['log-matching', 'promise-after-durable', 'state-machine-safety'],
    needs: ['partition'],
    rarity: 'easy',
    classes: { core: PreviousTermIgnored },
  },
  {
    id: 'unconditional-truncation',
    mutation:
      'A follower truncates its log on every non-empty AppendEntries, even without a conflict.',
    source: 'openraft 9540c904, CCF#5991',
    caughtBy: ['committed-never-removed', 'committed-on-durable-quorum'],
    needs: ['reordering', 'duplication'],
    rarity: 'medium',
    classes: { core: UnconditionalTruncation },
  },
  {
    id: 'no-truncation',
    mutation: 'A follower keeps entries that conflict with the log of the leader.',
    source: 'Raft §5.3',
    caughtBy: [
      'log-matching',
      'state-machine-safety',
      'progress-is-sound',
      'replication-progresses',
    ],
    needs: ['partition'],
    rarity: 'easy',
    classes: { core: NoTruncation },
  },
  {
    id: 'heartbeat-truncates',
    mutation: 'An empty AppendEntries truncates everything after prevLogIndex.',
    source: 'raftos#26',
    caughtBy: ['committed-never-removed', 'committed-on-durable-quorum', 'promise-after-durable'],
    needs: ['reordering'],
    rarity: 'medium',
    classes: { core: HeartbeatTruncates },
  },
  {
    id: 'acknowledges-whole-log',
    mutation: 'A follower acknowledges its last index instead of the last index that it matched.',
    source: 'CCF#6001',
    caughtBy: [
      'progress-is-sound',
      'committed-on-durable-quorum',
      'state-machine-safety',
      'promise-after-durable',
    ],
    needs: ['partition'],
    rarity: 'medium',
    classes: { core: AcknowledgesWholeLog },
  },
  {
    id: 'match-may-fall',
    mutation: 'A delayed acknowledgement lowers matchIndex.',
    source: 'PySyncObj#167, raftos#25',
    caughtBy: ['progress-is-sound', 'liveness'],
    needs: ['reordering'],
    rarity: 'hard',
    classes: { core: MatchMayFall },
  },
  {
    id: 'match-set-at-send',
    mutation: 'The leader counts entries as replicated as soon as it sends them.',
    source: 'classic',
    caughtBy: ['progress-is-sound', 'committed-on-durable-quorum'],
    needs: ['loss'],
    rarity: 'easy',
    classes: { core: MatchSetAtSend },
  },
  {
    id: 'next-below-match',
    mutation: 'A delayed rejection moves nextIndex below matchIndex.',
    source: 'PySyncObj#167, etcd-io/raft#149, CCF#3723, openraft fbbf37b1',
    caughtBy: ['progress-is-sound', 'liveness'],
    needs: ['reordering', 'delays'],
    rarity: 'medium',
    classes: { core: NextMayFallBelowMatch },
  },
  {
    id: 'ack-of-earlier-term-counted',
    mutation: 'A leader counts acknowledgements from an earlier term.',
    source: 'willemt/raft#97, openraft a80579ef',
    caughtBy: ['progress-is-sound', 'committed-on-durable-quorum'],
    needs: ['reordering', 'crash'],
    rarity: 'medium',
    classes: { core: AckOfEarlierTermCounted },
  },
  {
    id: 'ack-of-earlier-session-counted',
    mutation: 'A leader counts acknowledgements sent before a member was removed and added again.',
    source: 'raft-rs#571, etcd-io/raft#349',
    caughtBy: ['progress-is-sound', 'liveness'],
    needs: ['membership change', 'delays'],
    rarity: 'hard',
    classes: { core: AckOfEarlierSessionCounted },
  },
  {
    id: 'backtracking-never-arrives',
    mutation: 'After a rejection, the leader retries the same index.',
    source: 'openraft 6d53aa12',
    caughtBy: ['replication-progresses', 'liveness', 'no-needless-wait'],
    needs: ['partition'],
    rarity: 'medium',
    classes: { core: BacktrackingNeverArrives },
  },
  {
    id: 'step-down-truncates',
    mutation: 'A server that steps down discards its uncommitted entries.',
    source: 'CCF#5674, camunda#57393',
    caughtBy: ['committed-never-removed', 'committed-on-durable-quorum', 'leader-completeness'],
    needs: ['partition'],
    rarity: 'medium',
    classes: { core: StepDownTruncates },
  },
  {
    id: 'hole-after-rejection',
    mutation: 'A pipelining leader ignores rejections and keeps sending past the gap.',
    source: 'etcd#14633',
    caughtBy: ['logs-converge', 'liveness', 'no-needless-wait'],
    needs: ['loss'],
    rarity: 'medium',
    classes: { core: HoleAfterRejection },
  },
  {
    id: 'index-reused',
    mutation:
      'A leader whose local write failed reuses the index, although it already sent the entry.',
    source: 'canonical/raft#320',
    caughtBy: ['leader-append-only', 'log-matching', 'state-machine-safety'],
    needs: [],
    rarity: 'medium',
    classes: { core: IndexReused },
  },
  {
    id: 'commit-beyond-log',
    mutation: 'A follower adopts leaderCommit without limiting it to its own log.',
    source: 'Raft Figure 2',
    caughtBy: ['state-ordering', 'state-machine-safety'],
    needs: ['reordering'],
    rarity: 'medium',
    classes: { core: CommitBeyondLog },
  },
  {
    id: 'commit-up-to-own-last',
    mutation: 'A follower commits up to its last entry instead of the last entry that it matched.',
    source: 'willemt/raft#118',
    caughtBy: ['state-machine-safety', 'committed-never-removed'],
    needs: ['partition'],
    rarity: 'medium',
    classes: { core: CommitUpToOwnLast },
  },
  {
    id: 'commit-regresses',
    mutation: 'A delayed AppendEntries lowers the commit index.',
    source: 'PySyncObj#166',
    caughtBy: ['commit-monotonic', 'state-ordering'],
    needs: ['delays'],
    rarity: 'easy',
    classes: { core: CommitRegresses },
  },
];
