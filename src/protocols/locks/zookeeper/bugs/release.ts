import type { Task } from '../../../../sim/engine/env.ts';
import { LockRecipe } from '../client/lock-recipe.ts';
import type { ZookeeperClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class CreateReplyLost extends LockRecipe {
  protected override looksForOwnNode(): boolean {
    return false;
  }
}

class InterruptedAfterCreate extends LockRecipe {
  protected override leavesWhenInterrupted(): boolean {
    return false;
  }
}

class TimedOutWaiterStays extends LockRecipe {
  protected override leavesWhenLate(): boolean {
    return false;
  }
}

class ReleaseSwallowed extends LockRecipe {
  protected override retriesDelete(): boolean {
    return false;
  }
}

class DeletesByPath extends LockRecipe {
  /** Whatever session this client has by now. */
  protected override mayDelete(): boolean {
    return this.session.id !== 0;
  }

  protected override *leave(...args: Parameters<LockRecipe['leave']>): Task {
    while (this.session.id === 0) yield* this.env.sleep(20_000);
    yield* super.leave(...args);
  }
}

/** What is left behind: nodes that nobody knows of any more, or that are another's. */
export const releaseBugs: readonly PlantedBug<ZookeeperClasses>[] = [
  {
    id: 'create-reply-lost',
    mutation: 'creates another node when the answer to the first create was lost',
    source: 'samuel/go-zookeeper#229',
    caughtBy: ['no-orphan', 'liveness', 'watch-chain'],
    needs: ['connection loss'],
    rarity: 'medium',
    classes: { recipe: CreateReplyLost },
  },
  {
    id: 'interrupted-after-create',
    mutation: 'a contender that gives up while its node is being made leaves the node',
    source: 'apache/curator#583 (CURATOR-62)',
    caughtBy: ['no-orphan', 'liveness'],
    needs: ['a caller that gives up'],
    rarity: 'medium',
    classes: { recipe: InterruptedAfterCreate },
    // Where an answer takes longer than that nobody ever has the lock.
    setup: { config: { acquireTimeout: '10ms' }, breaks: ['liveness', 'no-lost-wakeup'] },
  },
  {
    id: 'timed-out-waiter-stays',
    mutation: 'a contender that has waited for too long leaves its node in the queue',
    source: 'apache/curator deletes it',
    caughtBy: ['no-orphan', 'liveness'],
    needs: ['contention'],
    rarity: 'easy',
    classes: { recipe: TimedOutWaiterStays },
    setup: { config: { acquireTimeout: '40ms' }, breaks: ['liveness', 'no-lost-wakeup'] },
  },
  {
    id: 'release-swallowed',
    mutation: 'a delete whose answer was lost is not sent again',
    source: 'apache/curator#1006, #1193; python-zk/kazoo#760',
    caughtBy: ['no-orphan', 'liveness'],
    needs: ['connection loss'],
    rarity: 'medium',
    classes: { recipe: ReleaseSwallowed },
  },
  {
    id: 'deletes-by-path',
    mutation:
      'deletes its path in whatever session it has by then, although others may have made it anew',
    source: 'derived',
    caughtBy: ['owner-only-release'],
    needs: ['names without a random part', 'the folder made anew', 'a lost session'],
    rarity: 'medium',
    classes: { recipe: DeletesByPath },
    // Without a random part a lost answer leaves a node, and a name made anew is taken for the old one.
    setup: {
      config: { guid: false, cleanParent: true },
      byScript: true,
      breaks: ['no-orphan', 'no-lost-update', 'read-write-exclusion', 'linearizable', 'liveness'],
    },
  },
];
