import type { NodeEnv, NodeId } from '../../../../sim/index.ts';
import { toHex32 } from '../../../../util/index.ts';
import { isOk, releaseChannel, type RedisRequest, type Reply } from '../../../../redis/index.ts';
import type { Attempt, Lock } from './lock.ts';
import { getDriftMarginUs, getQuorum, type RedlockConfig } from '../config.ts';
import type { RedlockMonitor } from '../monitor.ts';
import type { Ballot } from './quorum-call.ts';

const MS_US = 1_000;

/**
 * The decision rules of RedLock, one method each, from the Redis documentation "Distributed Locks
 * with Redis" (RD). These methods send no messages. `redlock.ts` has the steps.
 */
export class RedLockRules {
  protected readonly env: NodeEnv;
  protected readonly config: RedlockConfig;
  protected readonly monitor: RedlockMonitor | null;
  protected readonly nodes: readonly NodeId[];

  constructor(env: NodeEnv, config: RedlockConfig, monitor: RedlockMonitor | null) {
    this.env = env;
    this.config = config;
    this.monitor = monitor;
    this.nodes = Array.from({ length: config.nodes }, (_, node) => node);
  }

  // --- Time ---

  /**
   * RD step 1. The clock is monotonic, because a wall clock that is set back would lengthen the
   * lease.
   */
  protected clockUs(): number {
    return this.env.monotonicUs();
  }

  protected ttlUs(): number {
    return this.config.ttlUs;
  }

  protected driftUs(): number {
    return getDriftMarginUs(this.config);
  }

  /** RD step 3. Returns the remaining TTL, assuming that it began when the attempt started. */
  protected validityUs({ startUs }: Attempt): number {
    return this.ttlUs() - (this.clockUs() - startUs) - this.driftUs();
  }

  protected isValid(validityUs: number): boolean {
    return validityUs > 0;
  }

  /**
   * The delay is random so that contenders that collided do not collide again (RD, "Retry on
   * failure").
   */
  protected retryDelayUs(): number {
    const { retryDelayUs, retryJitterUs } = this.config;
    return this.env
      .random('retry')
      .between(retryDelayUs - retryJitterUs, retryDelayUs + retryJitterUs);
  }

  // --- Waiting with `wait: notify` ---

  /**
   * Returns the time until the blocking keys have expired on a majority. A node that did not reject
   * the attempt counts as free now.
   */
  protected freeUs({ replies }: Ballot): number {
    const left = this.nodes.map((node) => {
      const reply = replies[node];
      return typeof reply === 'number' ? reply : 0;
    });
    return 1_000 * left.sort((a, b) => a - b)[this.quorum() - 1]!;
  }

  /** A notification may be lost and an expiry sends none, so wait at most for the remaining TTL. */
  protected maxWaitUs(freeUs: number): number {
    return Math.min(freeUs + MS_US, this.config.newsWithinUs);
  }

  /**
   * All waiters are notified at once. With several nodes they add jitter, to avoid splitting the
   * votes.
   */
  protected wakeDelayUs(): number {
    if (this.nodes.length === 1) return 0;
    return this.env.random('retry').between(0, 2 * this.config.retryJitterUs);
  }

  /**
   * The lock may have been released between the attempt and the subscription, without a
   * notification.
   */
  protected retriesAfterSubscribing(): boolean {
    return true;
  }

  // --- Votes ---

  /** The quorum is a majority of all configured nodes, never of the reachable ones. */
  protected quorum(): number {
    return getQuorum(this.nodes.length);
  }

  protected isWon(ballot: Ballot): boolean {
    return ballot.yes.length >= this.quorum();
  }

  /** Returns whether a majority has become impossible. */
  protected isLost({ no, silent }: Ballot): boolean {
    return no.length + silent.length > this.nodes.length - this.quorum();
  }

  /**
   * An attempt is settled when it is won or lost, or when all nodes have responded or timed out. An
   * even number of nodes may split evenly.
   */
  protected isSettled(ballot: Ballot, nodeCount: number): boolean {
    return this.isWon(ballot) || this.isLost(ballot) || countResponses(ballot) === nodeCount;
  }

  /**
   * In sequential mode, continue past a majority so that the lock survives the loss of one node.
   */
  protected shouldContactNext(ballot: Ballot): boolean {
    return !this.isLost(ballot);
  }

  protected isExtended(ballot: Ballot): boolean {
    return this.isWon(ballot);
  }

  // --- Requests ---

  /**
   * The value is unique to the attempt, so a release cannot delete another lock (RD, "Correct
   * implementation with a single instance").
   */
  protected newValue(): string {
    const stream = this.env.random('lock-value');
    let value = '';
    for (let i = 0; i < 4; i += 1) value += toHex32(stream.below(0x1_0000_0000));
    return value;
  }

  /** Returns all keys that a critical section on `key` locks, extends and releases together. */
  protected keysOf(key: string): readonly string[] {
    const others = this.config.alsoLocks[key];
    return others === undefined ? [key] : [key, ...others];
  }

