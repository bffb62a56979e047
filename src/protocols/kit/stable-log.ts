import {
  CHECK_INVARIANTS,
  invariant,
  readUndamaged,
  recoverLog,
  type Disk,
  type DiskError,
} from '../../sim/index.ts';

/** Receives the events of a node's log. Positions count records from 1 within one incarnation. */
export interface LogObserver<R> {
  /**
   * Called when the node has recovered its log. It consists of the first `compacted` records that
   * were ever written, in compacted form, and then `records`. All of them are durable.
   */
  logRecovered(records: readonly R[], compacted: number): void;
  logCompacted?(): void;
  logAppended(record: R, position: number): void;
  /** Called when an fsync is requested. */
  logForced(): void;
  /** Called when all records up to `position` are durable. */
  logDurable(position: number): void;
}

/** The records that a compaction keeps, and the state that replaces the others. */
export interface Compaction<R, S> {
  readonly records: readonly R[];
  readonly summary?: S;
}

/**
 * A write-ahead log in one file on the simulated disk. A record is durable only after `force`.
 *
 * The owner acts only once the result of `recoverLog` is durable. A failed fsync also triggers
 * recovery: it reports its error only once and the data may be lost, so the owner must discard its
 * volatile state and restart from the disk.
 */
export class StableLog<R, S = never> {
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
   * Reads the log, or uses `first` if there is none. Once that is durable, calls `ready` with the
   * records that the summary does not cover.
   */
  recover(
    first: readonly R[],
    ready: (records: readonly R[], summary: S | undefined) => void,
    read: typeof readUndamaged = readUndamaged,
  ): void {
    if (this.#disk.read(this.#file).length === 0) {
      this.rewrite(first, () => {
        ready(first, undefined);
      });
      return;
    }
    const head = recoverLog(this.#disk, this.#file, toCheckpoint<R, S>, read);
    this.#syncCheckpoint(head, () => {
      ready(head.checkpoint, head.summary);
    });
  }

  get isSyncing(): boolean {
    return this.#waiting.length > 0;
  }

  /** The number of records in the file, which a restart would replay. */
  get length(): number {
    const file = this.#disk.read(this.#file);
    return file.length === 0
      ? 0
      : (file[0] as Checkpoint<R, S>).checkpoint.length + file.length - 1;
  }

  /**
   * Replaces the file with a shorter equivalent. That needs no fsync of its own: if the replacement
   * is lost, the later records follow the old contents.
   */
  compact(shorten: (records: readonly R[], summary: S | undefined) => Compaction<R, S>): void {
    const head = toCheckpoint<R, S>(this.#disk.read(this.#file));
    const all = head.checkpoint;
    const { records, summary } = shorten(all, head.summary);
    if (records.length === all.length) return;
    const dropped = (head.dropped ?? 0) + all.length - records.length;
    this.#disk.put(this.#file, { checkpoint: records, summary, dropped, kept: records.length });
    this.#observer?.logCompacted?.();
  }

  /** Replaces the whole log and calls `then` once it is durable. Pending fsyncs never call back. */
  rewrite(records: readonly R[], then: () => void): void {
    const head = { checkpoint: [...records] };
    this.#disk.put(this.#file, head);
    this.#syncCheckpoint(head, then);
  }

  #syncCheckpoint(head: Checkpoint<R, S>, then: () => void): void {
    this.#waiting = [];
    this.#appended = 0;
    this.#sync(0, () => {
      const { checkpoint, dropped = 0, kept = 0 } = head;
      this.#observer?.logRecovered(checkpoint.slice(kept), dropped + kept);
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

function toCheckpoint<R, S>(file: readonly unknown[]): Checkpoint<R, S> {
  const [head = { checkpoint: [] }, ...appended] = file as [Checkpoint<R, S>?, ...R[]];
  if (CHECK_INVARIANTS) invariant('checkpoint' in head, 'stable log: first record = checkpoint');
  return appended.length === 0 ? head : { ...head, checkpoint: head.checkpoint.concat(appended) };
}

interface Force {
  readonly token: number;
  readonly position: number;
  readonly then: () => void;
}

interface Checkpoint<R, S> {
  readonly checkpoint: readonly R[];
  /** The state that replaces the `dropped` records. */
  readonly summary?: S;
  readonly dropped?: number;
  /** The number of records at the start of `checkpoint` that the last compaction kept. */
  readonly kept?: number;
}
