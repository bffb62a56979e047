import { readDamageAsTorn, type Disk } from '../../../../sim/index.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';
import { IGNORES_DAMAGE, IGNORES_FAILED_FSYNC } from '../../../kit/storage-bugs.ts';
import type { CommitClasses } from '../node.ts';
import { Participant } from '../participant.ts';

class IgnoresDamage extends Participant {
  protected override readLog(disk: Disk, file: string): readonly unknown[] {
    return readDamageAsTorn(disk, file);
  }
}

class IgnoresFailedFsync extends Participant {
  override onSynced(token: number): void {
    super.onSynced(token, null);
  }
}

const caughtBy = ['conservation', 'promise-kept', 'agreement', 'stability'];

export const storageBugs: readonly PlantedBug<CommitClasses>[] = [
  { ...IGNORES_DAMAGE, caughtBy, classes: { participant: IgnoresDamage } },
  { ...IGNORES_FAILED_FSYNC, caughtBy, classes: { participant: IgnoresFailedFsync } },
];
