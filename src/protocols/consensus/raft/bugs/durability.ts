import type { NodeId } from '../../../../sim/index.ts';
import { KeyValueMachine, type ApplyResult, type Command } from '../../key-value/index.ts';
import { KeyValueReplica } from '../key-value-replica.ts';
import type { Entry } from '../entry.ts';
import type { RaftMessage } from '../messages.ts';
import { RaftStore } from '../storage.ts';
import type { RaftClasses } from '../node.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class AckBeforeSync extends KeyValueReplica {
  override sendWhenDurable(to: NodeId, message: RaftMessage): void {
    if (message.type === 'AppendEntriesReply') this.transmit(to, message);
    else super.sendWhenDurable(to, message);
  }
}

class LateSyncMarksNewEntries extends KeyValueReplica {
  protected override forgetDurable(): void {
    // Bug: an earlier fsync is assumed to cover new entries at the same indexes.
  }
}

/** Persists the term without the vote in every even term. */
class ForgetfulStore extends RaftStore {
  override saveHardState(term: number, votedFor: NodeId | null): void {
    super.saveHardState(term, term % 2 === 0 ? null : votedFor);
  }
}

class VoteLostOnDisk extends KeyValueReplica {
  protected override createStore(): RaftStore {
    return new ForgetfulStore(this.port, this.observer);
  }
}

class LocalClockInApply extends KeyValueReplica {
  protected override applyEntry(entry: Entry): ApplyResult {
    const command = entry.command as Command | null;
    if (command?.f !== 'write' || typeof command.value !== 'number') return super.applyEntry(entry);
    const value = command.value + (this.port.wallUs() % 2);
    return super.applyEntry({ ...entry, command: { ...command, value } });
  }
}

class AppliesTwiceAfterRestart extends KeyValueReplica {
  override start(): void {
    super.start();
    // Bug: the persisted applied index is one behind the persisted state.
    if (this.lastApplied > 0) this.lastApplied -= 1;
  }
}

class NoDedupMachine extends KeyValueMachine {
  protected override isDuplicate(): boolean {
    return false;
  }
}

class NoDedup extends KeyValueReplica {
  protected override createMachine(): KeyValueMachine {
    return new NoDedupMachine(this.config.sessionExpiryUs);
  }
}

/** Bugs in stable storage and in applying entries (Raft Figure 2). */
export const durabilityBugs: readonly PlantedBug<RaftClasses>[] = [
  {
    id: 'ack-before-sync',
    mutation: 'A follower acknowledges entries before they are synced to disk.',
    source: 'dragonboat#201, tikv#994',
    caughtBy: ['promise-after-durable', 'committed-on-durable-quorum', 'leader-completeness'],
    needs: ['power loss of a majority'],
    rarity: 'medium',
    classes: { core: AckBeforeSync },
  },
  {
    id: 'late-sync-marks-new-entries',
    mutation: 'A slow fsync of overwritten entries marks their replacements as durable.',
    source: 'etcd async_storage_writes_append_aba_race, openraft 2af491fb',
    caughtBy: ['promise-after-durable', 'committed-on-durable-quorum'],
    needs: ['slow disk', 'partition'],
    rarity: 'hard',
    classes: { core: LateSyncMarksNewEntries },
  },
  {
    id: 'vote-lost-on-disk',
    mutation: 'In every second term, the term is persisted without the vote.',
    source: 'hashicorp/raft#661',
    caughtBy: ['promise-after-durable', 'one-vote-a-term'],
    needs: ['crash'],
    rarity: 'medium',
    classes: { core: VoteLostOnDisk },
  },
  {
    id: 'local-clock-in-apply',
    mutation: 'The state machine reads the local clock.',
    source: 'Raft §2: state machines are deterministic',
    caughtBy: ['deterministic-apply', 'linearizable'],
    needs: [],
    rarity: 'easy',
    classes: { core: LocalClockInApply },
  },
  {
    id: 'applies-twice-after-restart',
    mutation:
      'The applied index is persisted separately from the state, so an entry is reapplied after a restart.',
    source: 'etcd#13514, etcd#13967',
    caughtBy: ['apply-in-order', 'state-ordering'],
    needs: ['crash', 'snapshots'],
    rarity: 'medium',
    classes: { core: AppliesTwiceAfterRestart },
  },
  {
    id: 'no-dedup',
    mutation: 'A retried command is applied again.',
    source: 'sofa-jraft#1014, fluree#1839',
    caughtBy: ['exactly-once', 'linearizable', 'deterministic-apply'],
    needs: ['client timeouts'],
    rarity: 'easy',
    classes: { core: NoDedup },
  },
];
