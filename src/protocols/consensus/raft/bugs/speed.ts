import type { NodeId } from '../../../../sim/index.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';
import { StoreClient, type Caller, type ClientReply } from '../../key-value/index.ts';
import { KeyValueReplica } from '../key-value-replica.ts';
import type { AppendEntries, AppendEntriesReply } from '../messages.ts';
import type { RaftClasses } from '../node.ts';
import type { Progress } from '../progress.ts';

class ReplicatesAtHeartbeat extends KeyValueReplica {
  protected override replicateToAll(): void {}
}

class NeverPipelines extends KeyValueReplica {
  protected override onProbeAccepted(progress: Progress): void {
    progress.becomeProbe(progress.matchIndex + 1);
  }
}

class ConflictHintIgnored extends KeyValueReplica {
  protected override skipConflictingTerm({ rejectedIndex }: AppendEntriesReply): number {
    return rejectedIndex;
  }
}

class ConflictHintOmitted extends KeyValueReplica {
  protected override rejectInconsistent(from: NodeId, request: AppendEntries): void {
    this.reject(from, request, 0, request.prevLogIndex);
  }
}

class CommitsAtHeartbeat extends KeyValueReplica {
  protected override learnCommit(request: AppendEntries, lastNew: number): void {
    if (request.entries.length === 0) super.learnCommit(request, lastNew);
  }
}

class CountsAtHeartbeat extends KeyValueReplica {
  protected override matchAdvanced(peer: NodeId, progress: Progress): void {
    if (peer === this.transferTarget) this.sendTimeoutNow(peer, progress);
  }

  protected override heartbeat(): void {
    this.commitByCounting();
    if (this.role === 'leader') super.heartbeat();
  }
}

class ReadsAtHeartbeat extends KeyValueReplica {
  protected override confirmLeadership(): void {}
}

class TransferNotResumed extends KeyValueReplica {
  protected override matchAdvanced(_peer: NodeId, progress: Progress): void {
    if (progress.matchIndex > this.commitIndex) this.commitByCounting();
  }
}

class LeaderHintOmitted extends KeyValueReplica {
  protected override reply(caller: Caller, status: ClientReply['status'], value: unknown): void {
    if (status !== 'notLeader' || caller.ticket !== 0) super.reply(caller, status, value);
    else
      this.port.reply(caller.from, caller.replyTo, {
        type: 'ClientReply',
        status,
        value,
        leader: null,
      });
  }
}

class LeaderHintIgnored extends StoreClient {
  protected override followHint(): null {
    return null;
  }
}

/** Bugs that only cost time, because a heartbeat or a retry makes up for them. */
export const speedBugs: readonly PlantedBug<RaftClasses>[] = [
  {
    id: 'replicates-at-heartbeat',
    mutation: 'A leader sends a new entry only with its next heartbeat.',
    source: 'Raft §5.3',
    caughtBy: ['no-needless-wait'],
    needs: [],
    rarity: 'easy',
    classes: { core: ReplicatesAtHeartbeat },
  },
  {
    id: 'never-pipelines',
    mutation:
      'A leader keeps sending one message at a time after a follower has accepted its probe.',
    source: 'dissertation §10.2.2',
    caughtBy: ['no-needless-wait'],
    needs: [],
    rarity: 'easy',
    classes: { core: NeverPipelines },
  },
  {
    id: 'conflict-hint-ignored',
    mutation: 'A leader goes back by one entry, whatever the rejection says.',
    source: 'Raft §5.3',
    caughtBy: ['no-needless-wait'],
    needs: ['a follower that lacks several entries'],
    rarity: 'easy',
    classes: { core: ConflictHintIgnored },
  },
  {
    id: 'conflict-hint-omitted',
    mutation: 'A rejection does not say where the logs begin to differ.',
    source: 'Raft §5.3',
    caughtBy: ['no-needless-wait'],
    needs: ['a follower that lacks several entries'],
    rarity: 'easy',
    classes: { core: ConflictHintOmitted },
  },
  {
    id: 'commits-at-heartbeat',
    mutation: 'A follower adopts the commit index only from a heartbeat.',
    source: 'Raft Figure 2',
    caughtBy: ['no-needless-wait'],
    needs: [],
    rarity: 'easy',
    classes: { core: CommitsAtHeartbeat },
  },
  {
    id: 'counts-at-heartbeat',
    mutation: 'A leader counts the acknowledgements only before a heartbeat.',
    source: 'Raft Figure 2',
    caughtBy: ['no-needless-wait'],
    needs: [],
    rarity: 'easy',
    classes: { core: CountsAtHeartbeat },
  },
  {
    id: 'reads-at-heartbeat',
    mutation: 'A read waits for the next heartbeat instead of starting a round.',
    source: 'dissertation §6.4',
    caughtBy: ['no-needless-wait'],
    needs: [],
    rarity: 'easy',
    classes: { core: ReadsAtHeartbeat },
  },
  {
    id: 'transfer-not-resumed',
    mutation: 'A leader sends no TimeoutNow when the target of a transfer has caught up.',
    source: 'dissertation §3.10',
    caughtBy: ['no-needless-wait'],
    needs: ['transferEvery'],
    rarity: 'easy',
    classes: { core: TransferNotResumed },
    setup: { config: { transferEvery: '300ms' } },
  },
  {
    id: 'leader-hint-omitted',
    mutation: 'A follower rejects a request without naming the leader.',
    source: 'dissertation §6.2',
    caughtBy: ['no-needless-wait'],
    needs: [],
    rarity: 'easy',
    classes: { core: LeaderHintOmitted },
  },
  {
    id: 'leader-hint-ignored',
    mutation: 'A client tries the next server instead of the leader that a rejection names.',
    source: 'dissertation §6.2',
    caughtBy: ['no-needless-wait'],
    needs: [],
    rarity: 'easy',
    classes: { client: LeaderHintIgnored },
  },
];
