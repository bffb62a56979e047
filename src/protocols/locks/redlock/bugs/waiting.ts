import type { RedisRequest } from '../../../../redis/index.ts';
import { RedLock } from '../client/redlock.ts';
import type { RedlockClasses } from '../classes.ts';
import type { BugSetup, PlantedBug } from '../../../kit/protocol.ts';

class WaitsWithoutTimeout extends RedLock {
  protected override maxWaitUs(): number {
    return Infinity;
  }
}

class SubscribesTooLate extends RedLock {
  protected override retriesAfterSubscribing(): boolean {
    return false;
  }
}

class NotificationIgnored extends RedLock {
  override onPublished(): void {}
}

class ReleaseNotPublished extends RedLock {
  protected override releaseRequest(key: string, value: string): RedisRequest {
    return { type: 'Release', command: ['EVALSHA', 'release', '1', key, value] };
  }
}

const NOTIFIED: BugSetup = {
  serverNames: ['redis', 'store'],
  config: { aof: 'always', wait: 'notify', ttl: '1s', allowEven: true, checkBelief: false },
  nemesis: 'clients',
};

export const waitingBugs: readonly PlantedBug<RedlockClasses>[] = [
  {
    id: 'waits-for-news-alone',
    mutation: 'waits for the release notification without a timeout',
    source:
      'Redis documentation, Pub/Sub: at-most-once delivery; Redisson waits at most for the remaining TTL',
    caughtBy: ['liveness', 'expectations-met'],
    needs: ['wait: notify', 'a server that restarts and loses its subscriptions', 'contention'],
    rarity: 'easy',
    classes: { lock: WaitsWithoutTimeout },
    setup: {
      serverNames: ['redis', 'store'],
      config: {
        aof: 'always',
        wait: 'notify',
        retryCount: -1,
        ttl: '1s',
        allowEven: true,
        checkBelief: false,
      },
      nemesis: 'crashes',
    },
  },
  {
    id: 'subscribes-too-late',
    mutation: 'waits after subscribing without checking whether the lock was already released',
    source: 'Redisson, RedissonLock.lock: retries after subscribing',
    caughtBy: ['no-missed-news'],
    needs: ['wait: notify', 'contention'],
    rarity: 'easy',
    classes: { lock: SubscribesTooLate },
    setup: NOTIFIED,
  },
  {
    id: 'notification-ignored',
    mutation: 'ignores release notifications, and waits until the lock would have expired',
    source: 'redisson/redisson#5761',
    caughtBy: ['no-lost-wakeup'],
    needs: ['wait: notify', 'contention'],
    rarity: 'easy',
    classes: { lock: NotificationIgnored },
    setup: NOTIFIED,
  },
  {
    id: 'release-not-published',
    mutation: 'releases a lock without notifying its waiters',
    source: 'Redisson, RedissonLock.unlock: publishes in the release script',
    caughtBy: ['no-lost-wakeup'],
    needs: ['wait: notify', 'contention'],
    rarity: 'easy',
    classes: { lock: ReleaseNotPublished },
    setup: NOTIFIED,
  },
];
