import type { RedisRequest } from '../../../../redis/index.ts';
import type { Lock } from '../client/lock.ts';
import type { Ballot } from '../client/quorum-call.ts';
import { RedLock } from '../client/redlock.ts';
import type { RedlockClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class ExtendRecreates extends RedLock {
  protected override extendRequest(lock: Lock): RedisRequest {
    const { key, grant } = lock;
    if (this.keysOf(key).length > 1) return super.extendRequest(lock);
    return { type: 'Extend', command: ['SET', key, grant, 'PX', this.ttlText()] };
  }
}

class ExtendByMinority extends RedLock {
  protected override isExtended({ yes }: Ballot): boolean {
    return yes.length > 0;
  }
}

class ExtendIgnoresElapsed extends RedLock {
  protected override extendedUntilUs(): number {
    return this.clockUs() + this.ttlUs();
  }
}

class ExtendDropsTtl extends RedLock {
  protected override extendRequest({ key, grant }: Lock): RedisRequest {
    return { type: 'Extend', command: ['SET', key, grant, 'XX'] };
  }
}

class WatchdogOutlivesUnlock extends RedLock {
  protected override endLock(lock: Lock): void {
    super.endLock(lock);
    lock.over = false;
    lock.untilUs = Infinity;
  }

  protected override keepsAlive(): boolean {
    return true;
  }

  protected override extendRequest({ key, grant }: Lock): RedisRequest {
    const ttlMs = String(Math.floor(this.ttlUs() / 1_000));
    return { type: 'Extend', command: ['SET', key, grant, 'PX', ttlMs] };
  }
}

class UnboundedExtension extends RedLock {
  protected override keepsAlive(lock: Lock): boolean {
    return this.isHeld(lock);
  }
}

/** Stops renewing after one failure. The holder relies on the watchdog and checks no deadline. */
class WatchdogDies extends RedLock {
  protected override extendedUntilUs(): number {
    return Infinity;
  }

  protected override renewsAfterFailure(): boolean {
    return false;
  }
}

/**
 * Tracks renewed locks in a map and leaves the entry behind when a renewal fails. The next lock
 * with that name then appears to be renewed already.
 */
class RenewalEntryLeft extends RedLock {
  readonly #left = new Set<string>();

  /** A holder whose lock is renewed checks no deadline. */
  protected override grantedUntilUs(): number {
    return Infinity;
  }

  protected override extendedUntilUs(): number {
    return Infinity;
  }

  protected override startsRenewing({ key }: Lock): boolean {
    return !this.#left.has(key);
  }

  protected override renewsAfterFailure({ key }: Lock): boolean {
    this.#left.add(key);
    return false;
  }
}

/**
 * A late renewal reacquires the lock if it is free, so the holder never learns that another client
 * held it in between.
 */
class RenewalReacquires extends RedLock {
  protected override grantedUntilUs(): number {
    return Infinity;
  }

  protected override extendedUntilUs(): number {
    return Infinity;
  }

  protected override extendRequest({ key, grant }: Lock): RedisRequest {
    const command = ['EVALSHA', 'extend-or-take', '1', key, grant, this.ttlText()];
    return { type: 'Extend', command };
  }

  /** The lock counts as lost only if another client holds it. */
  protected override renewsAfterFailure(lock: Lock): boolean {
    this.endLock(lock);
    return false;
  }
}

/**
 * `extend` returns a new lock object that is never extended again. The holder keeps using the old
 * one.
 */
class StaleLockObject extends RedLock {
  protected override extendedUntilUs(): number {
    return Infinity;
  }
}

export const extensionBugs: readonly PlantedBug<RedlockClasses>[] = [
  {
    id: 'extend-recreates',
    mutation: 'an extension sets the key without checking that it exists or who owns it',
    source: 'leandromoreira/redlock-rb#36, samcook/RedLock.net#49',
    caughtBy: ['owner-only-release', 'mutual-exclusion-grant', 'mutual-exclusion-belief'],
    needs: ['extend: auto or watchdog', 'pause longer than the ttl'],
    rarity: 'medium',
    classes: { lock: ExtendRecreates },
  },
  {
    id: 'extend-by-minority',
    mutation: 'treats an extension as successful if one node accepts it',
    source: 'go-redsync/redsync#71',
    caughtBy: ['belief-within-grant', 'mutual-exclusion-belief'],
    needs: ['extend: auto or watchdog', 'partition'],
    rarity: 'medium',
    classes: { lock: ExtendByMinority },
  },
  {
    id: 'extend-ignores-elapsed',
    mutation: 'measures the new TTL from the responses and omits the drift margin',
    source: 'go-redsync/redsync#71',
    caughtBy: ['belief-within-grant'],
    needs: ['extend: auto', 'slow nodes', 'a hold that lasts until the lock expires'],
    rarity: 'medium',
    classes: { lock: ExtendIgnoresElapsed },
  },
  {
    id: 'extend-drops-ttl',
    mutation: 'extends with SET without PX, which removes the TTL',
    source: 'Redis 7.0.15: PTTL is -1 after a plain SET',
    caughtBy: ['no-immortal-key'],
    needs: ['extend: auto or watchdog'],
    rarity: 'easy',
    classes: { lock: ExtendDropsTtl },
  },
  {
    id: 'watchdog-outlives-unlock',
    mutation: 'the watchdog keeps renewing after the release',
    source: 'redisson/redisson#7272, #2714, #1626',
    caughtBy: ['owner-only-release', 'mutual-exclusion-effect', 'liveness'],
    needs: ['extend: watchdog'],
    rarity: 'medium',
    classes: { lock: WatchdogOutlivesUnlock },
  },
  {
    id: 'unbounded-extension',
    mutation: 'extends the lock for as long as the holder is running, even if it is stuck',
    source: 'Redis documentation, Distributed Locks with Redis, extending the lock',
    caughtBy: ['bounded-extension'],
    needs: ['extend: auto', 'a stuck holder'],
    rarity: 'medium',
    classes: { lock: UnboundedExtension },
  },
  {
    id: 'watchdog-dies',
    mutation: 'the watchdog stops after the first failed renewal while the holder keeps working',
    source: 'redisson/redisson#3194, #2515',
    caughtBy: ['belief-within-grant', 'mutual-exclusion-belief'],
    needs: ['extend: watchdog', 'a partition that isolates the holder'],
    rarity: 'medium',
    classes: { lock: WatchdogDies },
  },
  {
    id: 'renewal-entry-left',
    mutation: 'after a failed renewal, the next lock with the same name is never renewed',
    source: 'redisson/redisson#3194, #2515, #3712',
    caughtBy: ['belief-within-grant', 'mutual-exclusion-belief'],
    needs: ['extend: watchdog', 'a partition that isolates the holder, which then locks again'],
    rarity: 'medium',
    classes: { lock: RenewalEntryLeft },
  },
  {
    id: 'renewal-takes-anew',
    mutation:
      'a renewal reacquires an expired lock without noticing that another client held it in between',
    source: 'swarthy/redis-semaphore#175; samcook/RedLock.net#49',
    caughtBy: ['mutual-exclusion-belief', 'mutual-exclusion-effect', 'belief-within-grant'],
    needs: ['extend: watchdog', 'a pause longer than the ttl'],
    rarity: 'medium',
    classes: { lock: RenewalReacquires },
  },
  {
    id: 'stale-lock-object',
    mutation:
      'the holder keeps the lock object from before the extension, so the lock is extended only once',
    source: 'mike-marcacci/node-redlock#103',
    caughtBy: ['belief-within-grant', 'mutual-exclusion-belief'],
    needs: ['extend: auto', 'a hold longer than two TTLs'],
    rarity: 'easy',
    classes: { lock: StaleLockObject },
  },
];
