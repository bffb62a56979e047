import {
  readUndamaged,
  type Disk,
  type DiskError,
  type Message,
  type NodeEnv,
  type NodeId,
  type NodeProgram,
} from '../../sim/index.ts';
import { StableLog, type Compaction, type LogObserver } from './stable-log.ts';

const GENERATIONS_PER_INCARNATION = 1_000_000;

/** An entry needs about three records. The slack is small, so that short runs compact too. */
export function getMaxLogLength(liveEntries: number): number {
  return 16 + 4 * liveEntries;
}

/** A bug may leave more records than this. Compacting them at every event would take quadratic time. */
const MAX_EXCESS_RECORDS = 256;

/** The {@link LoggedNode.generation} of a server that has never lost its memory. */
export const FIRST_GENERATION = 1;

/**
 * A server whose state comes from a write-ahead log. It starts serving once the log has been read
 * and is durable. After a failed fsync it recovers from the disk, as it does after a crash.
 */
export abstract class LoggedNode<R, S = never> implements NodeProgram {
  readonly env: NodeEnv;
  protected readonly log: StableLog<R, S>;
  /** The state before the records that `replay` receives. It is on disk, so never modify it. */
  protected summary: S | undefined;
  /** False during recovery, when the node ignores messages and timers. */
  protected ready = false;
  /**
   * Increases whenever the volatile state is lost. A request that names an earlier generation may
   * have been handled and forgotten, like one on a connection that a restart has closed.
   */
  protected generation: number;
  #retryAtLength = 0;

  constructor(env: NodeEnv, observer: LogObserver<R> | null) {
    this.env = env;
    this.log = new StableLog(env.disk, 'log', observer);
    this.generation = (env.incarnation - 1) * GENERATIONS_PER_INCARNATION;
  }

  /** False while the node recovers. @internal */
  get isServing(): boolean {
    return this.ready;
  }

  onStart(): void {
    this.#restart();
  }

  onMessage(from: NodeId, message: Message, replyTo: number): void {
    if (!this.ready) return;
    this.receive(from, message, replyTo);
    this.#compactIfDue();
  }

  onTimer(name: string): void {
    if (!this.ready) return;
    this.timeout(...splitTimerName(name));
    this.#compactIfDue();
  }

  onSynced(token: number, error: DiskError | null): void {
    if (this.log.synced(token, error)) this.#restart();
    else if (this.ready) this.#compactIfDue();
  }

  /** A server whose log is damaged stops, because it cannot know what it has promised. */
  protected readLog(disk: Disk, file: string): readonly unknown[] {
    return readUndamaged(disk, file);
  }

  /** Returns the initial records of a new log. */
  protected firstRecords(): readonly R[] {
    return [];
  }

  /** Counts the entries in memory that need their records. With Infinity, the log keeps them all. */
  protected countLiveEntries(): number {
    return Infinity;
  }

  /** Drops the records of what the node has forgotten, so that a restart does not replay them. */
  protected compact?(records: readonly R[], summary: S | undefined): Compaction<R, S>;
  /** Discards all volatile state and rebuilds it from the log. Must not send messages. */
  protected abstract replay(records: readonly R[]): void;
  /** Called after recovery to resume the work that was in progress. */
  protected abstract resume(): void;
  protected abstract receive(from: NodeId, message: Message, replyTo: number): void;
  /**
   * Handles the timer `purpose:subject` or `purpose`. It may have been set before the last
   * recovery.
   */
  protected abstract timeout(purpose: string, subject: string): void;

  #compactIfDue(): void {
    if (this.compact === undefined) return;
    const maxLength = getMaxLogLength(this.countLiveEntries());
    if (this.log.length <= Math.max(maxLength, this.#retryAtLength)) return;
    this.log.compact(this.compact.bind(this));
    const { length } = this.log;
    this.#retryAtLength = length > maxLength + MAX_EXCESS_RECORDS ? 2 * length : 0;
  }

  #restart(): void {
    this.ready = false;
    this.log.recover(
      this.firstRecords(),
      (records, summary) => {
        this.summary = summary;
        this.generation += 1;
        this.replay(records);
        this.ready = true;
        this.resume();
      },
      this.readLog.bind(this),
    );
  }
}

/** Splits a timer name `purpose:subject`. The subject is empty if the name has no colon. */
export function splitTimerName(name: string): readonly [purpose: string, subject: string] {
  const colon = name.indexOf(':');
  return colon < 0 ? [name, ''] : [name.slice(0, colon), name.slice(colon + 1)];
}
