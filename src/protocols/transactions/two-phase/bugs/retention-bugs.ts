import type { PlantedBug } from '../../../kit/protocol.ts';
import { Coordinator } from '../coordinator.ts';
import type { CommitClasses } from '../node.ts';
import { Participant } from '../participant.ts';

class FinishedRequestRuns extends Coordinator {
  protected override isFinished(): boolean {
    return false;
  }
}

class NeverCompacts extends Coordinator {
  protected override countLiveEntries(): number {
    return Infinity;
  }
}

class EndedBranchesStay extends Participant {
  protected override forgetFinished(): void {
    // Bug: nothing tells the resource manager when an outcome is no longer needed.
  }
}

class ForgottenBranchReopens extends Participant {
  protected override isForgotten(): boolean {
    return false;
  }
}

const COPIES = { id: 'copies', at: '0s', kind: 'late', duplicate: '100%' };

/** Bugs in which a node keeps a record for ever, or drops it without a replacement. */
export const retentionBugs: readonly PlantedBug<CommitClasses>[] = [
  {
    id: 'finished-request-runs',
    mutation: 'The coordinator runs a late copy of a request whose outcome it has forgotten.',
    source: 'derived',
    caughtBy: ['once-per-request', 'linearizable'],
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
    id: 'ended-branches-stay',
    mutation: 'A resource manager remembers every branch and request for ever.',
    source: 'a bug that this implementation had',
    caughtBy: ['state-bounded'],
    needs: ['nothing'],
    rarity: 'easy',
    classes: { participant: EndedBranchesStay },
  },
  {
    id: 'forgotten-branch-reopens',
    mutation: 'A resource manager treats a branch that it has forgotten as a new one.',
    source: 'derived',
    caughtBy: ['no-orphan', 'two-phase-locking', 'agreement', 'conservation'],
    needs: ['a late copy of the work'],
    rarity: 'easy',
    classes: { participant: ForgottenBranchReopens },
    setup: { faults: [{ ...COPIES, types: ['Work', 'Prepare'], delay: '500ms' }] },
  },
];
