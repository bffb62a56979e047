import { aboutLock } from '../../kit/violation-subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact } from '../../../checker/index.ts';
import { createViolation } from '../../kit/violations.ts';
import { citeTime, formatMs, type Grant } from '../common/index.ts';
import type { ReportViolation } from '../../kit/protocol.ts';
import { getLockPrefix, type KeyValue } from './store.ts';

interface HolderEnd {
  readonly key: KeyValue;
  readonly atUs: number;
  /** The store's revision at that time. Contenders with keys up to this revision were waiting. */
  readonly revision: number;
  /** True if the owner deleted the key, false if its lease expired first. */
  readonly released: boolean;
}

/** The most recent end of a hold on one lock. */
interface LastEnd {
  readonly end: HolderEnd;
  /** Each server's clock reading at that time. Null after a release, which has no lock-delay. */
  readonly clocks: ReadonlyMap<NodeId, number> | null;
  /** True until another client acquires the lock. */
  free: boolean;
}

/**
 * Measures how long a lock takes to pass to the next holder, and checks the lock-delay. It follows
 * the order of the log and uses true time.
 */
export class Handovers {
  /** The longest time in µs from a release or expiry to the grant of a client that was waiting. */
  longestUs = 0;
  readonly #lockDelayUs: number;
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;
  /** Keyed by the lock's key prefix. */
  readonly #ends = new Map<string, LastEnd>();
  readonly #clocks = new Map<NodeId, () => number>();

  constructor(lockDelayUs: number, nameOf: (id: NodeId) => string, report: ReportViolation) {
    this.#lockDelayUs = lockDelayUs;
    this.#nameOf = nameOf;
    this.#report = report;
  }

  /**
   * Registers a server's monotonic clock. The leader's clock times the lock-delay, and any server
   * may become the leader.
   */
  registerClock(server: NodeId, monotonicUs: () => number): void {
    this.#clocks.set(server, monotonicUs);
  }

  ended(end: HolderEnd): void {
    const clocks = end.released
      ? null
      : new Map([...this.#clocks].map(([server, read]) => [server, read()]));
    this.#ends.set(getLockPrefix(end.key.key), { end, clocks, free: true });
  }

  /**
   * Returns {@link longestUs}, including clients that are still waiting. `isWaitedFor` returns
   * whether a client that was waiting at the revision is still waiting.
   */
  longestByUs(nowUs: number, isWaitedFor: (folder: string, revision: number) => boolean): number {
    let { longestUs } = this;
    for (const [folder, { end, free }] of this.#ends)
      if (free && isWaitedFor(folder, end.revision))
        longestUs = Math.max(longestUs, nowUs - end.atUs);
    return longestUs;
  }

  granted({ key, client }: Grant, path: string, revision: number, nowUs: number): void {
    const last = this.#ends.get(getLockPrefix(path));
    if (last === undefined) return;
    last.free = false;
    const { end, clocks } = last;
    // A client that acquires the lock with its own expired key is reported by `grant-has-key`.
    if (end.key.key === path) return;
    const passedUs = nowUs - end.atUs;
    if (revision <= end.revision) this.longestUs = Math.max(this.longestUs, passedUs);
    if (clocks === null) return;
    const countedUs = [...clocks].map(([server, us]) => this.#clocks.get(server)!() - us);
    if (Math.max(...countedUs) < this.#lockDelayUs)
      this.#report(
        createViolation(
          'lock-delay',
          [client],
          aboutLock(
            key,
            fact`${this.#nameOf(client)} acquired lock ${key} with ${path} ${formatMs(passedUs)} after the lease of ${end.key.key} had expired.`,
          ),
          [
            fact`The previous holder had not released it, so a lock-delay of ${formatMs(this.#lockDelayUs)} began at ${citeTime(end.atUs)}.`,
          ],
        ),
      );
  }
}
