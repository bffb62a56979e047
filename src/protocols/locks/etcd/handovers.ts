import type { NodeId } from '../../../sim/engine/env.ts';
import { fact } from '../../../checker/verdict/fact.ts';
import { broken } from '../../kit/judge.ts';
import { inMs } from '../common/index.ts';
import type { Grant } from '../common/index.ts';
import type { ReportViolation } from '../../kit/protocol.ts';
import { folderOf } from './store.ts';
import type { KeyValue } from './store.ts';

interface HolderEnd {
  readonly key: KeyValue;
  readonly atUs: number;
  /** The store's revision then: who had a key by then was waiting. */
  readonly revision: number;
  /** Its owner deleted the key; else its lease ended first. */
  readonly released: boolean;
}

/** The end of the holder that was the last to end in a folder. */
interface LastEnd {
  readonly end: HolderEnd;
  /** What each server's clock said then; null after a release, which no lock-delay follows. */
  readonly clocks: ReadonlyMap<NodeId, number> | null;
  /** Nobody took the lock since. */
  free: boolean;
}

/** How a lock passes from one holder to the next, by the order of the log and in true time. */
export class Handovers {
  /** The longest from the end of a holder, by its release or by its lease, to the grant of one who was waiting by then, µs. */
  longestUs = 0;
  readonly #lockDelayUs: number;
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;
  /** By folder. */
  readonly #ends = new Map<string, LastEnd>();
  readonly #clocks = new Map<NodeId, () => number>();

  constructor(lockDelayUs: number, nameOf: (id: NodeId) => string, report: ReportViolation) {
    this.#lockDelayUs = lockDelayUs;
    this.#nameOf = nameOf;
    this.#report = report;
  }

  /** A lock-delay is as long as the leader's monotonic clock makes it: whoever may lead shows its own. */
  showClock(server: NodeId, monotonicUs: () => number): void {
    this.#clocks.set(server, monotonicUs);
  }

  ended(end: HolderEnd): void {
    const clocks = end.released
      ? null
      : new Map([...this.#clocks].map(([server, read]) => [server, read()]));
    this.#ends.set(folderOf(end.key.key), { end, clocks, free: true });
  }

  /** As {@link longestUs}, with those who still wait. `isWaitedFor`: somebody does, and did at this revision. */
  longestByUs(nowUs: number, isWaitedFor: (folder: string, revision: number) => boolean): number {
    let { longestUs } = this;
    for (const [folder, { end, free }] of this.#ends)
      if (free && isWaitedFor(folder, end.revision))
        longestUs = Math.max(longestUs, nowUs - end.atUs);
    return longestUs;
  }

  granted({ key, client }: Grant, path: string, revision: number, nowUs: number): void {
    const last = this.#ends.get(folderOf(path));
    if (last === undefined) return;
    last.free = false;
    const { end, clocks } = last;
    // One that takes the lock with a key that has lapsed itself is no other: `grant-has-key` speaks of it.
    if (end.key.key === path) return;
    const passedUs = nowUs - end.atUs;
    if (revision <= end.revision) this.longestUs = Math.max(this.longestUs, passedUs);
    if (clocks === null) return;
    const countedUs = [...clocks].map(([server, us]) => this.#clocks.get(server)!() - us);
    if (Math.max(...countedUs) < this.#lockDelayUs)
      this.#report(
        broken(
          'lock-delay',
          [client],
          fact`${this.#nameOf(client)} takes lock ${key} with ${path} ${inMs(passedUs)} after the lease of ${end.key.key} had ended.`,
          [
            fact`Its owner had not released it: the lock-delay of ${inMs(this.#lockDelayUs)} began at ${inMs(end.atUs)}.`,
          ],
        ),
      );
  }
}
