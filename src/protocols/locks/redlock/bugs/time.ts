import type { RedisRequest } from '../../../../redis/index.ts';
import { RedLock } from '../client/redlock.ts';
import type { RedlockClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class ValidityNeverChecked extends RedLock {
  protected override isValid(): boolean {
    return true;
  }
}

class ClockReadTooLate extends RedLock {
  protected override validityUs(): number {
    return this.ttlUs() - this.driftUs();
  }
}

class NoDriftMargin extends RedLock {
  protected override driftUs(): number {
    return 0;
  }
}

class WallClock extends RedLock {
  protected override clockUs(): number {
    return this.env.wallUs();
  }
}

class SecondsForMilliseconds extends RedLock {
  protected override setRequest(key: string, value: string): RedisRequest {
    const ttl = String(Math.max(1, Math.floor(this.ttlUs() / 1_000_000)));
    return { type: 'Set', command: ['SET', key, value, 'NX', 'PX', ttl] };
  }
}

/** Converts the TTL's unit again on a retry, which multiplies it by 1,000. */
class LeaseRescaled extends RedLock {
  #tries = 0;

  protected override newValue(): string {
    this.#tries += 1;
    return super.newValue();
  }

  protected override ttlUs(): number {
    return super.ttlUs() * (this.#tries > 1 ? 1_000 : 1);
  }
}

/**
 * Requests a short lease and extends it after locking all nodes. By then the first lease may have
 * expired.
 */
class LeaseShorterThanAcquisition extends RedLock {
  protected override setRequest(key: string, value: string): RedisRequest {
    const leaseMs = String(Math.floor(this.config.nodeTimeoutUs / 1_000) + 1);
    const { type, command } = super.setRequest(key, value);
    return { type, command: [...command.slice(0, -1), leaseMs] };
  }

  protected override decide(...[attempt, ballot, then]: Parameters<RedLock['decide']>): void {
    const { key, value } = attempt;
    this.callAll({
      request: () => this.extendRequest({ key, grant: value }),
      isYes: () => true,
      then: () => {
        super.decide(attempt, ballot, then);
      },
    });
  }
}

const redlockPage = 'Redis documentation, Distributed Locks with Redis';

export const timeBugs: readonly PlantedBug<RedlockClasses>[] = [
  {
    id: 'validity-never-checked',
    mutation: 'returns the lock regardless of how long it took to acquire',
    source: 'mike-marcacci/node-redlock#296',
    caughtBy: ['validity-at-return'],
    needs: ['slow nodes'],
    rarity: 'easy',
    classes: { lock: ValidityNeverChecked },
  },
  {
    id: 'clock-read-too-late',
    mutation: 'reads the start time after the nodes have responded',
    source: `${redlockPage}, step 1`,
    caughtBy: ['validity-at-return', 'belief-within-grant'],
    needs: ['a slow node'],
    rarity: 'medium',
    classes: { lock: ClockReadTooLate },
  },
  {
    id: 'no-drift-margin',
    mutation: 'subtracts no margin for clock drift',
    source: redlockPage,
    caughtBy: ['belief-within-grant', 'validity-at-return', 'mutual-exclusion-belief'],
    needs: ['nodes whose clocks run fast', 'a hold that lasts until the lock expires'],
    rarity: 'hard',
    classes: { lock: NoDriftMargin },
  },
  {
    id: 'wall-clock-for-validity',
    mutation: 'measures the elapsed and the remaining time on the wall clock',
    source: 'Kleppmann 2016',
    caughtBy: ['belief-within-grant', 'validity-at-return', 'mutual-exclusion-belief'],
    needs: ["the client's clock is set back"],
    rarity: 'medium',
    classes: { lock: WallClock },
  },
  {
    id: 'ttl-in-seconds',
    mutation: 'sends the TTL in seconds where milliseconds are expected',
    source: 'kent8192/reinhardt-web#736',
    caughtBy: ['validity-at-return'],
    needs: ['none'],
    rarity: 'easy',
    classes: { lock: SecondsForMilliseconds },
  },
  {
    id: 'lease-rescaled-per-retry',
    mutation: 'converts the unit of the TTL again on every retry',
    source: 'derived; redisson RedissonMultiLock, unit.toMillis within the loop',
    caughtBy: ['no-immortal-key'],
    needs: ['contention'],
    rarity: 'easy',
    classes: { lock: LeaseRescaled },
  },
  {
    id: 'lease-shorter-than-acquisition',
    mutation: 'locks each node with a short lease and extends it only after locking all of them',
    source: 'redisson/redisson#624, #2172',
    caughtBy: ['validity-at-return', 'belief-within-grant', 'mutual-exclusion-belief'],
    needs: ['contact: sequential', 'a slow node'],
    rarity: 'medium',
    classes: { lock: LeaseShorterThanAcquisition },
  },
];
