import type { Task } from '../../../../sim/index.ts';
import { LockRecipe } from '../client/lock-recipe.ts';
import { lockPath, parseKind } from '../queue-rules.ts';
import type { Contender } from '../client/recipe.ts';
import { Semaphore } from '../client/semaphore.ts';
import type { ZookeeperClasses } from '../classes.ts';
import type { PlantedBug } from '../../../kit/protocol.ts';

class ReaderWaitsForLaterWriters extends LockRecipe {
  protected override blocker(queue: readonly string[], position: number): string | null {
    const name = queue[position]!;
    if (parseKind(name) !== 'read') return super.blocker(queue, position);
    return queue.findLast((name) => parseKind(name) !== 'read') ?? null;
  }
}

class ReaderUpgrades extends LockRecipe {
  /** A writer acquires the read lock first, and requests the write lock while still holding it. */
  override acquire(key: string, then: (lock: Contender | null) => void): void {
    if (this.config.lock !== 'read-write') {
      super.acquire(key, then);
      return;
    }
    this.acquireShared(key, (read) => {
      if (read === null) then(null);
      else
        super.acquire(key, (write) => {
          this.release(read, () => undefined);
          then(write);
        });
    });
  }
}

class ReaderWaitsForReader extends LockRecipe {
  protected override blocker(queue: readonly string[], position: number): string | null {
    return queue[position - 1] ?? null;
  }
}

class DowngradeByRelease extends LockRecipe {
  override downgrade(writer: Contender, then: (reader: Contender | null) => void): void {
    this.release(writer, () => {
      this.retry(this.readerFrom(writer, then));
    });
  }

  /** The write lock is already released, so the reader queues like any other. */
  protected override getFixedSequence(): string | null {
    return null;
  }
}

class DowngradeAtTheEnd extends LockRecipe {
  /**
   * The reader queues behind later arrivals, but is granted because its client holds the write
   * lock.
   */
  protected override getFixedSequence(): string | null {
    return null;
  }

  protected override *check(contender: Contender, again = false): Task {
    const { from } = contender.request;
    if (from !== null && this.isHeld(from)) this.granted(contender);
    else yield* super.check(contender, again);
  }
}

class CountThenCreate extends Semaphore {
  /** Counts the leases and creates one if a permit is free, without holding the mutex. */
  override acquire(key: string, then: (lock: Contender | null) => void): void {
    const folder = `${lockPath(key)}/leases`;
    this.env.spawn(
      this.#race(this.createRequest(folder, 'leas', { key, shared: true, then }), folder),
    );
  }

  *#race(request: Parameters<Semaphore['retry']>[0], folder: string): Task {
    while (!this.isLate(request)) {
      const list = yield* this.session.read('GetChildren', folder);
      const leases = list.status === 'ok' ? (list.value as readonly string[]) : [];
      if (list.status !== 'ConnectionLoss' && leases.length < this.config.permits) {
        const node = yield* this.createNode(request);
        if (node !== null) {
          this.granted(this.contend(request, node));
          return;
        }
      }
      yield* this.env.sleep(20_000);
    }
    this.drop(request);
  }
}

class MutexLeft extends Semaphore {
  protected override releasesMutex(lease: Contender | null): boolean {
    return lease !== null;
  }
}

const SHARED = { lock: 'read-write', fence: 'none', checkBelief: false };
const DOWNGRADE = { ...SHARED, downgrade: true };
const SEMAPHORE = {
  lock: 'semaphore',
  fence: 'none',
  checkBelief: false,
  downgrade: false,
  revokeAfter: 'never',
};
/**
 * A paused or partitioned writer may write after its session expires. Only fencing prevents that.
 */
const UNFENCED = ['mutual-exclusion-effect', 'no-lost-update', 'linearizable'];

/** Bugs in locks with several holders: read-write locks and semaphores. */
export const sharedBugs: readonly PlantedBug<ZookeeperClasses>[] = [
  {
    id: 'reader-waits-for-later-writers',
    mutation: 'a reader also waits for later writers, which are waiting for that reader',
    source: 'python-zk/kazoo#649',
    caughtBy: ['watch-chain', 'no-lost-wakeup', 'liveness'],
    needs: ['a reader between two writers'],
    rarity: 'medium',
    classes: { recipe: ReaderWaitsForLaterWriters },
    setup: { config: SHARED },
  },
  {
    id: 'reader-upgrades',
    mutation: 'requests the write lock while holding the read lock, and deadlocks on itself',
    source: 'apache/curator, InterProcessReadWriteLock',
    caughtBy: ['liveness', 'no-lost-wakeup', 'expectations-met'],
    needs: [],
    rarity: 'easy',
    classes: { recipe: ReaderUpgrades },
    setup: { config: SHARED },
  },
  {
    id: 'reader-waits-for-reader',
    mutation: 'a reader waits for its predecessor even if that is a reader',
    source: 'ZooKeeper recipes, Shared Locks',
    caughtBy: ['watch-chain', 'no-lost-wakeup'],
    needs: ['two readers'],
    rarity: 'easy',
    classes: { recipe: ReaderWaitsForReader },
    setup: { config: SHARED },
  },
  {
    id: 'downgrade-by-release',
    mutation: 'downgrades by releasing the write lock before acquiring the read lock',
    source: 'apache/curator, InterProcessReadWriteLock, lock downgrading',
    caughtBy: ['downgrade-keeps-the-write'],
    needs: ['a writer behind a writer'],
    rarity: 'easy',
    classes: { recipe: DowngradeByRelease },
    setup: { config: DOWNGRADE },
  },
  {
    id: 'downgrade-at-the-end',
    mutation: 'a downgraded reader queues behind the writers that arrived in the meantime',
    source: 'CURATOR-621; apache/curator#445',
    caughtBy: ['read-write-exclusion', 'mutual-exclusion-grant', 'downgrade-keeps-the-write'],
    needs: ['a writer behind a writer'],
    rarity: 'easy',
    classes: { recipe: DowngradeAtTheEnd },
    setup: { config: DOWNGRADE },
  },
  {
    id: 'count-then-create',
    mutation: 'counts the leases and then creates its own, without holding the mutex',
    source: 'check-then-act',
    caughtBy: ['no-more-than-permits'],
    needs: ['contention'],
    rarity: 'easy',
    classes: { semaphore: CountThenCreate },
    setup: { config: SEMAPHORE, breaks: UNFENCED },
  },
  {
    id: 'mutex-left',
    mutation: 'a semaphore client that times out does not release the internal mutex',
    source: 'python-zk/kazoo#429, #732',
    caughtBy: ['liveness', 'no-orphan'],
    needs: ['a caller that gives up'],
    rarity: 'medium',
    classes: { semaphore: MutexLeft },
    setup: {
      config: { ...SEMAPHORE, acquireTimeout: '60ms' },
      breaks: [...UNFENCED, 'liveness', 'no-lost-wakeup'],
    },
  },
];
