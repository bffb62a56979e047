import { ResourceNode } from '../common/index.ts';
import { RedisNode } from '../../../redis/index.ts';
import type { RedLockClass } from './client/client.ts';
import { FairLock } from './client/fair-lock.ts';
import { RedLock } from './client/redlock.ts';

/** The classes that planted bugs may replace. */
export interface RedlockClasses {
  readonly lock: RedLockClass;
  /** Used instead of `lock` with `fair: true`. */
  readonly fairLock: RedLockClass;
  readonly resource: typeof ResourceNode;
  readonly redis: typeof RedisNode;
}

export const CORRECT: RedlockClasses = {
  lock: RedLock,
  fairLock: FairLock,
  resource: ResourceNode,
  redis: RedisNode,
};
