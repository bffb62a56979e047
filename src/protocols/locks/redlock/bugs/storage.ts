import { AppendOnlyFile, RedisNode, type AofMode } from '../../../../redis/index.ts';
import { dropTornTail, readDamageAsTorn, type Disk, type NodeEnv } from '../../../../sim/index.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';
import { IGNORES_DAMAGE, IGNORES_FAILED_FSYNC } from '../../../kit/storage-bugs.ts';
import type { RedlockClasses } from '../classes.ts';

export class AppendsAfterHole extends AppendOnlyFile {
  protected override replaceFile(disk: Disk, file: string): void {
    disk.truncate(file, dropTornTail(disk.read(file)).length);
  }
}

class IgnoresDamage extends AppendOnlyFile {
  protected override readFile(disk: Disk, file: string): readonly unknown[] {
    return readDamageAsTorn(disk, file);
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
