import { aboutLock } from '../../kit/violation-subject.ts';
import type { Exemption } from '../../kit/exemption.ts';
import type { NodeChange, NodeId } from '../../../sim/index.ts';
import { fact, type Fact } from '../../../checker/index.ts';
import { addToGroup, getOrCreate } from '../../../util/index.ts';
import { createViolation, withBrokenAssumption } from '../../kit/violations.ts';
import {
  ClientTime,
  FeatureLog,
  citeTime,
  formatMs,
  LockChecker,
  type Grant,
} from '../common/index.ts';
import type {
  MessageObserver,
  MissedBound,
  MonitorContext,
  ObservedRun,
  ReportViolation,
} from '../../kit/protocol.ts';
import type { ObservedKey, RedisObserver, Reply } from '../../../redis/index.ts';
import { getDriftMarginUs, getQuorum, type RedlockConfig } from './config.ts';
import { RedlockAssumptions } from './assumptions.ts';
import { BackgroundSaves } from './background-saves.ts';
import { SavedKeys } from './saved-keys.ts';
import { Blocking, type KeySpan } from './blocking.ts';
import { GoalTracker, type Goal } from './goals.ts';
import { Renewals } from './renewals.ts';
import { RetryPacing } from './retry-pacing.ts';
import { KeyLifetimes, findQuorumValue } from './key-lifetimes.ts';
import { ExpiryWindow } from './expiry-window.ts';
import { FairOrder } from './fair-order.ts';
import { LockSets } from './client/lock-sets.ts';
import { SubscriptionOrder } from './subscription-order.ts';
import { Orphans } from './orphans.ts';
import { Wakeups } from './wakeups.ts';

interface Timestamp {
  readonly atUs: number;
  /** The client's running time. See {@link ClientTime}. */
  readonly workUs: number;
}

interface AttemptRecord {
  readonly client: NodeId;
  /** The keys that the attempt locks together. */
  readonly keys: readonly string[];
  extensions: number;
  /** The number of votes that the client counted, or null while it waits for them. */
  votes: number | null;
  readonly beganUs: number;
  grantedUs: number | null;
  ended: Timestamp | null;
  /** The time at which the attempt's client crashed. */
  died: Timestamp | null;
  /** For each node, whether a release is known to have been sent to it. */
  readonly releasedOn: boolean[];
  /**
   * For each node, the true time until which it promised to keep the key, less the drift margin.
   */
  readonly promisesUs: (number | undefined)[];
}

interface Promised {
  readonly value: string;
  readonly untilUs: number;
}

interface GrantRecord extends Pick<Grant, 'id' | 'key' | 'client'> {
  /** The lock value that is stored on the nodes. */
  readonly value: string;
  readonly needed: number;
}

/**
 * Checks RedLock in true time. It compares what the nodes promised with what they stored (grant),
 * and uses {@link LockChecker} for what clients believed and what the resource applied. A node that
 * accepts SET NX PX promises to keep the key for the TTL, within the drift margin. A clock jump or
 * a restart without persistence breaks that promise.
 */
