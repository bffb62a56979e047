import type { NodeId } from '../../../../sim/index.ts';
import { KeyValueMachine } from '../../key-value/index.ts';
import { KeyValueReplica } from '../key-value-replica.ts';
import type { Membership } from '../membership.ts';
import type { InstallSnapshot } from '../messages.ts';
import type { Progress } from '../progress.ts';
import { RaftStore, type Snapshot } from '../storage.ts';
import type { RaftClasses } from '../node.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class SnapshotOffByOne extends KeyValueReplica {
  protected override snapshotIndex(): number {
    return Math.min(this.lastApplied + 1, this.log.lastIndex);
  }
}

class UncommittedMembershipSaved extends KeyValueReplica {
  protected override membershipForSnapshot(): Membership {
    return this.membership;
  }
}

class SessionsNotSavedMachine extends KeyValueMachine {
  override save(): unknown[] {
    return super.save().filter((record) => (record as readonly unknown[])[0] !== 'session');
  }
}

class SessionsNotSaved extends KeyValueReplica {
  protected override createMachine(): KeyValueMachine {
    return new SessionsNotSavedMachine(this.config.sessionExpiryUs);
  }
}

class OldSnapshotAccepted extends KeyValueReplica {
  protected override isNewerSnapshot(request: InstallSnapshot): boolean {
    return request.lastIncludedIndex > this.log.compactedIndex;
  }

  protected override install(snapshot: Snapshot): void {
    this.replaceLog(snapshot);
  }
}

class InstallWipesLog extends KeyValueReplica {
  protected override install(snapshot: Snapshot): void {
    this.replaceLog(snapshot);
  }
}

class InstallKeepsConflict extends KeyValueReplica {
  protected override install(snapshot: Snapshot): void {
    if (this.log.lastIndex >= snapshot.lastIncludedIndex)
      this.advanceCommit(snapshot.lastIncludedIndex, false);
    else super.install(snapshot);
  }
}

class ChunksMixed extends KeyValueReplica {
  protected override sameSnapshot(): boolean {
    return true;
  }

  protected override takeChunk(request: InstallSnapshot): boolean {
    return super.takeChunk(
      request.offset === 0 && this.receiving() ? { ...request, offset: -1 } : request,
    );
  }
}

class SnapshotNeverRetried extends KeyValueReplica {
  readonly #lastSent: string[] = [];

