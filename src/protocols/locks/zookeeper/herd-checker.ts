import { aboutZnode } from './queue-rules.ts';
import { fact } from '../../../checker/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { ReportViolation } from '../../kit/protocol.ts';
import { createViolation } from '../../kit/violations.ts';
import type { LockUsage } from '../common/index.ts';

/** The effect of one transaction on one queue. */
interface QueueChange {
  readonly zxid: number;
  readonly folder: string;
  /** The number of contenders that waited for the changed znodes. */
  waiters: number;
  readonly wokenSessions: Set<number>;
}

/**
 * Checks that a change to a queue wakes only the contenders that waited for it. Each server
 * notifies its own clients, and a herd grows with its queue, so the size of a herd is not known
 * when it first appears. The largest one is reported when its queue is empty or the run ends.
 */
export class HerdChecker {
  readonly #report: ReportViolation;
  readonly #usage: LockUsage;
  /** Keyed by zxid and queue. */
  readonly #changes = new Map<string, QueueChange>();
  /** By zxid, when its latest notification reached a client. */
  readonly #receivedUs = new Map<number, number>();
  #largestHerd: QueueChange | null = null;
  /** The most contenders that one change woke, without the final reads. */
  maxWakeups = 0;

  constructor(report: ReportViolation, usage: LockUsage) {
    this.#report = report;
    this.#usage = usage;
  }

  /** Allows a change to wake this many more contenders. */
  allow(zxid: number, folder: string, waiters: number): void {
    this.#getChange(zxid, folder).waiters += waiters;
  }

  /** A session counts once, although it may still have a watch on a server that it has left. */
  woke(zxid: number, folder: string, session: number): void {
    const change = this.#getChange(zxid, folder);
    const { size } = change.wokenSessions.add(session);
    if (this.#usage.isMeasuring) this.maxWakeups = Math.max(this.maxWakeups, size);
    if (size > countAllowed(change) && size > (this.#largestHerd?.wokenSessions.size ?? 0))
      this.#largestHerd = change;
  }

  received(zxid: number, nowUs: number): void {
    this.#receivedUs.set(zxid, nowUs);
  }

  queueEmptied(folder: string): void {
    if (this.#largestHerd?.folder === folder) this.reportLargestHerd();
  }

  reportLargestHerd(): void {
    const herd = this.#largestHerd;
    if (herd === null) return;
    this.#largestHerd = null;
    const violation = createViolation(
      'no-herd',
      [],
      aboutZnode(
        herd.folder,
        fact`one change under ${herd.folder} woke ${herd.wokenSessions.size} contenders instead of ${countAllowed(herd)}.`,
      ),
      [
        fact`Each contender must watch only the znode that it waits for, so that a release wakes no others.`,
      ],
    );
    this.#report(Object.assign(violation, { occurredUs: this.#receivedUs.get(herd.zxid) }));
  }

  #getChange(zxid: number, folder: string): QueueChange {
    const key = `${zxid} ${folder}`;
    return getOrCreate(this.#changes, key, () => ({
      zxid,
      folder,
      waiters: 0,
      wokenSessions: new Set(),
    }));
  }
}

function countAllowed({ waiters }: QueueChange): number {
  return Math.max(1, waiters);
}