export class RedlockMonitor implements RedisObserver {
  readonly checker: LockChecker;
  readonly fairOrder: FairOrder;
  /** Null unless `wait: notify` is set. */
  readonly subscriptionOrder: SubscriptionOrder | null;
  readonly wakeups: Wakeups | null;
  readonly expiryWindow: ExpiryWindow;
  readonly features = new FeatureLog<Goal>();
  /** Null unless independent servers extend locks. */
  readonly renewals: Renewals | null;
  readonly saves: BackgroundSaves;
  readonly savedKeys: SavedKeys;
  readonly pacing: RetryPacing;
  run: ObservedRun | null = null;
  readonly assumptions: RedlockAssumptions;
  readonly #isFenced: boolean;
  readonly #blocking: Blocking;
  readonly #goals: GoalTracker;
  readonly #nowUs: () => number;
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;
  readonly #nodes: readonly NodeId[];
  readonly #quorum: number;
  readonly #failover: boolean;
  readonly #promiseUs: number;
  readonly #ttlMs: number;
  readonly #maxExtensions: number;
  /** The running time that a client may need to send a release to every node, in µs. */
  readonly #releaseUs: number;
  readonly #orphans: Orphans;
  readonly #clientTime = new ClientTime();
  readonly #keyLifetimes: KeyLifetimes;
  /** Null unless `alsoLocks` is set. */
  readonly #lockSets: LockSets | null;
  readonly #attempts = new Map<string, AttemptRecord>();
  /** The attempts of each client since its last crash. */
  readonly #valuesByClient = new Map<NodeId, string[]>();
  /** The command that a server is executing. */
  #command: readonly string[] = [];
  /**
   * The promise that each command's reply will make, by command identity and by node (a failover
   * pair has one slot). A reply that a power loss prevents makes no promise. This is not a WeakMap,
   * because its values survive young-generation garbage collections.
   */
  readonly #promising = new Map<readonly string[], (Promised | undefined)[]>();
  #grants: GrantRecord[] = [];

