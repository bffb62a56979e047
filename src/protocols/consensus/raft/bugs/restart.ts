import { readDamageAsTorn, type NodeId } from '../../../../sim/index.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';
import { IGNORES_DAMAGE, IGNORES_FAILED_FSYNC } from '../../../kit/storage-bugs.ts';
import { KeyValueReplica } from '../key-value-replica.ts';
import { LogReplay, type SegmentHeader } from '../log-replay.ts';
import type { RaftMessage } from '../messages.ts';
import type { RaftClasses } from '../node.ts';
import { RaftStore, type HardState, type Snapshot } from '../storage.ts';

class StaleSegmentReplay extends LogReplay {
  protected override isStale(): boolean {
    return false;
  }
}

export class StaleSegmentStore extends RaftStore {
  protected override createReplay(snapshot: Snapshot | null): LogReplay {
    return new StaleSegmentReplay(snapshot);
  }
}

class OrphanSegmentReplay extends LogReplay {
  protected override mayRestartLog(header: SegmentHeader, snapshot: Snapshot | null): boolean {
    return (
      header.baseIndex === snapshot?.lastIncludedIndex &&
      header.baseTerm === snapshot.lastIncludedTerm
    );
  }
}

export class OrphanSegmentStore extends RaftStore {
  protected override createReplay(snapshot: Snapshot | null): LogReplay {
    return new OrphanSegmentReplay(snapshot);
  }
}

export class TermBehindLogStore extends RaftStore {
  protected override reconcileTerm(state: HardState): HardState {
    return state;
  }
}

class UnsyncedCleanUpStore extends RaftStore {
  override needsSync(): boolean {
    return false;
  }
}

class CoveredSegmentStore extends RaftStore {
  protected override findFirstKept(fresh: number): number {
    return fresh;
  }
}

class DamageIgnoringStore extends RaftStore {
  protected override readFile(file: string): readonly unknown[] {
    return readDamageAsTorn(this.disk, file);
  }
}

function withStore(Store: typeof RaftStore): Partial<RaftClasses> {
  return {
    core: class extends KeyValueReplica {
      protected override createStore(): RaftStore {
        return new Store(this.port, this.observer);
      }
    },
  };
}

class WipedServerRejoins extends KeyValueReplica {
  protected override acceptsMessages(): boolean {
    return true;
  }

  override step(from: NodeId, message: RaftMessage, replyTo?: number): void {
    if (!this.inert || message.type.endsWith('Reply') || message.type === 'ReadIndexRequest')
      super.step(from, message, replyTo);
  }
}

class IgnoresFailedFsync extends KeyValueReplica {
  protected override syncEnded(): void {
    super.syncEnded(null);
  }
}

const repeat = (fault: object, fromMs: number): Readonly<Record<string, unknown>>[] =>
  [0, 400, 800, 1_200].map((ms) => ({
    id: `fault-${fromMs + ms}`,
    at: `${fromMs + ms}ms`,
    mayMiss: true,
    ...fault,
  }));

const LOST_STATE = ['recovery-is-faithful', 'term-monotonic', 'leader-completeness'];

/** Bugs in the recovery from crashes and disk faults. */
export const restartBugs: readonly PlantedBug<RaftClasses>[] = [
  {
    id: 'replays-stale-segment',
    mutation: 'Recovery replays a log segment from before a power loss over newer entries.',
    source: 'an earlier version of this implementation',
    caughtBy: LOST_STATE,
    needs: ['unsynced: subset', 'several restarts within one fsync'],
    rarity: 'hard',
    classes: withStore(StaleSegmentStore),
    setup: {
      servers: 3,
      unsynced: 'subset',
      faults: [
        ...repeat({ kind: 'isolate', target: 'leader', for: '60ms' }, 350),
        ...repeat({ kind: 'crash-loop', target: 'leader', restarts: 4, for: '300ms' }, 400),
        { id: 'restart', at: '1900ms', kind: 'kill', target: 'servers', for: '10ms' },
      ],
    },
  },
  {
    id: 'orphan-segment-hides-log',
    mutation:
      'The segment of a snapshot that a power loss dropped makes recovery skip newer segments.',
    source: 'an earlier version of this implementation',
    caughtBy: LOST_STATE,
    needs: ['snapshots', 'syncsInFlight', 'two power losses'],
    rarity: 'hard',
    classes: withStore(OrphanSegmentStore),
    setup: { unsynced: 'subset', config: { snapshotEvery: 4, syncsInFlight: 4 }, byScript: true },
  },
  {
    id: 'term-behind-log',
    mutation: 'A server restarts in an earlier term than that of its last entry.',
    source: 'an earlier version of this implementation',
    caughtBy: ['recovery-is-faithful'],
    needs: ['unsynced: subset', 'power loss'],
    rarity: 'medium',
    classes: withStore(TermBehindLogStore),
    setup: {
      unsynced: 'subset',
      faults: [
        { id: 'stall', at: '50ms', kind: 'stalled-disk', target: 'n1', for: '600ms' },
        { id: 'outage', at: '600ms', kind: 'power-loss', target: 'n1', for: '10ms' },
      ],
    },
  },
  {
    id: 'old-segment-stays',
    mutation:
      'A restarted server deletes its old log segments only if a later write starts an fsync.',
    source: 'an earlier version of this implementation',
    caughtBy: ['state-bounded'],
    needs: ['a restart after the last write'],
    rarity: 'hard',
    classes: withStore(UnsyncedCleanUpStore),
    setup: { config: { syncsInFlight: 4 }, byScript: true },
  },
  {
    id: 'covered-segment-stays',
    mutation: 'A restarted server keeps its rewritten log segment, although a snapshot covers it.',
    source: 'an earlier version of this implementation',
    caughtBy: ['state-bounded'],
    needs: ['a snapshot before the first fsync after a restart'],
    rarity: 'hard',
    classes: withStore(CoveredSegmentStore),
    setup: { config: { snapshotEvery: 2 }, byScript: true },
  },
  {
    id: 'wiped-server-rejoins',
    mutation:
      'A server that lost its disk saves the term of a late reply, and takes part after its next restart.',
    source: 'an earlier version of this implementation',
    caughtBy: LOST_STATE,
    needs: ['disk loss', 'crash'],
    rarity: 'hard',
    classes: { core: WipedServerRejoins },
    setup: {
      faults: [{ id: 'wipe', at: '800ms', kind: 'disk-loss', target: 'leader', for: '1ms' }],
    },
  },
  { ...IGNORES_DAMAGE, caughtBy: LOST_STATE, classes: withStore(DamageIgnoringStore) },
  { ...IGNORES_FAILED_FSYNC, caughtBy: LOST_STATE, classes: { core: IgnoresFailedFsync } },
];