  protected override sendSnapshot(peer: NodeId, progress: Progress): boolean {
    const index = (progress.snapshot ?? this.snapshot!).lastIncludedIndex;
    const chunk = `${this.currentTerm}/${index}/${progress.snapshotReceived}`;
    if (this.#lastSent[peer] === chunk) return false;
    this.#lastSent[peer] = chunk;
    return super.sendSnapshot(peer, progress);
  }
}

class HastyStore extends RaftStore {
  protected override whenDurable(action: () => void): void {
    action();
  }
}

class LogCutBeforeSnapshotDurable extends KeyValueReplica {
  protected override createStore(): RaftStore {
    return new HastyStore(this.port, this.observer);
  }
}

class PurgedLeaderSendsNothing extends KeyValueReplica {
  protected override sendSnapshot(peer: NodeId, progress: Progress): boolean {
    return this.log.size > 0 && super.sendSnapshot(peer, progress);
  }
}

class TermFromSnapshot extends KeyValueReplica {
  protected override replaceLog(snapshot: Snapshot): void {
    super.replaceLog(snapshot);
    this.currentTerm = snapshot.lastIncludedTerm;
  }
}

/** Bugs in snapshots and log compaction (Raft §7, Figure 13). */
export const snapshotBugs: readonly PlantedBug<RaftClasses>[] = [
  {
    id: 'snapshot-off-by-one',
    mutation: "A snapshot's last index is one higher than the last entry that it contains.",
    source: 'classic',
    caughtBy: ['snapshot-is-prefix', 'state-ordering', 'apply-in-order'],
    needs: ['snapshots'],
    rarity: 'easy',
    classes: { core: SnapshotOffByOne },
  },
  {
    id: 'uncommitted-membership-in-snapshot',
    mutation: 'A snapshot contains the latest membership even if it is uncommitted.',
    source: 'canonical/raft#250, canonical/raft#354',
    caughtBy: ['snapshot-is-prefix', 'latest-membership-in-force'],
    needs: ['snapshots', 'membership change', 'partition'],
    rarity: 'hard',
    classes: { core: UncommittedMembershipSaved },
  },
  {
    id: 'sessions-missing-in-snapshot',
    mutation: 'A snapshot omits the session table.',
    source: 'dissertation §6.3; openraft#2096',
    caughtBy: ['snapshot-is-prefix', 'exactly-once', 'deterministic-apply'],
    needs: ['snapshots', 'crash'],
    rarity: 'medium',
    classes: { core: SessionsNotSaved },
  },
  {
    id: 'old-snapshot-accepted',
    mutation: 'A server installs a snapshot that is older than its own state.',
    source: 'NuRaft#407',
    caughtBy: ['snapshot-moves-forward', 'committed-never-removed'],
    needs: ['snapshots', 'reordering', 'duplication'],
    rarity: 'medium',
    classes: { core: OldSnapshotAccepted },
  },
  {
    id: 'install-wipes-log',
    mutation: 'Installing a snapshot also discards acknowledged entries that follow it.',
    source: 'Raft Figure 13, rule 6; camunda#6092',
    caughtBy: ['committed-on-durable-quorum', 'leader-completeness', 'snapshot-moves-forward'],
    needs: ['snapshots', 'reordering'],
    rarity: 'hard',
    classes: { core: InstallWipesLog },
  },
  {
    id: 'install-keeps-conflict',
    mutation: 'Installing a snapshot keeps a conflicting log if that log is long enough.',
    source: 'hashicorp/raft#697, camunda#10202',
    caughtBy: ['state-machine-safety', 'progress-is-sound'],
    needs: ['snapshots', 'partition'],
    rarity: 'hard',
    classes: { core: InstallKeepsConflict },
  },
  {
    id: 'snapshot-chunks-mixed',
    mutation: 'A follower mixes the chunks of two different snapshots.',
    source: 'openraft 2eccb9e1',
    caughtBy: ['snapshot-is-prefix'],
    needs: ['snapshots', 'reordering', 'crash'],
    rarity: 'medium',
    classes: { core: ChunksMixed },
  },
  {
    id: 'snapshot-never-retried',
    mutation: 'A lost snapshot chunk is not resent.',
    source: 'etcd TestSnapshotFailure',
    caughtBy: ['replication-progresses', 'liveness', 'no-needless-wait'],
    needs: ['snapshots', 'loss'],
    rarity: 'medium',
    classes: { core: SnapshotNeverRetried },
  },
  {
    id: 'log-cut-before-snapshot-durable',
    mutation: 'Log segments are deleted before the snapshot that replaces them is synced to disk.',
    source: 'redisraft#43, redisraft#654',
    caughtBy: ['recovery-is-faithful', 'term-monotonic'],
    needs: ['snapshots', 'power loss of a disk that reorders writes'],
    rarity: 'medium',
    classes: { core: LogCutBeforeSnapshotDurable },
  },
  {
    id: 'purged-leader-sends-nothing',
    mutation: 'A leader whose log is fully compacted does not send its snapshot.',
    source: 'openraft afd6508b',
    caughtBy: ['replication-progresses', 'liveness', 'no-needless-wait'],
    needs: ['snapshots', 'crash'],
    rarity: 'hard',
    classes: { core: PurgedLeaderSendsNothing },
  },
  {
    id: 'term-from-snapshot',
    mutation: 'A server replaces its current term with the term of the snapshot.',
    source: 'willemt/raft#118',
    caughtBy: ['term-monotonic', 'message-term'],
    needs: ['snapshots'],
    rarity: 'easy',
    classes: { core: TermFromSnapshot },
  },
];
