import {
  CHECK_INVARIANTS,
  dropTornTail,
  invariant,
  readUndamaged,
  type Disk,
  type DiskError,
} from '../../sim/index.ts';

/** Receives the events of a node's log. Positions count records from 1 within one incarnation. */
export interface LogObserver<R> {
  /** Called when the node has recovered its log. All of these records are durable. */
  logRecovered(records: readonly R[]): void;
  logAppended(record: R, position: number): void;
  /** Called when an fsync is requested. */
  logForced(): void;
  /** Called when all records up to `position` are durable. */
  logDurable(position: number): void;
}

/**
 * A write-ahead log in one file on the simulated disk. A record is durable only after `force`.
 *
 * Recovery reads up to the first torn record, rewrites the result as one record (write a temporary
 * file, then rename it) and fsyncs it before the owner acts. This is necessary because the records
 * may exist only in the page cache, even after a failed fsync. A failed fsync also triggers
 * recovery: it reports its error only once and the data may be lost, so the owner must discard its
 * volatile state and restart from the disk. If a synced record is damaged, the process exits.
 */
export class StableLog<R> {
  readonly #disk: Disk;
  readonly #file: string;
  readonly #observer: LogObserver<R> | null;
  #appended = 0;
  #token = 0;
  /** Pending fsyncs, oldest first. Those from before the last rewrite are dropped. */
  #waiting: Force[] = [];

  constructor(disk: Disk, file: string, observer: LogObserver<R> | null) {
    this.#disk = disk;
    this.#file = file;
    this.#observer = observer;
  }

  /**
   * Reads the log, or uses `first` if there is none. Calls `ready` once the records are durable.
   */
  recover(
    first: readonly R[],
    ready: (records: readonly R[]) => void,
    read: typeof readUndamaged = readUndamaged,
  ): void {
    const found = read(this.#disk, this.#file);
    const [head, ...appended] = dropTornTail(found);
    if (CHECK_INVARIANTS)
      invariant(head === undefined || isCheckpoint(head), 'stable log: first record = checkpoint');
    const base = found.length === 0 ? first : isCheckpoint<R>(head) ? head.checkpoint : [];
    const records = base.concat(appended as R[]);
    this.rewrite(records, () => {
      ready(records);
    });
  }

  /** Replaces the whole log and calls `then` once it is durable. Pending fsyncs never call back. */
  rewrite(records: readonly R[], then: () => void): void {
    const snapshot = [...records];
    this.#waiting = [];
    this.#disk.put(this.#file, { checkpoint: snapshot } satisfies Checkpoint<R>);
    this.#appended = 0;
    this.#sync(0, () => {
      this.#observer?.logRecovered(snapshot);
      then();
    });
  }

  append(record: R): void {
    this.#disk.append(this.#file, record);
    this.#appended += 1;
    this.#observer?.logAppended(record, this.#appended);
  }

  /** Makes all appended records durable, then calls `then`. */
  force(then: () => void): void {
    this.#observer?.logForced();
    this.#sync(this.#appended, then);
  }

  /** Call this from `onSynced`. Returns true if the fsync failed and the owner must recover. */
  synced(token: number, error: DiskError | null): boolean {
    const forced = this.#take(token);
    if (forced === null) return false;
    if (error !== null) return true;
    if (forced.position > 0) this.#observer?.logDurable(forced.position);
    forced.then();
    return false;
  }

  #take(token: number): Force | null {
    const waiting = this.#waiting;
    for (let index = 0; index < waiting.length; index += 1) {
      const force = waiting[index]!;
      if (force.token !== token) continue;
      waiting.splice(index, 1);
      return force;
    }
    return null;
  }

  #sync(position: number, then: () => void): void {
    this.#token += 1;
    this.#waiting.push({ token: this.#token, position, then });
    this.#disk.sync(this.#token);
  }
}

interface Force {
  readonly token: number;
  readonly position: number;
  readonly then: () => void;
}

interface Checkpoint<R> {
  readonly checkpoint: readonly R[];
}

function isCheckpoint<R>(record: unknown): record is Checkpoint<R> {
  return typeof record === 'object' && record !== null && 'checkpoint' in record;
}
