import { aboutLock } from '../../kit/violation-subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact } from '../../../checker/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { createViolation } from '../../kit/violations.ts';
import { citeTime, formatMs } from '../common/index.ts';
import type { ReportViolation } from '../../kit/protocol.ts';
import type { Reply } from '../../../redis/index.ts';
import { isDurable, type RedlockConfig } from './config.ts';

interface Waiter {
  /** The lock value that identifies the waiter's requests. */
  readonly value: string;
  readonly key: string;
  readonly client: NodeId;
  /**
   * Logical timestamps of the waiter's first request and of the reply that confirmed it was queued.
   */
  readonly arrivedAt: number;
  queuedAt: number | null;
  queuedUs: number;
  /** The arrival time of the waiter's latest request that got a reply. */
  lastRequestUs: number;
  /** True if the queue entry may exist only in the page cache, so that a reply proves nothing. */
  doubtful: boolean;
  /** True once the waiter has been granted the lock. */
  served: boolean;
}

/**
 * Checks on the server side, in true time, that the queue is served in order. A waiter counts as
 * earlier only if the server confirmed its position before the other one arrived, because a power
 * loss may undo an unconfirmed entry.
 */
export class FairOrder {
  /** The number of times that a live waiter was overtaken by a later one. */
  overtakes = 0;
  /** The longest time that a departed waiter remained in a queue, in µs. */
  #deadWaiterUs = 0;
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;
  readonly #nowUs: () => number;
  /** Whether order is guaranteed. It is not if the server may evict the queue. */
  readonly #isOrderGuaranteed: boolean;
  readonly #isDurable: boolean;
  /** A waiter that does not retry within this time may be dropped. */
  readonly #silenceUs: number;
  readonly #waiters = new Map<string, Waiter>();
  /**
   * Returns when the client with this value gave up, released or crashed. That may be before its
   * request arrived.
   */
  readonly #goneUs: (value: string) => number | null;
  /**
   * The waiter and the arrival time of each request, keyed by identity. The reply may be delayed by
   * an fsync.
   */
  readonly #requests = new WeakMap<readonly string[], { waiter: Waiter; atUs: number }>();
  readonly #queues = new Map<string, readonly string[]>();
  #steps = 0;

  constructor(
    config: RedlockConfig,
    nameOf: (id: NodeId) => string,
    report: ReportViolation,
    nowUs: () => number,
    goneUs: (value: string) => number | null,
  ) {
    this.#goneUs = goneUs;
    this.#nameOf = nameOf;
    this.#report = report;
    this.#nowUs = nowUs;
    const { fair, redis, fairWaitUs, driftPpm, driftConstUs } = config;
    this.#isOrderGuaranteed = fair && !redis.memory.policy.startsWith('allkeys');
    this.#isDurable = isDurable(config);
    // A correct server's clock may be fast by the drift margin, and it counts whole milliseconds.
    this.#silenceUs = fairWaitUs * (1 - driftPpm / 1_000_000) - driftConstUs - 1_000;
  }

