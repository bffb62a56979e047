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

/** A renewal that fails is the last one; with a watchdog the holder looks at no deadline of its own. */
class WatchdogDies extends RedLock {
  protected override extendedUntilUs(): number {
    return Infinity;
  }

  protected override renewsAfterFailure(): boolean {
    return false;
  }
}

/** Which locks are renewed stands in a map; a renewal that fails leaves its entry there, and the next lock of that name counts as renewed. */
class RenewalEntryLeft extends RedLock {
  readonly #left = new Set<string>();

  /** A holder whose lock is renewed looks at no deadline of its own. */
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

/** A renewal that comes too late takes the lock anew when nobody has it, and the holder never learns that somebody had. */
class RenewalTakesAnew extends RedLock {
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

  /** Only a lock that another has is lost. */
  protected override renewsAfterFailure(lock: Lock): boolean {
    this.endLock(lock);
    return false;
  }
}

/** `extend` made a new lock object, which nobody extends again; the holder works on with the old one. */
class StaleLockObject extends RedLock {
  protected override extendedUntilUs(): number {
    return Infinity;
  }
}

export const extensionBugs: readonly PlantedBug<RedlockClasses>[] = [
  {
    id: 'extend-recreates',
    mutation: 'an extension sets the key, whether or not it is still there and whose it is',
    source: 'leandromoreira/redlock-rb#36, samcook/RedLock.net#49',
    caughtBy: ['owner-only-release', 'mutual-exclusion-grant', 'mutual-exclusion-belief'],
    needs: ['extend: auto or watchdog', 'pause longer than the ttl'],
    rarity: 'medium',
    classes: { lock: ExtendRecreates },
  },
  {
    id: 'extend-by-minority',
    mutation: 'one node that extends is enough',
    source: 'go-redsync/redsync#71',
    caughtBy: ['belief-within-grant', 'mutual-exclusion-belief'],
    needs: ['extend: auto or watchdog', 'partition'],
    rarity: 'medium',
    classes: { lock: ExtendByMinority },
  },
  {
    id: 'extend-ignores-elapsed',
    mutation: 'counts the new time to live from the answers, without the drift margin',
    source: 'go-redsync/redsync#71',
    caughtBy: ['belief-within-grant'],
    needs: ['extend: auto', 'slow nodes', 'a hold up to the end'],
    rarity: 'medium',
    classes: { lock: ExtendIgnoresElapsed },
  },
  {
    id: 'extend-drops-ttl',
    mutation: 'extends by SET without PX, which takes the time to live away',
    source: 'Redis 7.0.15: PTTL is -1 after a plain SET',
    caughtBy: ['no-immortal-key'],
    needs: ['extend: auto or watchdog'],
    rarity: 'easy',
    classes: { lock: ExtendDropsTtl },
  },
  {
    id: 'watchdog-outlives-unlock',
    mutation: 'the watchdog goes on after the release',
    source: 'redisson/redisson#7272, #2714, #1626',
    caughtBy: ['owner-only-release', 'mutual-exclusion-effect', 'liveness'],
    needs: ['extend: watchdog'],
    rarity: 'medium',
    classes: { lock: WatchdogOutlivesUnlock },
  },
  {
    id: 'unbounded-extension',
    mutation: 'extends for as long as the holder lives, stuck or not',
    source: 'Redis documentation, Distributed Locks with Redis, extending the lock',
    caughtBy: ['bounded-extension'],
    needs: ['extend: auto', 'a holder that is stuck'],
    rarity: 'medium',
    classes: { lock: UnboundedExtension },
  },
  {
    id: 'watchdog-dies',
    mutation: 'the watchdog ends with the first renewal that fails, and the holder goes on',
    source: 'redisson/redisson#3194, #2515',
    caughtBy: ['belief-within-grant', 'mutual-exclusion-belief'],
    needs: ['extend: watchdog', 'a partition of the holder'],
    rarity: 'medium',
    classes: { lock: WatchdogDies },
  },
  {
    id: 'renewal-entry-left',
    mutation: 'after a renewal that failed, the next lock of the same name is never renewed',
    source: 'redisson/redisson#3194, #2515, #3712',
    caughtBy: ['belief-within-grant', 'mutual-exclusion-belief'],
    needs: ['extend: watchdog', 'a partition of the holder, which locks again'],
    rarity: 'medium',
    classes: { lock: RenewalEntryLeft },
  },
  {
    id: 'renewal-takes-anew',
    mutation:
      'a renewal takes a lock that has run out anew, and nobody learns that another had it in between',
    source: 'swarthy/redis-semaphore#175; samcook/RedLock.net#49',
    caughtBy: ['mutual-exclusion-belief', 'mutual-exclusion-effect', 'belief-within-grant'],
    needs: ['extend: watchdog', 'a pause longer than the ttl'],
    rarity: 'medium',
    classes: { lock: RenewalTakesAnew },
  },
  {
    id: 'stale-lock-object',
    mutation: 'the holder keeps the lock object from before the extension: it is extended once',
    source: 'mike-marcacci/node-redlock#103',
    caughtBy: ['belief-within-grant', 'mutual-exclusion-belief'],
    needs: ['extend: auto', 'a hold of more than two leases'],
    rarity: 'easy',
    classes: { lock: StaleLockObject },
  },
];
