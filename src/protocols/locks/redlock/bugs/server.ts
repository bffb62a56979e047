import { RedisNode } from '../../../../redis/index.ts';
import type { RedlockClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class RestartForgets extends RedisNode {
  protected override recovered(): ReturnType<RedisNode['recovered']> {
    return [];
  }
}

/** Replies without waiting for the fsync, despite `aof: always`. */
class RepliesBeforeFsync extends RedisNode {
  protected override whenSafe(reply: () => void): void {
    super.whenSafe(() => undefined);
    reply();
  }
}

/** Serves requests again before the locks that it has forgotten have expired. */
class OpensTooEarly extends RedisNode {
  protected override silenceUs(): number {
    return Math.floor(super.silenceUs() / 10);
  }
}

class ExpiresOnlyOnAccess extends RedisNode {
  protected override expireOverdue(): void {
    // There is no active expiry: a key expires only when a command accesses it.
  }
}

const restarts = 'Redis documentation, Distributed Locks with Redis, crash recovery and fsync';

export const serverBugs: readonly PlantedBug<RedlockClasses>[] = [
  {
    id: 'restart-forgets',
    mutation: 'a restarted server loses all of its data',
    source: restarts,
    caughtBy: [
      'restart-keeps-keys',
      'mutual-exclusion-grant',
      'mutual-exclusion-belief',
      'belief-within-grant',
      'token-monotone',
      'fair-order',
    ],
    needs: ['one node that restarts'],
    rarity: 'easy',
    classes: { redis: RestartForgets },
  },
  {
    id: 'answer-before-fsync',
    mutation: 'the server replies before the write is fsynced',
    source: restarts,
    caughtBy: [
      'mutual-exclusion-grant',
      'mutual-exclusion-belief',
      'belief-within-grant',
      'token-monotone',
      'fair-order',
    ],
    needs: ['power loss'],
    rarity: 'medium',
    classes: { redis: RepliesBeforeFsync },
  },
  {
    id: 'opens-too-early',
    mutation: 'a server without persistence serves requests again before the TTL has passed',
    source: restarts,
    caughtBy: ['mutual-exclusion-grant', 'mutual-exclusion-belief', 'belief-within-grant'],
    needs: ['aof: off with a restart delay', 'one node that restarts'],
    rarity: 'medium',
    classes: { redis: OpensTooEarly },
  },
  {
    id: 'expires-when-asked',
    mutation: 'an expired key is not removed until a command accesses it',
    source: 'Redis documentation, EXPIRE: how Redis expires keys',
    caughtBy: ['expires-in-time'],
    needs: ['a lock that is never released'],
    rarity: 'easy',
    classes: { redis: ExpiresOnlyOnAccess },
  },
];
