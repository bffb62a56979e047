import { readDamageAsTorn, type Disk } from '../../../../sim/index.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';
import { IGNORES_DAMAGE, IGNORES_FAILED_FSYNC } from '../../../kit/storage-bugs.ts';
import type { ServerClasses } from '../node.ts';
import { Service } from '../service.ts';

class IgnoresDamage extends Service {
  protected override readLog(disk: Disk, file: string): readonly unknown[] {
    return readDamageAsTorn(disk, file);
  }
}

class IgnoresFailedFsync extends Service {
  override onSynced(token: number): void {
    super.onSynced(token, null);
  }
}

const caughtBy = ['conservation', 'balances-explained', 'one-outcome'];

export const storageBugs: readonly PlantedBug<ServerClasses>[] = [
  { ...IGNORES_DAMAGE, caughtBy, classes: { service: IgnoresDamage } },
  {
    ...IGNORES_FAILED_FSYNC,
    caughtBy: [...caughtBy, 'no-lost-reservation'],
    classes: { service: IgnoresFailedFsync },
  },
];
