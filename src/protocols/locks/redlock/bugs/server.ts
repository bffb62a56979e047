import { RedisNode } from '../../../../redis/index.ts';
import type { RedlockClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class RestartForgets extends RedisNode {
  protected override recovered(): ReturnType<RedisNode['recovered']> {
    return [];
  }
}

/** With aof: always: the answer does not wait for the disk. */
class AnswersBeforeFsync extends RedisNode {
  protected override whenSafe(answer: () => void): void {
    super.whenSafe(() => undefined);
    answer();
  }
}

/** Back before the leases that it has forgotten are over. */
class OpensTooEarly extends RedisNode {
  protected override silenceUs(): number {
    return Math.floor(super.silenceUs() / 10);
  }
}

class ExpiresWhenAsked extends RedisNode {
  protected override expireOverdue(): void {
    // A key goes only when a command meets it.
  }
}

const restarts = 'Redis documentation, Distributed Locks with Redis, crash recovery and fsync';

export const serverBugs: readonly PlantedBug<RedlockClasses>[] = [
  {
    id: 'restart-forgets',
    mutation: 'a restarted server has kept nothing',
    source: restarts,
    caughtBy: [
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
    mutation: 'the server answers before its disk has what it answers',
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
    classes: { redis: AnswersBeforeFsync },
  },
  {
    id: 'opens-too-early',
    mutation: 'a server without a disk answers again before the time to live has passed',
    source: restarts,
    caughtBy: ['mutual-exclusion-grant', 'mutual-exclusion-belief', 'belief-within-grant'],
    needs: ['aof: off with a restart delay', 'one node that restarts'],
    rarity: 'medium',
    classes: { redis: OpensTooEarly },
  },
  {
    id: 'expires-when-asked',
    mutation: 'a key whose time is over stays until somebody asks for it',
    source: 'Redis documentation, EXPIRE: how Redis expires keys',
    caughtBy: ['expires-in-time'],
    needs: ['a lock that nobody releases'],
    rarity: 'easy',
    classes: { redis: ExpiresWhenAsked },
  },
];
