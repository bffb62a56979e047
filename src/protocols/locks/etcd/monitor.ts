import { aboutLock } from '../../kit/violation-subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact } from '../../../checker/index.ts';
import { createViolation } from '../../kit/violations.ts';
import { LockChecker, type Grant } from '../common/index.ts';
import type { MonitorContext, ReportViolation } from '../../kit/protocol.ts';
import {
  initialMembership,
  RaftMonitor,
  ServiceMachine,
  type Entry,
} from '../../consensus/raft/index.ts';
import type { EtcdConfig } from './config.ts';
import { Handovers } from './handovers.ts';
import { EtcdStore, type KeyValue, type LoggedChange, type Operation } from './store.ts';

/** A client that does not look for its key only believes that it has one. */
export function checksKey({ guardedMutex, checkBelief }: EtcdConfig): boolean {
  return guardedMutex || checkBelief;
}

/**
 * Checks the lock service against a reference store. It applies each log entry to that store when
 * the first server applies it.
 */
export class EtcdMonitor {
  readonly checker: LockChecker;
  readonly raft: RaftMonitor;
  readonly handovers: Handovers;
  readonly #nowUs: () => number;
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;
  readonly #store = new EtcdStore();
  /** Whether the settings let a client rule out that its lease has expired since its last read. */
  readonly #knowsOfExpiry: boolean;
  readonly #checksKey: boolean;
  readonly #isGuarded: boolean;
  readonly #fencesRetries: boolean;
  #applied = 0;
  /** The create revision of the key that each lock was last granted to. */
  readonly #lastGranted = new Map<string, number>();
  /** The time at which each key was last deleted or its lease expired. */
  readonly #goneUs = new Map<string, number>();
  /** The client that owns each lease. */
  readonly #owners = new Map<number, NodeId>();
  /** The key and the create revision of each grant. */
  readonly #grants = new Map<string, { readonly path: string; readonly revision: number }>();
  /** The keys whose client has left the queue and still renews its lease. */
  readonly #left = new Set<string>();

  constructor({ servers, config, nameOf, report, nowUs }: MonitorContext<EtcdConfig>) {
    const members = servers.slice(0, -1);
    this.checker = new LockChecker(nowUs, nameOf, report, config.checkBelief, ({ id }) =>
      this.#getGrantEndUs(id),
    );
    this.handovers = new Handovers(config.lockDelayUs, nameOf, report);
    const initial = initialMembership(members, config.raft);
    const reference = new ServiceMachine(new EtcdStore());
    this.raft = new RaftMonitor(members, config.raft, initial, nameOf, report, nowUs, reference);
    this.#knowsOfExpiry = config.leaseCounted === 'from-sending' && config.leasesWaitForDisk;
    this.#checksKey = checksKey(config);
    this.#isGuarded = config.guardedMutex;
    this.#fencesRetries = config.fencedRetries;
    this.#nowUs = nowUs;
    this.#nameOf = nameOf;
    this.#report = report;
  }

