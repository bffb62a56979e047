import { aboutZnode } from './queue-rules.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact } from '../../../checker/index.ts';
import type { LockRelease } from '../../kit/lock-timeline.ts';
import { createViolation } from '../../kit/violations.ts';
import { LockChecker, type Grant } from '../common/index.ts';
import type { InvariantViolation, MonitorContext, ReportViolation } from '../../kit/protocol.ts';
import {
  initialMembership,
  RaftMonitor,
  ServiceMachine,
  type Entry,
} from '../../consensus/raft/index.ts';
import { SessionAssumptions } from './assumptions.ts';
import type { ZookeeperConfig } from './config.ts';
import { HerdChecker } from './herd-checker.ts';
import type { WatchEvent } from './messages.ts';
import { createGrantId } from './paths.ts';
import { QueueChecker } from './queue-checker.ts';
import { SessionChecker } from './session-checker.ts';
import type { Txn } from './server/txn.ts';
import { InFlightEvents } from './in-flight-events.ts';
import { QueueLog } from './queue-log.ts';
import { ZnodeTree, zxidOf } from './server/znode-tree.ts';

/** Records which clients each release of a lock wakes, for the lock timeline. */
class ReleaseLog {
  /** The lock of each grant whose znode still exists. */
  readonly #keys = new Map<string, string>();
  readonly #byZxid = new Map<number, LockRelease>();

  get releases(): readonly LockRelease[] {
    return [...this.#byZxid.values()];
  }

  granted(grantId: string, key: string): void {
    this.#keys.set(grantId, key);
  }

  /** The deletion of a znode is a release only if its owner had acquired the lock. */
  deleted(grantId: string, zxid: number, atUs: number): void {
    const key = this.#keys.get(grantId);
    if (key === undefined) return;
    this.#keys.delete(grantId);
    this.#byZxid.set(zxid, { key, atUs, woken: [] });
  }

  eventReceived(client: NodeId, zxid: number, atUs: number): void {
    const woken = this.#byZxid.get(zxid)?.woken;
    if (woken?.every((one) => one.client !== client) === true) woken.push({ client, atUs });
  }
}

/**
 * Checks the lock service against a reference tree, which receives each transaction when the first
 * server applies it. Sessions are timed on their leader's clock. Raft's monitor checks the
 * replication, and compares every server's tree with a reference at every zxid.
 */
export class ZookeeperMonitor {
  readonly checker: LockChecker;
  readonly raft: RaftMonitor;
  readonly sessions: SessionChecker;
  readonly queues: QueueChecker;
  readonly herds: HerdChecker;
  readonly underWay = new InFlightEvents();
  readonly releaseLog = new ReleaseLog();
  readonly queueLog = new QueueLog();
  /** True once the end of a session has deleted the znode of a holder that had not crashed. */
  hasExpiredLock = false;
  readonly assumptions: SessionAssumptions;
  readonly #nowUs: () => number;
  readonly #report: ReportViolation;
  readonly #tree: ZnodeTree;
  #applied = 0;
  /** The running client of each grant whose znode exists. */
  readonly #holders = new Map<string, NodeId>();
  /** The time at which each grant's znode was deleted. */
  readonly #goneUs = new Map<string, number>();
  /** The zxid that created the current znode at each path. */
  readonly #czxids = new Map<string, number>();
  /** The ephemeral znodes of each closed session. */
  readonly #closed = new Map<number, readonly string[]>();

  constructor({ servers, config, nameOf, report, nowUs }: MonitorContext<ZookeeperConfig>) {
    const members = servers.slice(0, -1);
    this.assumptions = new SessionAssumptions(config, nameOf);
    this.checker = new LockChecker(
      nowUs,
      nameOf,
      report,
      config.judgeBelief,
      ({ id }) => this.#goneUs.get(id) ?? null,
      this.assumptions,
    );
    this.raft = new RaftMonitor(
      members,
      config.raft,
      initialMembership(members, config.raft),
      nameOf,
      report,
      nowUs,
      new ServiceMachine(new ZnodeTree(config.firstSequence)),
    );
    this.#nowUs = nowUs;
    this.#report = report;
    this.#tree = new ZnodeTree(config.firstSequence);
    this.sessions = new SessionChecker(config, nameOf, report);
    this.herds = new HerdChecker(report, this.checker.usage);
    this.queues = new QueueChecker(
      config,
      nameOf,
      report,
      this.#tree,
      this.sessions,
      this.underWay,
      this.herds,
    );
  }

  // --- Events from servers ---

  /**
   * Called when a server has applied an entry to `tree`. The first call updates the reference tree.
   */
  applied(entry: Entry, txn: Txn, tree: ZnodeTree): void {
    if (entry.index > this.#applied) {
      this.#applied = entry.index;
      this.queues.applying(txn, zxidOf(entry));
      if (txn.op === 'closeSession')
        this.#closed.set(txn.session, this.#tree.ephemeralsOf(txn.session));
      for (const { kind, path } of this.#tree.apply(txn, entry).changes) {
        const czxid = kind === 'deleted' ? this.#czxids.get(path) : this.#tree.czxid(path);
        if (czxid === undefined || czxid === null) continue;
        if (kind === 'created') this.queueLog.created(path, this.#nowUs());
        if (kind !== 'deleted') this.#czxids.set(path, czxid);
        else {
          this.#czxids.delete(path);
          const grantId = createGrantId(path, czxid);
          this.#goneUs.set(grantId, this.#nowUs());
          this.#endGrant(grantId, txn);
          this.queueLog.deleted(path, this.#nowUs(), txn.op === 'closeSession');
          this.releaseLog.deleted(grantId, zxidOf(entry), this.#nowUs());
        }
      }
    }
    if (txn.op === 'closeSession') this.#checkClosed(txn.session, tree);
  }

  #endGrant(grantId: string, txn: Txn): void {
    const isHeld = this.#holders.delete(grantId);
    if (txn.op !== 'closeSession') return;
    this.hasExpiredLock ||= isHeld;
    this.assumptions.grantEnded(grantId, txn.session);
  }

  #checkClosed(session: number, tree: ZnodeTree): void {
    const left = (this.#closed.get(session) ?? []).find(
      (path) => tree.stat(path)?.ephemeralOwner === session,
    );
    if (left === undefined) return;
    this.#report(
      createViolation(
        'ephemerals-end-with-session',
        [],
        aboutZnode(left, fact`${left} still exists after the transaction that closed its session.`),
        [fact`Every server must delete all ephemeral znodes of a session in that transaction.`],
      ),
    );
  }

  // --- Events from clients ---

  granted(grant: Grant): void {
    const isValid = !this.#goneUs.has(grant.id);
    // A client may learn of a grant after the service has ended it. The belief checks cover that
    // case.
    if (isValid) this.queues.granted(grant);
    this.checker.granted(grant, isValid);
    this.releaseLog.granted(grant.id, grant.key);
    this.#holders.set(grant.id, grant.client);
  }

  eventReceived(client: NodeId, event: WatchEvent, lastZxid: number): void {
    this.sessions.eventReceived(client, event, lastZxid);
    this.releaseLog.eventReceived(client, event.zxid, this.#nowUs());
  }

  crashed(node: NodeId): void {
    for (const [id, client] of this.#holders) if (client === node) this.#holders.delete(id);
    this.checker.crashed(node);
    this.sessions.crashed(node);
    this.queues.crashed(node);
    this.underWay.crashed(node);
  }

  unfinished(): readonly InvariantViolation[] {
    return this.queues.unfinished();
  }
}
