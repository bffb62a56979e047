import { aboutZnode } from './queue-rules.ts';
import type { NodeEnv, NodeId } from '../../../sim/index.ts';
import { fact } from '../../../checker/index.ts';
import type { LockRelease } from '../../kit/lock-timeline.ts';
import { createViolation } from '../../kit/violations.ts';
import { LockChecker, type Grant } from '../common/index.ts';
import type {
  InvariantViolation,
  MessageObserver,
  MonitorContext,
  ObservedRun,
  ReportViolation,
} from '../../kit/protocol.ts';
import {
  initialMembership,
  RaftMonitor,
  ServiceMachine,
  type Entry,
} from '../../consensus/raft/index.ts';
import { SessionAssumptions } from './assumptions.ts';
import type { ZookeeperConfig } from './config.ts';
import { FeatureChecker } from './features.ts';
import { HerdChecker } from './herd-checker.ts';
import type { WatchEvent } from './messages.ts';
import { createGrantId } from './paths.ts';
import { QueueChecker } from './queue-checker.ts';
import { SessionChecker } from './session-checker.ts';
import type { Replica } from './server/replica.ts';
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
  readonly features: FeatureChecker;
  readonly assumptions: SessionAssumptions;
  readonly #nowUs: () => number;
  readonly #report: ReportViolation;
  readonly #tree: ZnodeTree;
  #applied = 0;
  readonly #config: ZookeeperConfig;
  readonly #nameOf: (id: NodeId) => string;
  #run: ObservedRun | null = null;
  /** The last transaction before the faults of all servers ended, or 0. */
  #healedIndex = 0;
  readonly #runningReplicas = new Map<NodeId, Replica>();
  /** The running client of each grant whose znode exists. */
  readonly #holders = new Map<string, NodeId>();
  /** The time at which each grant's znode was deleted. */
  readonly #goneUs = new Map<string, number>();
  /** The zxid that created the current znode at each path. */
  readonly #czxids = new Map<string, number>();
  /** The ephemeral znodes of each closed session. */
  readonly #closed = new Map<number, readonly string[]>();

  constructor(context: MonitorContext<ZookeeperConfig>) {
    const { servers, config, nameOf, report, nowUs } = context;
    const members = servers.slice(0, -1);
    this.assumptions = new SessionAssumptions(context);
    this.features = new FeatureChecker(context, this.assumptions.messages);
    this.#config = config;
    this.#nameOf = nameOf;
    this.checker = new LockChecker(
      nowUs,
      nameOf,
      report,
      config.checkBelief,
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

  observe(run: ObservedRun): MessageObserver[] {
    this.#run = run;
    return [this.assumptions, this.assumptions.messages, ...this.raft.waits.observe(run)];
  }

  healed(): void {
    this.#healedIndex = this.#applied;
  }

  /** Notes the goals that the final state shows. */
  ended(): void {
    const { snapshotEvery, reenter, downgrade, revokeAfterUs, sessionTimeoutUs, tickUs } =
      this.#config;
    for (const { fromUs, beliefEndUs, grantEndUs } of this.checker.timeline.holds)
      if (
        grantEndUs === beliefEndUs &&
        (grantEndUs ?? 0) > fromUs + sessionTimeoutUs + tickUs &&
        this.#run?.checksFeatures() === true
      )
        this.features.note('lock held beyond the session timeout', true);
    for (const { log, lastApplied } of this.#runningReplicas.values())
      if (snapshotEvery > 0 && lastApplied > 2 * snapshotEvery)
        this.features.note('compacted log', log.compactedIndex > 0);
    if (!this.checker.timeline.writes.some(({ outcome }) => outcome === 'applied')) return;
    if (reenter) this.features.note('inner release');
    if (downgrade && revokeAfterUs === null) this.features.note('downgraded lock');
    if (this.#config.cleanParent) this.features.note('deleted parent znode');
  }

  // --- Events from servers ---

  serverStarted(env: NodeEnv, replica: Replica): void {
    this.assumptions.serverStarted(env);
    this.#runningReplicas.set(env.id, replica);
  }

  expiring(leader: NodeEnv, session: number, term: number): void {
    this.assumptions.expiring(leader, session, term);
    const isHeld = (path: string): boolean =>
      this.#holders.has(createGrantId(path, this.#tree.czxid(path)!));
    if (this.#tree.ephemeralsOf(session).some(isHeld))
      this.features.note('expired lock of a live holder');
  }

  /**
   * Called when a server has applied an entry to `tree`. The first call updates the reference tree.
   */
  applied(entry: Entry, txn: Txn, tree: ZnodeTree): void {
    if (entry.index > this.#applied) {
      this.#applied = entry.index;
      this.queues.applying(txn, zxidOf(entry));
      if (txn.op === 'closeSession') this.#closing(txn.session, entry.term);
      const isFolder = txn.op === 'delete' && this.#tree.below(txn.path) !== null;
      for (const { kind, path } of this.#tree.apply(txn, entry).changes) {
        const czxid = kind === 'deleted' ? this.#czxids.get(path) : this.#tree.czxid(path);
        if (czxid === undefined || czxid === null) continue;
        if (kind === 'created') this.queueLog.created(path, this.#nowUs());
        if (kind !== 'deleted') this.#czxids.set(path, czxid);
        else {
          this.#czxids.delete(path);
          const grantId = createGrantId(path, czxid);
          this.#goneUs.set(grantId, this.#nowUs());
          this.#endGrant(grantId, txn, entry.term);
          if (isFolder) this.features.note('deleted parent znode', true);
          this.queueLog.deleted(path, this.#nowUs(), txn.op === 'closeSession');
          this.releaseLog.deleted(grantId, zxidOf(entry), this.#nowUs());
        }
      }
    }
    if (txn.op === 'closeSession') this.#checkClosed(txn.session, tree);
  }

  #closing(session: number, term: number): void {
    this.#closed.set(session, this.#tree.ephemeralsOf(session));
    const expiry = this.assumptions.findExpiry(session, term);
    if (
      expiry !== undefined &&
      this.sessions.isInUse(session) &&
      this.#run?.checksFeatures() === true
    )
      this.features.sessionExpired(expiry);
  }

  #endGrant(grantId: string, txn: Txn, term: number): void {
    const isHeld = this.#holders.delete(grantId);
    if (txn.op !== 'closeSession') return;
    if (isHeld) this.features.note('expired lock of a live holder', true);
    this.assumptions.grantEnded(grantId, txn.session, term);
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
    if (grant.continues !== undefined) this.features.note('downgraded lock', true);
  }

  eventReceived(client: NodeId, event: WatchEvent, lastZxid: number): void {
    this.sessions.eventReceived(client, event, lastZxid);
    this.releaseLog.eventReceived(client, event.zxid, this.#nowUs());
    this.herds.received(event.zxid, this.#nowUs());
  }

  crashed(node: NodeId): void {
    for (const [id, client] of this.#holders) if (client === node) this.#holders.delete(id);
    this.#runningReplicas.delete(node);
    this.checker.crashed(node);
    this.sessions.crashed(node);
    this.queues.crashed(node);
    this.underWay.crashed(node);
    this.raft.waits.interrupted(node);
  }

  unfinished(): readonly InvariantViolation[] {
    return [...this.queues.unfinished(), ...this.listLagging()];
  }

  /** Lists the servers that have not caught up since the heal. One that lost its disk stays out. */
  listLagging(): readonly InvariantViolation[] {
    if (this.#run?.checksFeatures() !== true) return [];
    return [...this.#runningReplicas.values()]
      .filter(({ inert, lastApplied }) => !inert && lastApplied < this.#healedIndex)
      .map(({ id, lastApplied }) =>
        createViolation(
          'logs-converge',
          [id],
          fact`${this.#nameOf(id)} has applied only ${lastApplied} of ${this.#healedIndex} committed entries.`,
        ),
      );
  }
}
