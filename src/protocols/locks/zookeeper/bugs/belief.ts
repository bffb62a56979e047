import { ResourceNode } from '../../common/index.ts';
import { ConnectionStates, type ConnectionState } from '../client/connection-states.ts';
import { LockRecipe } from '../client/lock-recipe.ts';
import { nameOf } from '../paths.ts';
import { parseSequence } from '../queue-rules.ts';
import { Reentrant } from '../client/reentrant.ts';
import { ZkSession } from '../client/session.ts';
import type { ZookeeperClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class ExpiredHolderContinues extends LockRecipe {
  protected override losesLock(): boolean {
    return false;
  }
}

class UncheckedTokens extends ResourceNode {
  protected override isOlder(): boolean {
    return false;
  }
}

class RetryHidesExpiry extends ConnectionStates {
  override losesLock(state: ConnectionState): boolean {
    return state !== 'lost' && super.losesLock(state);
  }
}

class OldNodeReused extends LockRecipe {
  protected override isOwn(): boolean {
    return true;
  }
}

class TimerFromSuspension extends ConnectionStates {
  protected override deadlineUs(): number {
    return this.env.monotonicUs() + this.session.timeoutUs;
  }
}

class CountWithoutNode extends Reentrant {
  protected override mayReenter(): boolean {
    return true;
  }
}

class TokenIsSequence extends LockRecipe {
  protected override getToken(path: string): number {
    return parseSequence(nameOf(path));
  }
}

class HeartbeatStarved extends ZkSession {
  #busy = false;

  override *write(...args: Parameters<ZkSession['write']>): ReturnType<ZkSession['write']> {
    // The critical section, from create to delete, runs in the thread that sends the heartbeats.
    const [{ op }] = args;
    if (op === 'create') this.#busy = true;
    if (op === 'delete') this.#busy = false;
    return yield* super.write(...args);
  }

  protected override canHeartbeat(): boolean {
    return !this.#busy;
  }
}

/** Even correct code violates these if a paused or partitioned client outlives its grant. */
const BELIEFS = ['belief-within-grant', 'mutual-exclusion-belief'];

/** Bugs in a holder's assumptions about its lock's duration, its token and its session. */
export const beliefBugs: readonly PlantedBug<ZookeeperClasses>[] = [
  {
    id: 'expired-holder-goes-on',
    mutation: 'a holder ignores changes of its connection state',
    source: 'apache/curator#727',
    caughtBy: ['belief-within-grant', 'mutual-exclusion-belief'],
    needs: ['partition longer than the session timeout'],
    rarity: 'easy',
    classes: { recipe: ExpiredHolderContinues },
    setup: { config: { checkBelief: true }, breaks: BELIEFS },
  },
  {
    id: 'tokens-unchecked',
    mutation: 'the resource does not check fencing tokens',
    source: 'Kleppmann 2016',
    caughtBy: ['mutual-exclusion-effect', 'no-lost-update'],
    needs: ['a holder paused for longer than its session'],
    rarity: 'medium',
    classes: { resource: UncheckedTokens },
  },
  {
    id: 'retry-hides-expiry',
    mutation: 'the client library silently opens a new session, and the lock still counts as held',
    source: 'apache/accumulo#1086, vespa-engine/vespa#3340',
    caughtBy: ['belief-within-grant', 'mutual-exclusion-belief'],
    needs: ['expiry'],
    rarity: 'medium',
    classes: { states: RetryHidesExpiry },
    setup: { config: { checkBelief: true, onSuspended: 'deadline' }, breaks: BELIEFS },
  },
  {
    id: 'old-node-reused',
    mutation: 'adopts the znode of its previous session, which is about to be deleted',
    source: 'apache/curator#1121 (CURATOR-604), #1211',
    caughtBy: ['belief-within-grant', 'no-orphan', 'mutual-exclusion-belief'],
    needs: ['a lost response', 'an abandoned session', 'quick reconnect'],
    rarity: 'hard',
    classes: { recipe: OldNodeReused },
    setup: {
      config: { checkBelief: true, onSuspended: 'deadline' },
      byScript: true,
      breaks: BELIEFS,
    },
  },
  {
    id: 'timer-from-suspension',
    mutation:
      'measures the session timeout from the detected disconnect instead of the last response',
    source: "ZooKeeper programmer's guide, sessions; apache/curator, ConnectionStateManager",
    caughtBy: ['belief-within-grant', 'mutual-exclusion-belief'],
    needs: ['partition longer than the session timeout'],
    rarity: 'medium',
    classes: { states: TimerFromSuspension },
    setup: { config: { checkBelief: true, onSuspended: 'deadline' }, breaks: BELIEFS },
  },
  {
    id: 'count-without-node',
    mutation: 'reenters the lock based on a client-side count although the znode is gone',
    source: 'apache/curator#1193',
    caughtBy: ['mutual-exclusion-effect', 'no-lost-update', 'belief-within-grant'],
    needs: ['expiry'],
    rarity: 'easy',
    classes: { reentrant: CountWithoutNode },
  },
  {
    id: 'token-is-sequence',
    mutation: "uses the znode's sequence number as the fencing token",
    source: 'apache/curator, clean(): "so that sequence numbers get reset"',
    caughtBy: ['token-monotone'],
    needs: ['the parent znode is deleted and recreated'],
    rarity: 'medium',
    classes: { recipe: TokenIsSequence },
    setup: { config: { lock: 'mutex', downgrade: false, cleanParent: true, fence: 'czxid' } },
  },
  {
    id: 'heartbeat-starved',
    mutation: 'sends no heartbeats during the critical section',
    source: "ZooKeeper programmer's guide, sessions",
    caughtBy: ['belief-within-grant', 'mutual-exclusion-belief', 'liveness'],
    needs: ['a critical section longer than the session timeout'],
    rarity: 'medium',
    classes: { session: HeartbeatStarved },
    setup: {
      config: { downgrade: false, checkBelief: true, hold: ['1s', '4s'] },
      breaks: BELIEFS,
    },
  },
];