  protected setRequest(key: string, value: string): RedisRequest {
    const keys = this.keysOf(key);
    if (keys.length > 1)
      return createScriptRequest('Set', 'acquire-all', keys, [value, this.ttlText()]);
    const command =
      this.config.wait === 'notify'
        ? ['EVALSHA', 'try-acquire', '1', key, value, this.ttlText()]
        : ['SET', key, value, 'NX', 'PX', this.ttlText()];
    return { type: 'Set', command };
  }

  protected releaseRequest(key: string, value: string): RedisRequest {
    const keys = this.keysOf(key);
    if (keys.length > 1) return createScriptRequest('Release', 'release-all', keys, [value]);
    const command =
      this.config.wait === 'notify'
        ? ['EVALSHA', 'release-and-tell', '1', key, value, releaseChannel(key)]
        : ['EVALSHA', 'release', '1', key, value];
    return { type: 'Release', command };
  }

  protected extendRequest({ key, grant }: Pick<Lock, 'key' | 'grant'>): RedisRequest {
    const keys = this.keysOf(key);
    if (keys.length > 1)
      return createScriptRequest('Extend', 'extend-all', keys, [grant, this.ttlText()]);
    return { type: 'Extend', command: ['EVALSHA', 'extend', '1', key, grant, this.ttlText()] };
  }

  /** Returns the TTL in whole milliseconds, as Redis expects it. */
  protected ttlText(): string {
    return String(Math.floor(this.ttlUs() / 1_000));
  }

  /** A restarted server has lost its script cache, so the client resends the script with EVAL. */
  protected retriesNoScript(): boolean {
    return true;
  }

  /** Returns whether a node's reply to {@link setRequest} grants the lock. */
  protected isGranted(reply: Reply): boolean {
    return isOk(reply);
  }

  // --- Release ---

  /**
   * Returns how long a released lock must remain set, in µs. This is ShedLock's `lockAtLeastFor`,
   * measured from the start of the attempt.
   */
  protected minHoldRemainingUs({ startUs }: Attempt): number {
    return startUs + this.config.lockAtLeastUs - this.clockUs();
  }

  /** Shortens the TTL to `remainingUs` instead of deleting the lock, if the lock still exists. */
  protected shortenTtlRequest(key: string, value: string, remainingUs: number): RedisRequest {
    const keys = this.keysOf(key);
    const script = keys.length > 1 ? 'extend-all' : 'extend';
    return createScriptRequest('Release', script, keys, [
      value,
      String(Math.ceil(remainingUs / MS_US)),
    ]);
  }

  /**
   * Releases on all nodes (RD step 5), starting with those that acknowledged. A node whose response
   * was lost may also have set the key.
   */
  protected releaseTargets({ acked }: Attempt): readonly NodeId[] {
    return acked.concat(this.nodes.filter((node) => !acked.includes(node)));
  }

  /** Returns whether a failed attempt releases the keys that it may have set. */
  protected releasesOnFailure(): boolean {
    return true;
  }

  /** Returns whether a node that responded late holds state for the attempt. */
  protected leavesState(granted: boolean): boolean {
    return granted;
  }

  /** A late grant for an ended attempt leaves a key that no client will use, so release it. */
  protected releasesLate(): boolean {
    return true;
  }

  // --- Extension ---

  /** Returns the local time until which a new lock is valid. */
  protected grantedUntilUs(validityUs: number): number {
    return this.clockUs() + validityUs;
  }

  /** Returns whether to start renewing a new lock. */
  protected startsRenewing(lock: Lock): boolean {
    return this.isHeld(lock);
  }

  protected extendedUntilUs(startUs: number): number {
    return startUs + this.ttlUs() - this.driftUs();
  }

  /**
   * Returns whether to extend the lock again. The count is limited so that a stuck holder cannot
   * keep the lock forever (RD).
   */
  protected keepsAlive(lock: Lock): boolean {
    const { extend, maxExtensions } = this.config;
    return this.isHeld(lock) && (extend === 'watchdog' || lock.extensions < maxExtensions);
  }

  /** A watchdog retries a failed renewal while the lock is valid. A bounded extension does not. */
  protected renewsAfterFailure(lock: Lock): boolean {
    return this.config.extend === 'watchdog' && !lock.over;
  }

  /** Returns whether the holder may still assume that it holds the lock. */
  isHeld(lock: Lock): boolean {
    return !lock.over && this.clockUs() < lock.untilUs;
  }

  // --- Fencing ---

  /**
   * A node accepts each token once, so at most one client gets a majority for it, even while two
   * hold the lock (Kleppmann 2016: tokens must increase strictly).
   */
  protected writeBackRequest(counter: string, token: number): RedisRequest {
    return createScriptRequest('Fence', 'claim-token', [counter], [String(token)]);
  }

  /** A majority must store a token before it is used, or the next holder might not see it. */
  protected writesTokenBack(): boolean {
    return true;
  }
}

export function countResponses({ yes, no, silent }: Ballot): number {
  return yes.length + no.length + silent.length;
}

/** Builds a script call on several keys. */
function createScriptRequest(
  type: RedisRequest['type'],
  script: string,
  keys: readonly string[],
  args: readonly string[],
): RedisRequest {
  return { type, command: ['EVALSHA', script, String(keys.length), ...keys, ...args] };
}