  requestReceived(command: readonly string[], client: NodeId): void {
    const request = parseFairRequest(command);
    if (request === null) return;
    const { key, value } = request;
    const waiter = getOrCreate(this.#waiters, value, () =>
      createWaiter(value, key, client, this.#next()),
    );
    this.#requests.set(command, { waiter, atUs: this.#nowUs() });
  }

  /** Handles the reply to a lock request: a queue position from 1, or 0 if the lock is granted. */
  replySent(command: readonly string[], reply: Reply): void {
    if (this.#waiters.size === 0) return;
    const request = this.#requests.get(command);
    const position = getQueuePosition(reply);
    if (request === undefined || position === null || position === 0) return;
    const { waiter, atUs } = request;
    // A late reply may arrive after the lock was granted.
    if (waiter.served) return;
    const silentUs = atUs - waiter.lastRequestUs;
    // A waiter that did not retry in time may have been dropped and requeued at the end.
    if (waiter.queuedAt === null || silentUs >= this.#silenceUs) {
      waiter.queuedAt = this.#next();
      waiter.queuedUs = this.#nowUs();
    }
    waiter.lastRequestUs = atUs;
  }

  /** Records that the server granted or extended the lock for this value. */
  granted(key: string, value: string): void {
    const winner = this.#waiters.get(value);
    if (winner === undefined || winner.served) return;
    winner.served = true;
    for (const other of this.#waiters.values())
      if (other.key === key && this.#isOvertaken(other, winner)) {
        this.overtakes += 1;
        if (this.#isOrderGuaranteed) this.#reportOvertaken(other, winner);
      }
  }

  /** Records that the server has restarted and loaded whatever its file contains. */
  restarted(): void {
    if (!this.#isDurable) this.#queues.clear();
    for (const waiter of this.#waiters.values()) {
      waiter.doubtful ||= waiter.queuedAt === null;
      // The waiter may have to be queued again.
      if (!this.#isDurable) waiter.queuedAt = null;
    }
  }

  /** Records the contents of a queue on the server. `queue` is its Redis key. */
  queued(queue: string, values: readonly string[]): void {
    // This is called for every deleted key, and most of them are not queues.
    if (values.length === 0 && !this.#queues.has(queue)) return;
    const kept = new Set(values);
    for (const value of this.#queues.get(queue) ?? []) {
      const goneUs = this.#goneUs(value);
      if (goneUs !== null && !kept.has(value))
        this.#deadWaiterUs = Math.max(this.#deadWaiterUs, this.#nowUs() - goneUs);
    }
    for (const value of values) {
      const waiter = this.#waiters.get(value);
      // The waiter lost its lock, or a power loss undid the grant. It keeps its original position.
      if (waiter?.served === true && this.#goneUs(value) === null)
        this.#waiters.set(value, createWaiter(value, waiter.key, waiter.client, waiter.arrivedAt));
    }
    this.#queues.set(queue, values);
  }

  listQueued(): readonly string[] {
    return [...this.#queues.values()].flat();
  }

  /** Returns the longest time that a departed waiter was in a queue, including current entries. */
  maxDeadWaiterUs(): number {
    const open = this.listQueued().flatMap((value) => {
      const goneUs = this.#goneUs(value);
      return goneUs === null ? [] : [this.#nowUs() - goneUs];
    });
    return open.reduce((longest, us) => Math.max(longest, us), this.#deadWaiterUs);
  }

  #isOvertaken(other: Waiter, winner: Waiter): boolean {
    return (
      !other.served &&
      this.#goneUs(other.value) === null &&
      !other.doubtful &&
      other.queuedAt !== null &&
      other.queuedAt < winner.arrivedAt &&
      this.#nowUs() - other.lastRequestUs < this.#silenceUs
    );
  }

  #next(): number {
    this.#steps += 1;
    return this.#steps;
  }

  #reportOvertaken(other: Waiter, winner: Waiter): void {
    const overtaken = this.#nameOf(other.client);
    this.#report(
      createViolation(
        'fair-order',
        [other.client, winner.client],
        aboutLock(
          winner.key,
          fact`the server granted lock ${winner.key} to ${this.#nameOf(winner.client)} while ${overtaken}, which arrived earlier, was still waiting and retrying.`,
        ),
        [
          fact`${overtaken} had been queued since ${citeTime(other.queuedUs)}, before the first request of ${this.#nameOf(winner.client)}.`,
          fact`Its last request was ${formatMs(this.#nowUs() - other.lastRequestUs)} earlier; a waiter may be dropped only after ${formatMs(this.#silenceUs)} without one.`,
        ],
      ),
    );
  }
}

function createWaiter(value: string, key: string, client: NodeId, arrivedAt: number): Waiter {
  return {
    value,
    key,
    client,
    arrivedAt,
    queuedAt: null,
    queuedUs: 0,
    lastRequestUs: 0,
    doubtful: false,
    served: false,
  };
}

/** Returns the key and the value of a fair lock request, or null for any other command. */
function parseFairRequest(command: readonly string[]): { key: string; value: string } | null {
  return isFairRequest(command[1]) ? { key: command[3]!, value: command[6]! } : null;
}

export function isFairRequest(script: string | undefined): boolean {
  return script === 'fair-acquire' || script === 'fair-try-acquire';
}

/** Returns the queue position in a reply (0 if the lock is granted), or null for an error. */
export function getQueuePosition(reply: Reply): number | null {
  const position: unknown = Array.isArray(reply) ? reply[0] : reply;
  return typeof position === 'number' ? position : null;
}