  applied(entry: Entry, change: LoggedChange): void {
    if (entry.index <= this.#applied) return;
    this.#applied = entry.index;
    const store = this.#store;
    const keys = this.#endedBy(change);
    const holders = keys.filter((key) => store.isFirst(key));
    const before = store.revision;
    const { revision } = store.apply(change, entry);
    const released = change.op === 'txn';
    if (released && revision > before) this.#checkCreatedKeys(change.success, revision);
    for (let index = 0; index < keys.length; index += 1) {
      const key = keys[index]!;
      if (store.get(key.key) === key) continue;
      const atUs = this.#nowUs();
      // A lapsed key has no holder anymore. It only counts if its owner releases it, which ends the
      // lock-delay early.
      if (key.lapsed !== true) this.#goneUs.set(key.key, atUs);
      else if (!released) continue;
      if (holders.includes(key)) this.handovers.ended({ key, atUs, revision, released });
    }
  }

  #checkCreatedKeys(operations: readonly Operation[], revision: number): void {
    for (const operation of operations) {
      if (operation.op !== 'put' || !this.#left.has(operation.key)) continue;
      const { key, lease } = operation;
      const client = this.#owners.get(lease);
      if (client === undefined || this.#store.get(key)?.createRevision !== revision) continue;
      this.#report(
        createViolation(
          'no-abandoned-key',
          [client],
          fact`${key} was created after ${this.#nameOf(client)} had left the queue.`,
          [
            fact`It blocks the lock for as long as its lease is renewed.`,
            ...(this.#fencesRetries
              ? []
              : [fact`The Mutex of clientv3 allows this. fencedRetries: true prevents it.`]),
          ],
        ),
      );
    }
  }

  joining(path: string): void {
    this.#left.delete(path);
  }

  left(path: string): void {
    this.#left.add(path);
  }

  leased(lease: number, client: NodeId): void {
    this.#owners.set(lease, client);
  }

  crashed(node: NodeId): void {
    for (const [lease, client] of this.#owners) if (client === node) this.#owners.delete(lease);
    this.checker.crashed(node);
  }

  /** Returns the longest wait in µs, finished or not, for a lock that had been released or lost. */
  handoverUs(): number {
    return this.handovers.longestByUs(this.#nowUs(), (folder, revision) =>
      this.#store
        .range(folder)
        .some(
          ({ createRevision, lease, lapsed }) =>
            createRevision <= revision && lapsed !== true && this.#owners.has(lease),
        ),
    );
  }

  /**
   * Checks a grant. `path` is the holder's key, `revision` is its create revision, and `queue` is
   * what the holder read last.
   */
  granted(grant: Grant, path: string, revision: number, queue: readonly KeyValue[]): void {
    this.#grants.set(grant.id, { path, revision });
    this.handovers.granted(grant, path, revision, this.#nowUs());
    const isValid = this.#isValid(grant.id);
    const folder = `lock/${grant.key}/`;
    const before = this.#store.range(folder)[0];
    if (before !== undefined && before.createRevision < revision)
      this.#report(
        createViolation(
          'mutual-exclusion-grant',
          [grant.client],
          aboutLock(
            grant.key,
            fact`${this.#nameOf(grant.client)} acquired lock ${grant.key} with ${path} while ${before.key} was ahead of it in the queue.`,
          ),
          [fact`The lock belongs to the key with the lowest create revision.`],
        ),
      );
    const hadKey = queue.some((one) => one.createRevision === revision && one.lapsed !== true);
    if (this.#checksKey && !isValid && (this.#knowsOfExpiry || !hadKey)) {
      const state =
        this.#store.get(path)?.lapsed === true ? fact`has expired` : fact`no longer exists`;
      this.#report(
        createViolation(
          'grant-has-key',
          [grant.client],
          aboutLock(
            grant.key,
            fact`${this.#nameOf(grant.client)} acquired lock ${grant.key} with ${path}, which ${state}.`,
          ),
          [
            hadKey || this.#isGuarded
              ? fact`The key was gone before the lock was granted.`
              : fact`The Mutex of clientv3 allows this. guardedMutex: true prevents it.`,
          ],
        ),
      );
    }
    // Unless it retries a failed release, the Mutex takes up its own key again.
    const resumes = !this.#fencesRetries && this.#lastGranted.get(grant.key) === revision;
    if (isValid) this.#lastGranted.set(grant.key, revision);
    this.checker.granted({ ...grant, resumes }, isValid);
  }

  /** Returns the keys that a change may delete or mark as lapsed. */
  #endedBy(change: LoggedChange): readonly KeyValue[] {
    switch (change.op) {
      case 'grant':
        return [];
      case 'revoke':
      case 'expire':
        return this.#store.ownedBy(change.lease);
      case 'txn':
        return this.#deletedBy(change.failure, this.#deletedBy(change.success, []));
    }
  }

  /** Adds the keys that these operations would delete to `keys`. */
  #deletedBy(operations: readonly Operation[], keys: KeyValue[]): KeyValue[] {
    for (let index = 0; index < operations.length; index += 1) {
      const operation = operations[index]!;
      const key = operation.op === 'delete' ? this.#store.get(operation.key) : null;
      if (key !== null) keys.push(key);
    }
    return keys;
  }

  /** Returns when the service ended a grant, or null if it is still valid. */
  #getGrantEndUs(id: string): number | null {
    return this.#isValid(id) ? null : (this.#goneUs.get(this.#grants.get(id)!.path) ?? 0);
  }

  /** A lapsed key still blocks other contenders, but its grant is not valid. */
  #isValid(id: string): boolean {
    const { path, revision } = this.#grants.get(id)!;
    const key = this.#store.get(path);
    return key?.createRevision === revision && key.lapsed !== true;
  }
}
