import { AppendOnlyFile, RedisNode, type AofMode } from '../../../../redis/index.ts';
import {
  dropTornTail,
  readDamageAsTorn,
  readUndamaged,
  recoverLog,
  type Disk,
  type NodeEnv,
} from '../../../../sim/index.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';
import { IGNORES_DAMAGE, IGNORES_FAILED_FSYNC } from '../../../kit/storage-bugs.ts';
import type { RedlockClasses } from '../classes.ts';

export class AppendsAfterHole extends AppendOnlyFile {
  protected override recoverFile<R>(
    disk: Disk,
    file: string,
    fold: (records: readonly R[]) => R,
  ): R {
    const records = dropTornTail(readUndamaged(disk, file)) as readonly R[];
    if (disk.read(file).length > 0) disk.truncate(file, records.length);
    return fold(records);
  }
}

class IgnoresDamage extends AppendOnlyFile {
  protected override recoverFile<R>(
    disk: Disk,
    file: string,
    fold: (records: readonly R[]) => R,
  ): R {
    return recoverLog(disk, file, fold, readDamageAsTorn);
  }
}

export class IgnoresFailedFsync extends AppendOnlyFile {
  override onSynced(token: number): void {
    super.onSynced(token, null);
  }
}

function withFile(File: typeof AppendOnlyFile): Partial<RedlockClasses> {
  return {
    redis: class extends RedisNode {
      protected override createAppendOnlyFile(env: NodeEnv, mode: AofMode): AppendOnlyFile {
        return new File(env, mode);
      }
    },
  };
}

const caughtBy = [
  'token-monotone',
  'mutual-exclusion-grant',
  'mutual-exclusion-belief',
  'belief-within-grant',
  'fair-order',
];

export const storageBugs: readonly PlantedBug<RedlockClasses>[] = [
  {
    ...IGNORES_FAILED_FSYNC,
    id: 'appends-after-hole',
    mutation:
      'after a failed fsync, the restarted server appends to a file that has a hole on disk',
    source: 'an earlier version of this implementation',
    caughtBy,
    classes: withFile(AppendsAfterHole),
  },
  { ...IGNORES_DAMAGE, caughtBy, classes: withFile(IgnoresDamage) },
  { ...IGNORES_FAILED_FSYNC, caughtBy, classes: withFile(IgnoresFailedFsync) },
];