  constructor(context: MonitorContext<RedlockConfig>) {
    const { servers, config, nameOf, report, nowUs } = context;
    this.assumptions = new RedlockAssumptions(context);
    this.#isFenced = config.resourceChecks;
    this.checker = new LockChecker(
      nowUs,
      nameOf,
      report,
      config.checkBelief,
      (grant) => this.#getGrantEndUs(grant),
      { explainTokenOrder: (grant, highest) => this.#explainTokenOrder(grant.id, highest.id) },
    );
    this.fairOrder = new FairOrder(config, nameOf, report, nowUs, (value) => this.#goneUs(value));
    this.#nowUs = nowUs;
    this.#nameOf = nameOf;
    this.#report = report;
    // With failover, the pair counts as one node, and either server may keep the promise.
    this.#nodes = servers.slice(0, -1);
    this.#failover = config.failover;
    this.#quorum = config.failover ? 1 : getQuorum(config.nodes);
    this.subscriptionOrder =
      config.wait === 'notify' ? new SubscriptionOrder(nameOf, report) : null;
    this.wakeups = config.wait === 'notify' ? new Wakeups(context) : null;
    this.#promiseUs = config.ttlUs - getDriftMarginUs(config);
    this.#ttlMs = config.ttlUs / 1_000;
    this.#maxExtensions = config.extend === 'auto' ? config.maxExtensions : Infinity;
    this.#releaseUs = config.contact === 'sequential' ? config.nodes * config.nodeTimeoutUs : 0;
    this.expiryWindow = new ExpiryWindow(config, nowUs, nameOf, report);
    this.#keyLifetimes = new KeyLifetimes(nowUs);
    const releasedUs = this.#releaseUs + config.nodeTimeoutUs;
    this.#orphans = new Orphans(nowUs, this.#keyLifetimes, this.#nodes, releasedUs);
    const sets = Object.keys(config.alsoLocks).length > 0;
    const keysOf = (value: string): readonly string[] => this.#keysOf(value);
    this.#lockSets = sets ? new LockSets(this.#keyLifetimes, keysOf, nameOf, report) : null;
    this.renewals =
      config.extend === 'none' || config.failover ? null : new Renewals(context, this.assumptions);
    this.savedKeys = new SavedKeys(context);
    this.saves = new BackgroundSaves(context, this.#keyLifetimes, this.features);
    this.pacing = new RetryPacing(context);
    this.#goals = new GoalTracker(context, this.features);
    this.#blocking = new Blocking(context, {
      keysOf,
      isReleaseSent: (value, node) => {
        const attempt = this.#attempts.get(value);
        return attempt !== undefined && this.#wasReleaseSent(attempt, node);
      },
      listWaits: (client) => this.#listWaits(client),
    });
  }

  observe(run: ObservedRun): MessageObserver[] {
    this.run = run;
    return [this.#blocking, this.renewals?.messages ?? [], this.wakeups ?? []].flat();
  }

  // --- Events from clients ---

  notified(client: NodeId): void {
    this.checker.usage.notified(client);
    this.pacing.notified(client);
    this.features.note('notification of a waiter', true);
  }

  lockLost(value: string, clientUs: number): void {
    if (this.run?.checksFeatures() === true) this.renewals?.lost(value, clientUs);
  }

  attemptBegan(
    value: string,
    client: NodeId,
    keys: readonly string[],
    monotonicUs: () => number,
  ): void {
    this.#clientTime.registerClock(client, monotonicUs);
    this.assumptions.registerClock(client, monotonicUs);
    const earlier = this.#attempts.get(value);
    if (earlier !== undefined)
      this.#report(
        createViolation(
          'owner-only-release',
          [client],
          aboutLock(
            keys[0]!,
            fact`${this.#nameOf(client)} reused the lock value ${value} of an earlier attempt, so releasing one releases the other.`,
          ),
          [fact`A lock value must be unique to its attempt.`],
        ),
      );
    addToGroup(this.#valuesByClient, client, value);
    this.#attempts.set(value, {
      client,
      keys,
      extensions: 0,
      votes: null,
      beganUs: this.#nowUs(),
      grantedUs: null,
      ended: null,
      died: null,
      releasedOn: new Array<boolean>(this.#nodes.length).fill(false),
      promisesUs: earlier?.promisesUs ?? [],
    });
  }

  /** Describes the latest attempt of a client, unless that attempt got the lock. */
  describeWait(client: NodeId): Fact | null {
    const attempt = this.#attempts.get(this.#valuesByClient.get(client)?.at(-1) ?? '');
    if (attempt?.grantedUs !== null || attempt.died !== null) return null;
    const { keys, beganUs, votes, promisesUs } = attempt;
    const granted = promisesUs.filter((us) => us !== undefined).length;
    const state =
      votes === null
        ? fact`${granted} of ${this.#nodes.length} nodes granted it, and the client is still waiting for the outcome of the vote`
        : fact`it counted ${votes} of ${this.#nodes.length} votes`;
    const wait = fact`${this.#nameOf(client)} last asked for lock ${keys} at ${citeTime(beganUs, client)}: ${state}.`;
    // The replies to this attempt may still be on their way.
    const previous = this.#attempts.get(this.#valuesByClient.get(client)!.at(-2) ?? '');
    const refusing = this.#blocking.listRefusing(previous?.beganUs ?? beganUs).map(this.#nameOf);
    return aboutLock(
      keys[0]!,
      refusing.length === 0
        ? wait
        : fact`${wait} After a failed fsync, Redis refuses writes (MISCONF) until it is restarted: ${refusing}.`,
    );
  }

  /** Records that the client has counted the votes. `won` is true if it takes the lock. */
  decided(value: string, votes: number, validityUs: number, won: boolean): void {
    const attempt = this.#attempts.get(value);
    if (attempt !== undefined) attempt.votes = votes;
    const client = attempt?.client;
    if (attempt !== undefined) this.#goals.decided(attempt.keys[0]!, won);
    // The nodes have granted the lock, even if the client then fails to get a token.
    if (won && client !== undefined && this.#isFenced)
      for (const [index, key] of this.#keysOf(value).entries())
        this.#recordGrant(
          { id: createGrantId(value, key, index === 0), key, client },
          value,
          votes,
        );
    if (won || client === undefined || votes < this.#quorum || validityUs <= 0) return;
    this.#report(
      createViolation(
        'majority-suffices',
        [client],
        aboutLock(
          this.#keysOf(value)[0]!,
          fact`${this.#nameOf(client)} gave up with ${votes} of ${this.#nodes.length} votes and ${formatMs(validityUs)} of validity left.`,
        ),
        [fact`${this.#quorum} votes are a majority; requiring more tolerates fewer failures.`],
      ),
    );
  }

  /** Records that the client is sending an extension to all nodes. */
  extending(value: string): void {
    const attempt = this.#attempts.get(value);
    if (attempt === undefined) return;
    attempt.extensions += 1;
    if (attempt.extensions <= this.#maxExtensions) return;
    this.#report(
      createViolation(
        'bounded-extension',
        [attempt.client],
        aboutLock(
          attempt.keys[0]!,
          fact`${this.#nameOf(attempt.client)} extended its lock ${attempt.extensions} times; maxExtensions is ${this.#maxExtensions}.`,
        ),
        [fact`A stuck holder would block all other clients forever.`],
      ),
    );
  }

  /** A multi-resource lock counts as one grant for each key. */
  granted(grant: Grant, votes: number, validityUs: number): void {
    const value = grant.id;
    const attempt = this.#attempts.get(value);
    if (attempt !== undefined) attempt.grantedUs = this.#nowUs();
    const keys = this.#keysOf(value);
    this.renewals?.granted(grant, attempt?.beganUs ?? 0, validityUs);
    this.#goals.granted(grant, keys);
    for (let index = 0; index < keys.length; index += 1) {
      const key = keys[index]!;
      const one =
        key === grant.key
          ? grant
          : { ...grant, key, token: null, id: createGrantId(value, key, false) };
      this.#grantedOne(one, value, votes, validityUs);
    }
  }

  #grantedOne(grant: Grant, value: string, votes: number, validityUs: number): void {
    const remainingUs = this.#keyLifetimes.remainingUs(grant.key, value, this.#nodes, this.#quorum);
    if (validityUs <= 0 || validityUs > remainingUs)
      this.#report(
        withBrokenAssumption(
          this.#explainValidity(grant.key, value, validityUs),
          createViolation(
            'validity-at-return',
            [grant.client],
            aboutLock(
              grant.key,
              fact`${this.#nameOf(grant.client)} acquired lock ${grant.key} with ${formatMs(validityUs)} of validity, while a majority stores it for ${formatMs(remainingUs)}.`,
            ),
            [
              fact`The validity must be above 0 and must not exceed the remaining TTL on a majority.`,
            ],
          ),
        ),
      );
    if (!this.#isFenced) this.#recordGrant(grant, value, votes);
    this.checker.granted(grant);
  }

  #recordGrant(grant: Omit<Grant, 'token'>, value: string, votes: number): void {
    this.#grants = this.#grants.filter((one) => this.#validUntilUs(one) > this.#nowUs());
    for (const other of this.#grants)
      if (other.key === grant.key && other.id !== grant.id) this.#reportOverlap(other, grant);
    const { id, key, client } = grant;
    this.#grants.push({ id, key, client, value, needed: Math.min(this.#quorum, votes) });
  }

  releaseSent(value: string, node: NodeId): void {
    this.#noteRelease(value, node, true);
  }

  /** Records a late grant for an ended attempt. Releases sent before it do not count. */
  lateVote(value: string, node: NodeId): void {
    this.#noteRelease(value, node, false);
  }

  /** Records that the client knows that the node did not execute the release. */
  releaseRejected(value: string, node: NodeId): void {
    this.#noteRelease(value, node, false);
  }

  #noteRelease(value: string, node: NodeId, isSent: boolean): void {
    const attempt = this.#attempts.get(value);
    if (attempt !== undefined) attempt.releasedOn[node] = isSent;
  }

