// Overview: Planted ZooKeeper bugs for mutation testing, grouped by topic. Each is a subclass that
// overrides a rule of a lock recipe or the server.

import type { Task } from '../../../../sim/index.ts';
import { LockRecipe } from '../client/lock-recipe.ts';
import type { Numbered } from '../queue-rules.ts';
import type { Contender } from '../client/recipe.ts';
import type { ZookeeperClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class WatchEverybody extends LockRecipe {
  protected override watchesAll(): boolean {
    return true;
  }
}

class WatchTheLowest extends LockRecipe {
  protected override blocker(queue: readonly string[], position: number): string | null {
    return position === 0 ? null : queue[0]!;
  }
}

class NoRecheckWhenGone extends LockRecipe {
  protected override rechecksWhenGone(): boolean {
    return false;
  }
}

class WatchAfterCheck extends LockRecipe {
  /**
   * Checks that the predecessor exists, then sets the watch and ignores the result of that read.
   */
  protected override *watch(path: string, onEvent: () => void): Task<boolean> {
    const found = yield* this.session.read('Exists', path);
    if (found.status !== 'ok') return false;
    const set = yield* this.session.read('GetData', path, onEvent);
    return set.status !== 'ConnectionLoss';
  }
}

class EventMeansAcquired extends LockRecipe {
  protected override onPredecessorEvent(contender: Contender): void {
    this.granted(contender);
  }
}

class SortByFullName extends LockRecipe {
  protected override isBefore(a: Numbered, b: Numbered): boolean {
    return a.name < b.name;
  }
}

class WrongPredecessor extends LockRecipe {
  protected override blocker(queue: readonly string[], position: number): string | null {
    return position === 0 ? null : queue[Math.max(0, position - 2)]!;
  }
}

class SequenceOverflow extends LockRecipe {
  protected override isBefore(a: Numbered, b: Numbered): boolean {
    return a.sequence < b.sequence;
  }
}

class WatchOnce extends LockRecipe {
  protected override onPredecessorEvent(contender: Contender): void {
    this.env.spawn(this.check(contender, true));
  }

  protected override watchesAgain(): boolean {
    return false;
  }
}

class ResetOnEvent extends LockRecipe {
  protected override onPredecessorEvent(contender: Contender): void {
    this.env.spawn(this.#reset(contender));
  }

  *#reset(contender: Contender): Task {
    contender.phase = 'over';
    yield* this.leave(contender, () => undefined);
    this.retry(contender.request);
  }
}

const RECIPES = 'ZooKeeper recipes, Locks';

/** Bugs in the order of the queue and in the watches. */
export const queueBugs: readonly PlantedBug<ZookeeperClasses>[] = [
  {
    id: 'watch-everybody',
    mutation: 'every contender watches the list of children',
    source: RECIPES,
    caughtBy: ['watch-chain', 'no-herd'],
    needs: ['contention'],
    rarity: 'easy',
    classes: { recipe: WatchEverybody },
  },
  {
    id: 'watch-the-lowest',
    mutation: 'every contender watches the holder',
    source: RECIPES,
    caughtBy: ['watch-chain', 'no-herd'],
    needs: ['three contenders'],
    rarity: 'easy',
    classes: { recipe: WatchTheLowest },
  },
  {
    id: 'no-look-when-gone',
    mutation: 'waits for an event although the predecessor is already gone',
    source: 'apache/helix#44',
    caughtBy: ['no-lost-wakeup', 'liveness'],
    needs: ['a release between the list and the watch'],
    rarity: 'medium',
    classes: { recipe: NoRecheckWhenGone },
  },
  {
    id: 'watch-after-check',
    mutation: "checks the predecessor, then sets the watch and ignores that read's result",
    source: 'check-then-act',
    caughtBy: ['no-lost-wakeup', 'liveness'],
    needs: ['a release between the check and the watch'],
    rarity: 'medium',
    classes: { recipe: WatchAfterCheck },
  },
  {
    id: 'event-means-acquired',
    mutation: 'treats a watch event as acquiring the lock',
    source: RECIPES,
    caughtBy: ['mutual-exclusion-grant', 'mutual-exclusion-belief', 'first-come-first-served'],
    needs: ['a contender in the middle of the queue crashes'],
    rarity: 'medium',
    classes: { recipe: EventMeansAcquired },
  },
  {
    id: 'sort-by-full-name',
    mutation: 'sorts the queue by full name, which starts with a random prefix',
    source: 'apache/curator, fixForSorting',
    caughtBy: ['mutual-exclusion-grant', 'watch-chain', 'mutual-exclusion-belief'],
    needs: ['contention'],
    rarity: 'easy',
    classes: { recipe: SortByFullName },
  },
  {
    id: 'wrong-predecessor',
    mutation: 'watches the contender before its predecessor',
    source: 'ZOOKEEPER-3162, apache/zookeeper#662',
    caughtBy: ['watch-chain', 'no-lost-wakeup', 'no-herd', 'liveness'],
    needs: ['three contenders'],
    rarity: 'medium',
    classes: { recipe: WrongPredecessor },
  },
  {
    id: 'sequence-overflow',
    mutation:
      'compares sequence numbers without handling the overflow of the signed 32-bit counter',
    source: "ZooKeeper programmer's guide, sequence nodes",
    caughtBy: ['mutual-exclusion-grant', 'watch-chain', 'mutual-exclusion-belief'],
    needs: ['2147483648 creates under one parent'],
    rarity: 'hard',
    classes: { recipe: SequenceOverflow },
    setup: { config: { firstSequence: 2_147_483_640 }, byScript: true },
  },
  {
    id: 'watch-once',
    mutation: 'treats a one-shot watch as permanent',
    source: "ZooKeeper programmer's guide, watches",
    caughtBy: ['no-lost-wakeup', 'liveness'],
    needs: ['two changes: an earlier waiter gives up or crashes'],
    rarity: 'medium',
    classes: { recipe: WatchOnce },
  },
  {
    id: 'reset-on-event',
    mutation:
      'leaves and rejoins the queue on every event, which triggers an event for the next waiter',
    source: 'apache/curator#430',
    caughtBy: ['liveness', 'traffic-bounded'],
    needs: ['continuous contention'],
    rarity: 'hard',
    classes: { recipe: ResetOnEvent },
    setup: { byScript: true },
  },
];
