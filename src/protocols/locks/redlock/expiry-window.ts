import { aboutLock } from '../../kit/violation-subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact } from '../../../checker/index.ts';
import { createViolation } from '../../kit/violations.ts';
import { formatMs } from '../common/index.ts';
import type { ReportViolation } from '../../kit/protocol.ts';
import type { RedlockConfig } from './config.ts';

/** Allows for rounding: deadlines and the times they are compared with are whole milliseconds. */
const ROUNDING_US = 2_000;

/**
 * Checks that a server removes an expired key within one active expiry cycle. A server that is
 * paused or down misses its cycles.
 */
export class ExpiryWindow {
  /** The longest time for which a server stored an expired key, in µs. */
  lateUs = 0;
  readonly #windowUs: number;
  readonly #nowUs: () => number;
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;
  /** The time since which each server has run without interruption, on its own clock. */
  readonly #awakeUs = new Map<NodeId, number>();
  readonly #clocks = new Map<NodeId, () => number>();

  constructor(
    { redis, failover }: RedlockConfig,
    nowUs: () => number,
    nameOf: (id: NodeId) => string,
    report: ReportViolation,
  ) {
    // A replica does not expire keys. It removes overdue keys only some time after its promotion.
    this.#windowUs = failover ? Infinity : redis.activeExpiryUs + ROUNDING_US;
    this.#nowUs = nowUs;
    this.#nameOf = nameOf;
    this.#report = report;
  }

  /** A server whose clock is frozen runs no cycles, so its uptime is read from that clock. */
  started(node: NodeId, monotonicUs: () => number): void {
    this.#clocks.set(node, monotonicUs);
    this.awake(node);
  }

  #readClockUs(node: NodeId): number {
    return (this.#clocks.get(node) ?? this.#nowUs)();
  }

  /** Records that the server has started or resumed after a pause. */
  awake(node: NodeId): void {
    this.#awakeUs.set(node, this.#readClockUs(node));
  }

  /** Whether the server should have run an expiry cycle within the last `elapsedMs`. */
  isTooLate(node: NodeId, elapsedMs: number): boolean {
    // The first cycle after an interruption finds the keys that expired during it.
    const wasAwake = this.#readClockUs(node) - 2 * this.#windowUs >= (this.#awakeUs.get(node) ?? 0);
    return wasAwake && elapsedMs * 1_000 > this.#windowUs;
  }

  expired(node: NodeId, key: string, overdueMs: number): void {
    const lateUs = overdueMs * 1_000;
    this.lateUs = Math.max(this.lateUs, lateUs);
    if (!this.isTooLate(node, overdueMs)) return;
    this.#report(
      createViolation(
        'expires-in-time',
        [node],
        aboutLock(
          key,
          fact`${this.#nameOf(node)} stored lock ${key} for ${formatMs(lateUs)} after its TTL had expired.`,
        ),
        [fact`It should remove all expired keys every ${formatMs(this.#windowUs - ROUNDING_US)}.`],
      ),
    );
  }
}