  /** Records that the attempt failed or that its lock is being released. */
  attemptEnded(value: string): void {
    const attempt = this.#attempts.get(value);
    this.renewals?.released(value);
    if (attempt?.grantedUs != null) this.#goals.released(attempt);
    if (attempt !== undefined) attempt.ended ??= this.#getTimestamp(attempt.client);
    this.#grants = this.#grants.filter((grant) => grant.value !== value);
  }

  beliefEnded(value: string): void {
    const keys = this.#keysOf(value);
    for (let index = 0; index < keys.length; index += 1)
      this.checker.beliefEnded(createGrantId(value, keys[index]!, index === 0));
  }

  /** Returns when the nodes ended a grant, or null while enough of them store it. */
  #getGrantEndUs({ id, key }: Grant): number | null {
    const needed = this.#grants.find((grant) => grant.id === id)?.needed ?? this.#quorum;
    return this.#keyLifetimes.getGrantEndUs(key, getLockValue(id), this.#nodes, needed);
  }

  changed(node: NodeId, change: NodeChange): void {
    if (change !== 'clock-step') this.renewals?.disturbed(node);
    if (change === 'clock-step') {
      this.#keyLifetimes.clockStepped(node);
      this.saves.clockStepped(node);
    } else if (change === 'pause') this.#clientTime.paused(node);
    else if (change === 'resume') {
      this.#clientTime.resumed(node);
      this.expiryWindow.awake(node);
    } else this.crashed(node);
  }

  crashed(node: NodeId): void {
    this.#clientTime.resumed(node);
    this.#orphans.crashed(node);
    this.#keyLifetimes.crashed(node);
    for (const value of this.#valuesByClient.get(node) ?? [])
      this.#attempts.get(value)!.died ??= this.#getTimestamp(node);
    this.#valuesByClient.delete(node);
    this.checker.crashed(node);
  }

  // --- Events from Redis servers ---

  started(node: NodeId, peek: (key: string) => ObservedKey | null): void {
    this.#orphans.started(node);
    this.renewals?.started(node);
    this.fairOrder.restarted();
    this.wakeups?.started(node);
    this.#keyLifetimes.started(node, peek);
    this.#keyLifetimes.restarted(node);
  }

  stored(node: NodeId, key: string, copy: ObservedKey, by: NodeId | null): void {
    if (key.startsWith('fence:')) return;
    this.#keyLifetimes.began(node, copy.value);
    if (by === null) {
      this.assumptions.recovered(node, copy.value);
      return;
    }
    this.assumptions.stored(node, copy.value, by);
    this.fairOrder.granted(key, copy.value);
    this.#goals.stored(copy, this.#goneUs(copy.value) !== null);
    if (copy.remainingMs === null)
      this.#report(
        createViolation(
          'no-immortal-key',
          [node, by],
          aboutLock(
            key,
            fact`${this.#nameOf(by)} set lock ${key} on ${this.#nameOf(node)} without a TTL.`,
          ),
          [fact`If the client crashes now, the lock is never released.`],
        ),
      );
    else if (copy.remainingMs > this.#ttlMs)
      this.#report(
        createViolation(
          'no-immortal-key',
          [node, by],
          aboutLock(
            key,
            fact`${this.#nameOf(by)} set lock ${key} on ${this.#nameOf(node)} for ${copy.remainingMs} ms; the configured TTL is ${this.#ttlMs} ms.`,
          ),
          [fact`If the client crashes now, the other clients wait longer than the configured TTL.`],
        ),
      );
    const promises = getOrCreate(this.#promising, this.#command, () => []);
    promises[this.#getSlot(node)] = { value: copy.value, untilUs: this.#nowUs() + this.#promiseUs };
  }

  removed(
    node: NodeId,
    key: string,
    value: string,
    why: 'deleted' | 'expired' | 'evicted' | 'overwritten',
    by: NodeId | null,
    overdueMs: number,
  ): void {
    if (key.startsWith('fence:')) return;
    this.assumptions.removed(node, value);
    if (why === 'evicted') this.renewals?.disturbed(node);
    this.#keyLifetimes.ended(node, value, why === 'expired' ? overdueMs : 0);
    const attempt = this.#attempts.get(value);
    if (attempt === undefined) return;
    if (why !== 'expired') {
      if (by === attempt.client) {
        attempt.promisesUs[node] = undefined;
        if (why === 'deleted') this.wakeups?.released(node, this.#command, key);
      } else if (by !== null) this.#reportForeign(node, key, attempt.client, by);
      return;
    }
    if (attempt.grantedUs !== null && this.#goneUs(value) === null)
      this.features.note('expired lock of a live holder', true);
    const since = this.#goneUs(value);
    if (since !== null) this.#orphans.expired(since);
    this.expiryWindow.expired(node, key, overdueMs);
    if (!this.#wasReleaseSent(attempt, node)) this.#checkForgotten(attempt, node, key);
  }

  /** Returns the longest time that an orphaned key stayed on a server, in µs. */
  orphanLifeUs(): number {
    return this.#orphans.longestLifeUs(this.#attempts);
  }

  /**
   * A release to either server of a failover pair counts, because the client cannot prevent its
   * loss in a failover.
   */
  #wasReleaseSent({ releasedOn }: AttemptRecord, node: NodeId): boolean {
    return this.#failover ? releasedOn.includes(true) : releasedOn[node] === true;
  }

  /**
   * A client that is done with a lock must send a release to every node, unless it crashes first.
   */
  #checkForgotten(attempt: AttemptRecord, node: NodeId, key: string): void {
    const { client, ended, died } = attempt;
    if (ended === null) return;
    const workedUs = (died?.workUs ?? this.#clientTime.getRunningUs(client)) - ended.workUs;
    if (workedUs > this.#releaseUs)
      this.#report(
        createViolation(
          'no-forgotten-orphan',
          [node, client],
          aboutLock(
            key,
            fact`lock ${key} stayed on ${this.#nameOf(node)} until it expired, although ${this.#nameOf(client)} was done with it at ${citeTime(ended.atUs, client)}.`,
          ),
          [fact`The client never sent a release that ${this.#nameOf(node)} could execute.`],
        ),
      );
  }

  queued(_node: NodeId, key: string, items: readonly string[]): void {
    this.fairOrder.queued(key, items);
    this.#blocking.queued(key, items);
    this.#goals.queued(items);
    this.wakeups?.queued(key, items);
  }

  onCommand(node: NodeId, command: readonly string[], by: NodeId): void {
    this.#command = command;
    this.renewals?.commandReceived(node);
    this.fairOrder.requestReceived(command, by);
    this.subscriptionOrder?.commandExecuted(node, command, by);
    this.wakeups?.commandExecuted(node, command, by);
  }

  onReply(node: NodeId, command: readonly string[], reply: Reply, sinceCycleMs: number): void {
    const promise = this.#promising.get(command)?.[this.#getSlot(node)];
    if (promise !== undefined) {
      const attempt = this.#attempts.get(promise.value);
      if (attempt !== undefined) attempt.promisesUs[node] = promise.untilUs;
    }
    this.fairOrder.replySent(command, reply);
    this.renewals?.replySent(node, reply);
    const keepsExpired = this.expiryWindow.isTooLate(node, sinceCycleMs);
    this.#blocking.replySent(node, command, reply, keepsExpired);
    this.#goals.replySent(reply);
    this.wakeups?.replySent(node, command);
    this.#lockSets?.commandExecuted(node, command);
  }

  /** Returns the time until which enough nodes have promised to keep this grant. */
  #validUntilUs({ value, needed }: GrantRecord): number {
    return findQuorumValue(needed, this.#attempts.get(value)?.promisesUs ?? []);
  }

  #getSlot(node: NodeId): number {
    return this.#failover ? 0 : node;
  }

  /** Returns when the attempt's client gave up, released the lock or crashed. */
  #goneUs(value: string): number | null {
    const attempt = this.#attempts.get(value);
    return (attempt?.ended ?? attempt?.died)?.atUs ?? null;
  }

  #getTimestamp(client: NodeId): Timestamp {
    return { atUs: this.#nowUs(), workUs: this.#clientTime.getRunningUs(client) };
  }

  /** Returns the keys that an attempt locks, starting with the requested one. */
  #keysOf(value: string): readonly string[] {
    return this.#attempts.get(value)?.keys ?? [];
  }

  /** Clocks explain an overstated validity only if it would have been right without their gain. */
  #explainValidity(key: string, value: string, validityUs: number): Exemption | null {
    const shortened = this.assumptions.listShortened(value, 'clientUs');
    const dueUs = this.#nodes.map(
      (node) =>
        shortened.findLast(({ server }) => server === node)?.dueUs ??
        this.#keyLifetimes.remainingUs(key, value, [node], 1),
    );
    if (validityUs <= 0 || validityUs > findQuorumValue(this.#quorum, dueUs)) return null;
    return shortened[0]?.explain() ?? null;
  }

  /** Without fencing, two live holders are a failure whatever the clocks did. */
  #explainOverlap(other: GrantRecord, value: string): Exemption | null {
    if (!this.#isFenced && this.#attempts.get(other.value)!.died === null) return null;
    const { promisesUs } = this.#attempts.get(other.value)!;
    const promised = this.#nodes.filter((node) => (promisesUs[node] ?? 0) > this.#nowUs());
    return this.#explainDoubleVote(other.value, value, promised);
  }

  /** Only concurrent attempts can return their tokens out of order. */
  #explainTokenOrder(value: string, highest: string): Exemption | null {
    const isConcurrent =
      this.#attempts.get(value)!.beganUs <= this.#attempts.get(highest)!.grantedUs!;
    return isConcurrent ? this.#explainDoubleVote(highest, value, []) : null;
  }

  /** Both locks must have had a quorum, and clocks must have taken that of the `promised` servers. */
  #explainDoubleVote(one: string, other: string, promised: readonly NodeId[]): Exemption | null {
    const { assumptions } = this;
    if ([one, other].some((value) => assumptions.listServers(value).length < this.#quorum))
      return null;
    const taken = [
      ...assumptions.listTakeovers(one, other),
      ...assumptions.listTakeovers(other, one),
    ];
    const kept = promised.filter((node) => !taken.some(({ server }) => server === node));
    return kept.length < this.#quorum ? (taken[0]?.explain() ?? null) : null;
  }

  explainLiveness(missed: MissedBound): Exemption | null {
    const isStored = (node: NodeId, value: string): boolean =>
      this.#keysOf(value).some((key) => this.#keyLifetimes.holdsValue(node, key, value));
    return this.#blocking.explain(missed, this.assumptions.listCopies(isStored));
  }

  /** A client waits from the start of an attempt until it gets the lock or starts another. */
  #listWaits(client: NodeId): KeySpan[] {
    const attempts = (this.#valuesByClient.get(client) ?? []).map((value) =>
      this.#attempts.get(value)!,
    );
    return attempts.map(({ keys, beganUs, grantedUs }, index) => ({
      keys,
      fromUs: beganUs,
      untilUs: grantedUs ?? attempts[index + 1]?.beganUs ?? this.#nowUs(),
    }));
  }

  #reportOverlap(other: GrantRecord, grant: Omit<Grant, 'token'>): void {
    const leftUs = this.#validUntilUs(other) - this.#nowUs();
    this.#report(
      withBrokenAssumption(
        this.#explainOverlap(other, getLockValue(grant.id)),
        createViolation(
          'mutual-exclusion-grant',
          [other.client, grant.client],
          aboutLock(
            grant.key,
            fact`${this.#nameOf(grant.client)} was granted lock ${grant.key} although the grant of ${this.#nameOf(other.client)} should have lasted another ${formatMs(leftUs)}.`,
          ),
          [
            fact`${other.needed} ${other.needed === 1 ? fact`node` : fact`nodes`} had promised it to ${this.#nameOf(other.client)} until then, allowing for clock drift.`,
            fact`${other.needed === 1 ? fact`That node` : fact`At least one of them`} granted it to another client within that time.`,
          ],
        ),
      ),
    );
  }

  #reportForeign(node: NodeId, key: string, owner: NodeId, by: NodeId): void {
    this.#report(
      createViolation(
        'owner-only-release',
        [node, owner, by],
        aboutLock(
          key,
          fact`${this.#nameOf(by)} removed ${this.#nameOf(owner)}'s lock ${key} on ${this.#nameOf(node)}.`,
        ),
        [fact`A release must delete the key only if it holds the client's own value.`],
      ),
    );
  }
}

/**
 * Returns a grant id: the value, followed by the key for the additional keys of a multi-resource
 * lock.
 */
function createGrantId(value: string, key: string, first: boolean): string {
  return first ? value : `${value} ${key}`;
}

function getLockValue(id: string): string {
  const end = id.indexOf(' ');
  return end < 0 ? id : id.slice(0, end);
}
