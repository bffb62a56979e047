import type { Task } from '../../../../sim/index.ts';
import type { LockRecipe } from './lock-recipe.ts';
import { nameOf } from '../paths.ts';
import { lockPath } from '../queue-rules.ts';
import { PAUSE_US, Recipe, type Contender, type RecipeDeps, type LockRequest } from './recipe.ts';

/**
 * A semaphore with `permits` holders, like Curator's InterProcessSemaphoreV2. A client takes an
 * internal mutex, creates a lease znode, and waits until there are at most `permits` leases. Only
 * the mutex holder waits for leases.
 */
export class Semaphore extends Recipe {
  protected readonly mutex: LockRecipe;

  constructor(deps: RecipeDeps, mutex: LockRecipe) {
    super(deps);
    this.mutex = mutex;
  }

  acquire(key: string, then: (lock: Contender | null) => void): void {
    this.retry(this.createRequest(`${lockPath(key)}/leases`, 'leas', { key, shared: true, then }));
  }

  // --- Rules that planted bugs override ---

  /** The mutex is released whether or not the lease was granted. */
  protected releasesMutex(lease: Contender | null): boolean {
    return lease === null || lease.phase !== 'waiting';
  }

  // --- Steps of the recipe ---

  protected override retry(request: LockRequest): void {
    this.mutex.acquire(`${request.key}/locks`, (lock) => {
      if (lock === null) {
        request.then(null);
        return;
      }
      const then = (lease: Contender | null): void => {
        if (this.releasesMutex(lease)) this.mutex.release(lock, () => undefined);
        request.then(lease);
      };
      const again = (): void => {
        this.mutex.release(lock, () => undefined);
        this.monitor?.queues.createAbandoned(this.env.id, request.prefix);
        this.retry(request);
      };
      this.env.spawn(this.#lease({ ...request, then }, lock.session, again));
    });
  }

  /**
   * Calls `again` if the session that holds the mutex has expired, which also releases the mutex.
   */
  *#lease(request: LockRequest, session: number, again: () => void): Task {
    while (!this.isLate(request)) {
      if (this.session.id !== session) {
        again();
        return;
      }
      const node = yield* this.createNode(request);
      if (node === null) {
        yield* this.env.sleep(PAUSE_US);
        continue;
      }
      const lease = this.contend(request, node);
      yield* this.check(lease);
      this.setDeadline(lease, () => this.#giveUpLate(lease));
      return;
    }
    this.drop(request);
  }

  *#giveUpLate(lease: Contender): Task {
    lease.phase = 'over';
    yield* this.leave(lease, () => undefined);
    this.drop(lease.request);
  }

  /** Lists the leases. It grants the lease if a permit is free, and otherwise leaves a watch. */
  protected *check(lease: Contender): Task {
    const folder = `${lockPath(lease.key)}/leases`;
    while (lease.phase === 'waiting') {
      if (lease.session !== this.session.id) {
        this.giveUp(lease);
        return;
      }
      const list = yield* this.session.read('GetChildren', folder, () => {
        if (lease.phase === 'waiting') this.env.spawn(this.check(lease));
      });
      if (list.status === 'ConnectionLoss') continue;
      const leases = (list.value as readonly string[] | null) ?? [];
      if (!leases.includes(nameOf(lease.path))) this.giveUp(lease);
      else if (leases.length <= this.config.permits) this.granted(lease);
      return;
    }
  }
}
