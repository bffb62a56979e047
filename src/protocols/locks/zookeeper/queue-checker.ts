import { aboutLock } from '../../kit/violation-subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact, type FactOrText, type Fact } from '../../../checker/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { createViolation } from '../../kit/violations.ts';
import { excludes, type Grant } from '../common/index.ts';
import type { InvariantViolation, ReportViolation } from '../../kit/protocol.ts';
import type { ZookeeperConfig } from './config.ts';
import type { HerdChecker } from './herd-checker.ts';
import { nameOf, parseGrantId, parentOf, REVOKE } from './paths.ts';
import { isQueue, QueueOrder } from './queue-order.ts';
import { isSameHolder, findBlocker, aboutZnode } from './queue-rules.ts';
import type { SessionChecker } from './session-checker.ts';
import type { Txn } from './server/txn.ts';
import type { InFlightEvents } from './in-flight-events.ts';
import type { ZnodeTree } from './server/znode-tree.ts';

/**
 * Checks the lock queues: the order of grants, the targets of watches and of revocation requests,
 * and orphaned znodes. It passes the clients that each change wakes to {@link HerdChecker}.
 */
export class QueueChecker {
  /** The watches that were set on deleted znodes of a queue. They never fire. */
  leakedWatches = 0;
  readonly #config: ZookeeperConfig;
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;
  /** The reference tree, with all committed transactions applied. */
  readonly #tree: ZnodeTree;
  readonly #order = new QueueOrder();
  readonly #sessions: SessionChecker;
  readonly #underWay: InFlightEvents;
  readonly #herds: HerdChecker;
  /** For each queue, the grants whose znodes may still exist. */
  readonly #granted = new Map<string, Map<string, Grant>>();
  /** For each queue, the czxid of the latest grant and of the latest exclusive grant. */
  readonly #latest = new Map<string, { any: number; exclusive: number }>();
  /** The client of each znode that is in use, by path. `busy` counts its operations in progress. */
  readonly #contenders = new Map<
    string,
    { readonly client: NodeId; holds: boolean; busy: number }
  >();
  /** The watch that each contender has set, keyed by the contender's path. */
  readonly #watching = new Map<string, string>();
  /** The contender that last asked for each watch. */
  readonly #requesters = new Map<string, string>();
  /** Watches of contenders that have given up. Clients never remove them. */
  readonly #stale = new Set<string>();
  /** Watches that holders set on their own znodes to detect revocation. */
  readonly #revocationWatches = new Set<string>();
  /** The prefixes of the znodes that each client is creating. */
  readonly #pendingCreates = new Map<NodeId, Set<string>>();

  constructor(
    config: ZookeeperConfig,
    nameOf: (id: NodeId) => string,
    report: ReportViolation,
    tree: ZnodeTree,
    sessions: SessionChecker,
    underWay: InFlightEvents,
    herds: HerdChecker,
  ) {
    this.#config = config;
    this.#nameOf = nameOf;
    this.#report = report;
    this.#tree = tree;
    this.#sessions = sessions;
    this.#underWay = underWay;
    this.#herds = herds;
  }

  // --- Events from servers ---

  /** Called before a transaction is applied to the reference tree. */
  applying(txn: Txn, zxid: number): void {
    if (txn.op === 'create') this.#order.creating(txn, zxid, this.#tree);
    if (txn.op === 'setData' && isQueue(parentOf(txn.path))) {
      if (txn.data === REVOKE) this.#checkRevocationTarget(txn.path);
      this.#allowWaiters(zxid, txn.path);
    }
    if (txn.op !== 'delete' && txn.op !== 'closeSession') return;
    const gone = txn.op === 'delete' ? [txn.path] : this.#tree.ephemeralsOf(txn.session);
    for (const path of gone) {
      if (!isQueue(parentOf(path))) continue;
      if (txn.op === 'delete') this.#checkOwner(txn.session, path);
      this.#allowWaiters(zxid, path);
      this.#stopsWaiting(path);
      if (this.#tree.stat(parentOf(path))?.numChildren === 1)
        this.#herds.queueEmptied(parentOf(path));
    }
  }

  /** Allows a change of this znode to wake the contenders that wait for it. */
  #allowWaiters(zxid: number, path: string): void {
    const folder = parentOf(path);
    const queue = this.#queue(folder);
    const name = nameOf(path);
    const blocked = queue.filter((_, position) => findBlocker(queue, position) === name).length;
    this.#herds.allow(zxid, folder, blocked);
  }

