import { fact, markSummary } from '../../../../util/index.ts';
import type { Task } from '../../../../sim/index.ts';
import { nameOf } from '../paths.ts';
import {
  findBlocker,
  sortQueue,
  lockPath,
  parseOwner,
  parseSequence,
  precedes,
  type Numbered,
} from '../queue-rules.ts';
import { PAUSE_US, type Contender, type LockRequest } from './recipe.ts';
import { RevocableRecipe } from './revocable-recipe.ts';

/**
 * The ZooKeeper lock recipe:
 *
 * 1. Create an ephemeral sequential znode.
 * 2. List the children.
 * 3. If this client's znode is the lowest, it holds the lock.
 * 4. Otherwise watch the predecessor. If it is gone or an event arrives, go back to step 2.
 *
 * A release deletes the znode and retries until it is gone. In a read-write lock, a reader waits
 * only for the nearest earlier writer.
 */
export class LockRecipe extends RevocableRecipe {
  acquire(key: string, then: (lock: Contender | null) => void): void {
    const kind = this.config.lock === 'read-write' ? 'writ' : 'lock';
    this.retry(this.createRequest(lockPath(key), kind, { key, shared: false, then }));
  }

  acquireShared(key: string, then: (lock: Contender | null) => void): void {
    if (this.config.lock !== 'read-write') this.acquire(key, then);
    else this.retry(this.createRequest(lockPath(key), 'read', { key, shared: true, then }));
  }

  /**
   * Queues a reader directly behind the writer and releases the writer only once the reader is
   * granted. No waiting client can get in between (apache/curator, InterProcessReadWriteLock;
   * CURATOR-621).
   */
  downgrade(writer: Contender, then: (reader: Contender | null) => void): void {
    this.retry(
      this.readerFrom(writer, (reader) => {
        if (reader === null || this.isHeld(writer)) {
          if (reader !== null) this.env.mark('downgraded', { key: writer.key });
          this.release(writer, () => {
            then(reader);
          });
          return;
        }
        // The connection was lost, so the write lock may already have been gone when the reader was
        // granted.
        this.release(reader, () => {
          this.release(writer, () => {
            then(null);
          });
        });
      }),
    );
  }

  protected readerFrom(writer: Contender, then: (reader: Contender | null) => void): LockRequest {
    const { key } = writer;
    return this.createRequest(lockPath(key), 'read', { key, shared: true, from: writer, then });
  }

  // --- Rules that planted bugs override ---

  /** Orders the queue by sequence number, because names start with a random prefix. */
  protected override isBefore(a: Numbered, b: Numbered): boolean {
    return precedes(a, b);
  }

  /** Returns the znode that the one at `position` must wait for, or null if it holds the lock. */
  protected override blocker(queue: readonly string[], position: number): string | null {
    return findBlocker(queue, position);
  }

  /** Returns whether to watch the list of children, so that every change wakes all contenders. */
  protected watchesAll(): boolean {
    return this.config.watch === 'all';
  }

  /** If the predecessor disappears between the list and the watch, no event will report it. */
  protected rechecksWhenGone(): boolean {
    return true;
  }

  /** An event means that something changed, not that the lock is acquired. */
  protected onPredecessorEvent(contender: Contender): void {
    this.env.spawn(this.check(contender));
  }

  /** A watch fires only once, so a contender that keeps waiting must set a new one. */
  protected watchesAgain(): boolean {
    return true;
  }

  /** A contender that times out deletes its znode. */
  protected leavesWhenLate(): boolean {
    return true;
  }

  /** A contender that times out during its create also deletes its znode. */
  protected leavesWhenInterrupted(): boolean {
    return true;
  }

  // --- Steps of the recipe ---

  protected override retry(request: LockRequest): void {
    this.env.spawn(this.#enqueue(request));
  }

  *#enqueue(request: LockRequest): Task {
    while (!this.isLate(request)) {
      const node = yield* this.createNode(request);
      if (node === null) {
        yield* this.env.sleep(PAUSE_US);
        continue;
      }
      const contender = this.contend(request, node);
      if (!this.isLate(request)) yield* this.#wait(contender);
      else yield* this.#giveUpLate(contender, this.leavesWhenInterrupted());
      return;
    }
    this.drop(request);
  }

  *#wait(contender: Contender): Task {
    if (this.config.revokeAfterUs !== null)
      this.env.spawn(this.requestRevocationEvery(contender, this.config.revokeAfterUs));
    yield* this.check(contender);
    this.setDeadline(contender, () => this.#giveUpLate(contender, this.leavesWhenLate()));
  }

  *#giveUpLate(contender: Contender, leaves: boolean): Task {
    contender.phase = 'over';
    if (leaves) yield* this.leave(contender, () => undefined);
    else this.forget(contender);
    contender.request.then(null);
  }

  /** Repeats steps 2 to 4 until the lock is acquired or a watch is set. */
  protected *check(contender: Contender, again = false): Task {
    this.monitor?.queues.busy(contender.path);
    yield* this.#checkQueue(contender, again);
    this.monitor?.queues.waits(contender.path);
  }

  *#checkQueue(contender: Contender, again: boolean): Task {
    const folder = lockPath(contender.key);
    const onEvent = (): void => {
      if (contender.phase === 'waiting') this.onPredecessorEvent(contender);
    };
    while (contender.phase === 'waiting') {
      if (this.session.id !== contender.session) {
        this.giveUp(contender);
        return;
      }
      const all = this.watchesAll();
      const list = yield* this.session.read('GetChildren', folder, all ? onEvent : null);
      // The contender may have given up during the read.
      if (list.status === 'ConnectionLoss' || !this.isWaiting(contender)) continue;
      const names = (list.value as readonly string[] | null) ?? [];
      const queue = sortQueue(names, (a, b) => this.isBefore(a, b));
      const position = queue.indexOf(nameOf(contender.path));
      if (position < 0) {
        this.giveUp(contender);
        return;
      }
      const blocker = this.blocker(queue, position);
      if (blocker === null) {
        this.granted(contender);
        return;
      }
      if (all || (again && !this.watchesAgain())) return;
      this.#markWatch(contender, blocker);
      this.monitor?.queues.watchRequested(
        contender.path,
        contender.session,
        `${folder}/${blocker}`,
      );
      if (yield* this.watch(`${folder}/${blocker}`, onEvent)) return;
    }
  }

  #markWatch({ key, path }: Contender, blocker: string): void {
    const sequence = parseSequence(path);
    const predecessor = parseSequence(blocker);
    const owner = parseOwner(blocker);
    const summary =
      owner === null
        ? fact`waits for lock ${key} with znode ${sequence} and watches znode ${predecessor}`
        : fact`waits for lock ${key} with znode ${sequence} and watches znode ${predecessor} of ${owner}`;
    this.env.mark('watching', markSummary({ key, sequence, predecessor }, summary));
  }

  protected isWaiting(contender: Contender): boolean {
    return contender.phase === 'waiting';
  }

  /**
   * Step 4. Returns true if an event will follow. On a deleted znode, `exists` leaves a watch
   * behind and `getData` does not.
   */
  protected *watch(path: string, onEvent: () => void): Task<boolean> {
    const how = this.config.watchWith === 'exists' ? 'Exists' : 'GetData';
    const found = yield* this.session.read(how, path, onEvent);
    if (found.status === 'ok') return true;
    return found.status === 'NoNode' && !this.rechecksWhenGone();
  }
}
