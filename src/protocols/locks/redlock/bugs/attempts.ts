// Overview: Planted RedLock bugs for mutation testing, grouped by topic. Each is a subclass that
// overrides a rule of the client or the server.

import type { RedisRequest } from '../../../../redis/index.ts';
import { RedLock } from '../client/redlock.ts';
import type { RedlockClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

/** Sends SET NX and leaves the TTL to a second command, which may never be sent. */
class SetThenExpire extends RedLock {
  protected override setRequest(key: string, value: string): RedisRequest {
    return { type: 'Set', command: ['SET', key, value, 'NX'] };
  }
}

/** Reuses the value of the previous attempt, so its own leftover keys block the retry. */
class SelfBlockingRetry extends RedLock {
  #value: string | null = null;

  protected override newValue(): string {
    this.#value ??= super.newValue();
    return this.#value;
  }
}

class NoJitter extends RedLock {
  protected override retryDelayUs(): number {
    return this.config.retryDelayUs;
  }
}

class ClientIdAsValue extends RedLock {
  protected override newValue(): string {
    return this.env.name;
  }
}

const redlockPage = 'Redis documentation, Distributed Locks with Redis';

export const attemptBugs: readonly PlantedBug<RedlockClasses>[] = [
  {
    id: 'set-then-expire',
    mutation: 'sets the key and its TTL in two separate commands',
    source: 'laravel/horizon#1738, redis/redis-py#554',
    caughtBy: ['no-immortal-key'],
    needs: ['none'],
    rarity: 'easy',
    classes: { lock: SetThenExpire },
  },
  {
    id: 'self-blocking-retry',
    mutation: 'retries with the value of the previous attempt',
    source: 'mike-marcacci/node-redlock#369',
    caughtBy: ['owner-only-release'],
    needs: ['contention'],
    rarity: 'easy',
    classes: { lock: SelfBlockingRetry },
  },
  {
    id: 'no-jitter',
    mutation: 'retries after a fixed delay without jitter',
    source: `${redlockPage}, retry on failure`,
    caughtBy: ['coverage', 'liveness'],
    needs: ['contenders that start together on a network with uniform latency'],
    rarity: 'medium',
    classes: { lock: NoJitter },
  },
  {
    id: 'client-id-as-value',
    mutation: "uses the client's name as the lock value",
    source: redlockPage,
    caughtBy: ['owner-only-release'],
    needs: ['none'],
    rarity: 'medium',
    classes: { lock: ClientIdAsValue },
  },
];