  #checkRevocationTarget(path: string): void {
    const queue = this.#queue(parentOf(path));
    const position = queue.indexOf(nameOf(path));
    const before = position < 0 ? null : findBlocker(queue, position);
    if (before === null) return;
    this.#report(
      createViolation(
        'only-holders-are-asked',
        [],
        aboutZnode(
          path,
          fact`${path} received a revocation request while it was still waiting behind ${before}.`,
        ),
        [fact`The actual holder is not notified and keeps the lock.`],
      ),
    );
  }

  #checkOwner(session: number, path: string): void {
    const stat = this.#tree.stat(path);
    if (stat === null || stat.numChildren > 0) return;
    if (stat.ephemeralOwner === session || stat.ephemeralOwner === 0) return;
    this.#report(
      createViolation(
        'owner-only-release',
        [],
        aboutZnode(path, fact`a session deleted ${path}, which belongs to another session.`),
        [fact`Only the session that created a znode may remove it from the queue.`],
      ),
    );
  }

  /** Called when a server notifies a client of a change to a znode or to its parent's children. */
  watchFired(zxid: number, path: string, session: number): void {
    const folder = parentOf(path);
    if (!isQueue(folder)) return;
    const watch = `${session} ${path}`;
    if (this.#stale.has(watch) || this.#revocationWatches.has(watch)) return;
    this.#herds.woke(zxid, folder, session);
  }

  /** Called when a server sets a watch. `tree` is that server's state. */
  watchSet(session: number, path: string, list: boolean, tree: ZnodeTree): void {
    const folder = list ? path : parentOf(path);
    if (!isQueue(folder) || folder.endsWith('/leases')) return;
    if (list && !isQueue(path)) return;
    if (tree.czxid(path) === null) this.leakedWatches += 1;
    const sessionNodes = this.#order.listForSession(tree, folder, session);
    if (!list) this.#checkWatch(session, path, sessionNodes, tree);
    else if (sessionNodes.length > 0)
      this.#reportWatch(folder, sessionNodes[0]!, fact`the whole queue`);
  }

  /**
   * `sessionNodes` lists the session's znodes in the queue, as seen by the server that sets the
   * watch.
   */
  #checkWatch(
    session: number,
    path: string,
    sessionNodes: readonly string[],
    tree: ZnodeTree,
  ): void {
    const folder = parentOf(path);
    const watch = `${session} ${path}`;
    if (this.#config.revokeAfterUs !== null && sessionNodes.includes(nameOf(path))) {
      this.#revocationWatches.add(watch);
      return;
    }
    const waits = sessionNodes.some((name) => {
      const standing = `${folder}/${name}`;
      return this.#contenders.has(standing) && this.#tree.czxid(standing) !== null;
    });
    // The watch is stale if the contender has left since its request, if its create is not applied
    // here yet, or if the target is gone (only `exists` leaves a watch then).
    if (!waits || tree.czxid(path) === null) {
      this.#stale.add(watch);
      return;
    }
    this.#stale.delete(watch);
    const queue = this.#order.list(tree, folder);
    const positions = new Map(queue.map((name, position) => [name, position]));
    const target = nameOf(path);
    const watchers = sessionNodes.filter((name) =>
      isWaitedFor(queue, positions.get(name) ?? -1, target),
    );
    for (const name of watchers) this.#watching.set(`${folder}/${name}`, watch);
    if (watchers.length > 0) return;
    // A late request may be from a contender that gave up, and whose client has queued again.
    const requester = this.#requesters.get(watch);
    if (requester !== undefined && !this.#contenders.has(requester)) this.#stale.add(watch);
    else this.#reportWatch(folder, sessionNodes[0]!, nameOf(path));
  }

  #reportWatch(folder: string, name: string, target: FactOrText): void {
    this.#report(
      createViolation(
        'watch-chain',
        [],
        aboutZnode(
          folder,
          fact`${name} in ${folder} watches ${target} instead of the znode that it waits for.`,
        ),
        [fact`Each contender must watch the nearest earlier znode that conflicts with it.`],
      ),
    );
  }

  /** Marks the watch of a departed contender as stale, because clients never remove watches. */
  #stopsWaiting(path: string): void {
    const watch = this.#watching.get(path);
    this.#watching.delete(path);
    if (watch !== undefined) this.#stale.add(watch);
  }

  // --- Events from clients ---

  watchRequested(contender: string, session: number, path: string): void {
    this.#requesters.set(`${session} ${path}`, contender);
  }

  createBegan(client: NodeId, prefix: string): void {
    const prefixes = this.#pendingCreates.get(client) ?? new Set();
    this.#pendingCreates.set(client, prefixes.add(prefix));
  }

  /** Records that a request ended without a znode that the client knows about. */
  createAbandoned(client: NodeId, prefix: string): void {
    this.#pendingCreates.get(client)?.delete(prefix);
  }

  contends(client: NodeId, prefix: string, path: string): void {
    this.#pendingCreates.get(client)?.delete(prefix);
    this.#contenders.set(path, { client, holds: false, busy: 0 });
  }

  /** Records that the client is about to check the queue or delete its znode. */
  busy(path: string): void {
    const contender = this.#contenders.get(path);
    if (contender !== undefined) contender.busy += 1;
  }

  /** Records that the client has checked the queue and is waiting for an event. */
  waits(path: string): void {
    const contender = this.#contenders.get(path);
    if (contender !== undefined) contender.busy -= 1;
  }

  leaves(path: string): void {
    this.#contenders.delete(path);
    this.#stopsWaiting(path);
  }

  crashed(client: NodeId): void {
    this.#pendingCreates.delete(client);
    for (const [path, contender] of this.#contenders)
      if (contender.client === client) this.#contenders.delete(path);
  }

  /** Checks a grant whose znode has not been deleted. */
  granted(grant: Grant): void {
    const { path } = parseGrantId(grant.id);
    const folder = parentOf(path);
    const contender = this.#contenders.get(path);
    if (contender !== undefined) contender.holds = true;
    if (!this.#exists(grant.id)) {
      this.#reportUnknown(grant);
      return;
    }
    const held = getOrCreate(this.#granted, folder, () => new Map<string, Grant>());
    for (const id of held.keys()) if (!this.#exists(id)) held.delete(id);
    if (folder.endsWith('/leases')) this.#checkPermits(grant, held.size + 1);
    else {
      this.#checkPosition(grant, folder);
      this.#checkOthers(grant, held);
      this.#checkOrder(grant, folder);
    }
    held.set(grant.id, grant);
  }

  #exists(grantId: string): boolean {
    const { path, czxid } = parseGrantId(grantId);
    return this.#tree.czxid(path) === czxid;
  }

  #reportUnknown(grant: Grant): void {
    this.#report(
      createViolation(
        'mutual-exclusion-grant',
        [grant.client],
        aboutLock(
          grant.key,
          fact`${this.#nameOf(grant.client)} acquired lock ${grant.key} with znode ${getNodeName(grant)}, which exists only in its own server's log.`,
        ),
        [
          fact`A znode counts only after the ensemble has committed the transaction that creates it.`,
        ],
      ),
    );
  }

  #checkPosition(grant: Grant, folder: string): void {
    const queue = this.#queue(folder);
    const before = findBlocker(queue, queue.indexOf(getNodeName(grant)));
    if (before === null) return;
    this.#report(
      createViolation(
        'mutual-exclusion-grant',
        [grant.client],
        aboutLock(
          grant.key,
          fact`${this.#nameOf(grant.client)} acquired lock ${grant.key} with znode ${getNodeName(grant)} while ${before} was ahead of it in the queue.`,
        ),
        [fact`The lock belongs to the znode with the lowest sequence number.`],
      ),
    );
  }

  #checkOthers(grant: Grant, held: ReadonlyMap<string, Grant>): void {
    if (this.#config.lock !== 'read-write') return;
    const other = [...held.values()].find((holder) => excludes(holder, grant));
    if (other === undefined) return;
    this.#report(
      createViolation(
        'read-write-exclusion',
        [grant.client, other.client],
        aboutLock(
          grant.key,
          fact`${this.#nameOf(grant.client)} acquired the ${describeMode(grant)} lock on ${grant.key} while ${this.#nameOf(other.client)} held the ${describeMode(other)} lock.`,
        ),
        [fact`A writer must hold the lock exclusively.`],
      ),
    );
  }

  #checkPermits(grant: Grant, holders: number): void {
    if (holders <= this.#config.permits) return;
    this.#report(
      createViolation(
        'no-more-than-permits',
        [grant.client],
        aboutLock(
          grant.key,
          fact`${this.#nameOf(grant.client)} became holder number ${holders} of ${grant.key}, which has ${this.#config.permits} permits.`,
        ),
        [fact`A lease counts from the transaction that created it.`],
      ),
    );
  }

  #checkOrder(grant: Grant, folder: string): void {
    const rank = this.#order.rankOf(parseGrantId(grant.id).czxid);
    const latest = this.#latest.get(folder) ?? { any: 0, exclusive: 0 };
    const bound = grant.shared === true ? latest.exclusive : latest.any;
    if (rank < bound)
      this.#report(
        createViolation(
          'first-come-first-served',
          [grant.client],
          aboutLock(
            grant.key,
            fact`${this.#nameOf(grant.client)} acquired lock ${grant.key} with a znode created at zxid ${rank}, after a client whose znode was created at zxid ${bound}.`,
          ),
          [fact`Queued contenders must be served in order of arrival.`],
        ),
      );
    this.#latest.set(folder, {
      any: Math.max(latest.any, rank),
      exclusive: Math.max(latest.exclusive, grant.shared === true ? 0 : rank),
    });
  }

  // --- End of the run ---

  /** Lists orphaned znodes, and contenders at the head of a queue that have not been notified. */
  unfinished(): readonly InvariantViolation[] {
    return this.#folders().flatMap((folder) => {
      const queue = this.#queue(folder);
      return queue.flatMap((name, position) => {
        const path = `${folder}/${name}`;
        if (!this.#sessions.isInUse(this.#tree.stat(path)!.ephemeralOwner)) return [];
        const contender = this.#contenders.get(path);
        if (contender === undefined)
          return this.#isBeingCreated(path) ? [] : [createOrphanViolation(path)];
        if (contender.holds || contender.busy > 0 || folder.endsWith('/leases')) return [];
        if (findBlocker(queue, position) !== null) return [];
        if (this.#underWay.mayStillReceive(contender.client, this.#tree.stat(folder)!.pzxid))
          return [];
        return [this.#createLostWakeup(contender.client, path)];
      });
    });
  }

  #isBeingCreated(path: string): boolean {
    return [...this.#pendingCreates.values()].some((prefixes) =>
      [...prefixes].some((prefix) => path.startsWith(prefix)),
    );
  }

  #createLostWakeup(client: NodeId, path: string): InvariantViolation {
    return createViolation(
      'no-lost-wakeup',
      [client],
      aboutZnode(
        path,
        fact`${this.#nameOf(client)} is still waiting although ${path} is first in its queue.`,
      ),
      [fact`Its predecessor is gone, and no watch event has arrived or is in flight.`],
    );
  }

  #queue(folder: string): readonly string[] {
    return this.#order.list(this.#tree, folder);
  }

  #folders(): readonly string[] {
    return (this.#tree.children('/lock') ?? []).flatMap((key) => {
      const folder = `/lock/${key}`;
      return this.#config.lock === 'semaphore' ? [`${folder}/locks`, `${folder}/leases`] : [folder];
    });
  }
}

function createOrphanViolation(path: string): InvariantViolation {
  return createViolation(
    'no-orphan',
    [],
    aboutZnode(
      path,
      fact`${path} is still in the queue and its session is alive, but its client has abandoned it.`,
    ),
    [fact`All later contenders are blocked until the session ends.`],
  );
}

/**
 * A downgrading client has two znodes, and watching either is correct. A contender that listed the
 * queue before the second was created watches the first.
 */
function isWaitedFor(queue: readonly string[], position: number, name: string): boolean {
  const blocker = findBlocker(queue, position);
  return blocker !== null && (blocker === name || isSameHolder(blocker, name));
}

function getNodeName({ id }: Grant): string {
  return nameOf(parseGrantId(id).path);
}

function describeMode({ shared }: Grant): Fact {
  return shared === true ? fact`read` : fact`write`;
}
