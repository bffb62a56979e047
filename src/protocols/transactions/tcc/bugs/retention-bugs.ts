import type { PlantedBug } from '../../../kit/protocol.ts';
import { TccCoordinator } from '../coordinator.ts';
import type { ServerClasses } from '../node.ts';
import type { CoordinatorRecord, FenceState } from '../records.ts';
import { Service } from '../service.ts';

class FinishedRequestRuns extends TccCoordinator {
  protected override isFinished(): boolean {
    return false;
  }
}

class NeverCompacts extends TccCoordinator {
  protected override countLiveEntries(): number {
    return Infinity;
  }
}

class WatermarksNotRestored extends TccCoordinator {
  protected override replay(records: readonly CoordinatorRecord[]): void {
    this.summary = undefined;
    super.replay(records.map((record) => ({ ...record, finished: undefined })));
  }
}

class SuspendedRowsStay extends Service {
  protected override isCompleted(state: FenceState): boolean {
    return state !== 'suspended' && super.isCompleted(state);
  }
}

const COPIES = { id: 'copies', at: '0s', kind: 'late', duplicate: '100%' };

/** Bugs in which a node keeps a record for ever, or drops it without a replacement. */
export const retentionBugs: readonly PlantedBug<ServerClasses>[] = [
  {
    id: 'finished-request-runs',
    mutation: 'The coordinator runs a late copy of a request whose outcome it has forgotten.',
    source: 'derived',
    caughtBy: ['balances-explained'],
    needs: ['a copy of a request that arrives after the next request'],
    rarity: 'easy',
    classes: { coordinator: FinishedRequestRuns },
    setup: { faults: [{ ...COPIES, types: ['Begin'], from: 'clients', delay: '500ms' }] },
  },
  {
    id: 'log-never-compacted',
    mutation: 'The coordinator keeps every log record, and replays them all at each restart.',
    source: 'a bug that this implementation had',
    caughtBy: ['state-bounded'],
    needs: ['nothing'],
    rarity: 'easy',
    classes: { coordinator: NeverCompacts },
  },
  {
    id: 'watermarks-not-restored',
    mutation:
      'A checkpoint drops the finished requests, but recovery omits the watermarks that reject their copies.',
    source: 'derived',
    caughtBy: ['balances-explained'],
    needs: ['a checkpoint', 'a restart of the coordinator', 'a late copy of a request'],
    rarity: 'hard',
    classes: { coordinator: WatermarksNotRestored },
    setup: {
      faults: [
        { ...COPIES, types: ['Begin'], from: 'clients', delay: '1s' },
        { id: 'restart', at: '1500ms', for: '50ms', kind: 'kill', target: 'coordinator' },
      ],
    },
  },
  {
    id: 'suspended-rows-stay',
    mutation: 'The clean-up never deletes the fence rows of empty rollbacks.',
    source: 'apache/incubator-seata#4180',
    caughtBy: ['state-bounded'],
    needs: ['an empty rollback', 'a short fenceRetention'],
    rarity: 'easy',
    classes: { service: SuspendedRowsStay },
    setup: { config: { fenceRetention: '11s', messageLifetime: '10s' } },
  },
];
