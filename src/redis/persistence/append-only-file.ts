// Overview: Redis durability: the append-only file, snapshots and asynchronous replication.

import { recoverLog, type Disk, type DiskError, type NodeEnv } from '../../sim/index.ts';
import type { Effect } from '../store.ts';

/**
 * The fsync policy. `off` disables the append-only file, and `no` leaves flushing to the operating
 * system.
 */
export type AofMode = 'off' | 'no' | 'everysec' | 'always';

export const FILE = 'appendonly.aof';
const FLUSH_TIMER = 'aof-flush';
/** Interval of the background flush, from Redis' `hz 10`. */
const FLUSH_EVERY_US = 100_000;
/** Maximum time in seconds for which `everysec` buffers changes while an fsync is in progress. */
const MAX_POSTPONE_S = 2;
const MIN_COMPACTED_EFFECTS = 200;

/**
 * Redis' append-only file (AOF).
 *
 * With `always`, a reply waits until all earlier writes are durable, and the process exits if an
 * fsync fails.
 *
 * With `everysec`, a power loss can lose up to a second of acknowledged commands. A process crash
 * loses only the changes that are buffered (for at most 2 s) while an fsync is in progress. After a
 * failed fsync all writes are rejected, and the fsync is retried only when something is appended
 * anyway, such as a key expiry.
 *
 * The rules follow `flushAppendOnlyFile` and `writeCommandsDeniedByDiskError` in Redis 7.0, and
 * were observed on Redis 7.0.15 with a slow and a failing fdatasync. Rewriting the file at startup
 * is this model's addition.
 */
export class AppendOnlyFile {
  readonly #env: NodeEnv;
  readonly #mode: AofMode;
  /** With `everysec`, the changes that have not reached the page cache yet. */
  #buffer: (readonly Effect[])[] = [];
  /**
   * Wall-clock second since which the buffer has been waiting for an fsync, or null if it is not
   * waiting.
   */
  #postponedS: number | null = null;
  /** True if the page cache has data for which no fsync has been started. */
  #dirty = false;
  /**
   * With `everysec`, whether an fsync is in progress. `#lastSyncS` is the second in which the last
   * one was due.
   */
  #syncing = false;
  #lastSyncS: number;
  #nextToken = 1;
  /** With `always`, the pending replies and the token of the fsync that each one waits for. */
  readonly #waiting: { readonly token: number; readonly answer: () => void }[] = [];
  /** The fsync that a graceful shutdown waits for. */
  #end: { readonly token: number; readonly act: () => void } | null = null;
  /**
   * With `everysec`, writes fail with MISCONF from a failed fsync until the next successful one.
   */
  rejectsWrites = false;

  constructor(env: NodeEnv, mode: AofMode) {
    this.#env = env;
    this.#mode = mode;
    this.#lastSyncS = this.#nowS();
  }

  /**
   * Returns the changes on disk, oldest first. A torn tail is truncated, as with
   * `aof-load-truncated yes`.
   */
  load(): readonly Effect[] {
    if (this.#mode === 'off') return [];
    const effects = this.recoverFile<readonly Effect[]>(this.#env.disk, FILE, (records) => {
      const all = records.flat();
      return all.length < MIN_COMPACTED_EFFECTS ? all : compact(all);
    });
    // A killed process may have left changes that no fsync covers, and a reply could reveal them.
    this.#dirty = this.#mode === 'always' && this.#env.disk.read(FILE).length > 0;
    if (this.#mode === 'everysec') this.#env.setTimer(FLUSH_TIMER, FLUSH_EVERY_US);
    return effects;
  }

  /** Like Redis, refuses to start from a file that is damaged before its tail. */
  protected recoverFile<R>(disk: Disk, file: string, fold: (records: readonly R[]) => R): R {
    return recoverLog(disk, file, fold);
  }

  /** `auto-aof-rewrite-min-size`, in records. The next fsync makes the new file durable. */
  rewriteAt(minRecords: number): void {
    const { disk } = this.#env;
    const records = disk.read(FILE) as readonly (readonly Effect[])[];
    if (records.length >= minRecords) disk.put(FILE, compact(records.flat()));
  }

  /**
   * Writes all changes of one command or script as a single atomic record. Redis wraps them in
   * MULTI/EXEC.
   */
  write(effects: readonly Effect[]): void {
    if (this.#mode === 'off' || effects.length === 0) return;
    if (this.#mode !== 'everysec') {
      this.#append(effects);
      return;
    }
    this.#buffer.push(effects);
    this.#everySecond();
  }

  /** Calls `sendReply` immediately or, with `always`, once all earlier writes are durable. */
  whenSafe(sendReply: () => void): void {
    if (this.#mode !== 'always' || (!this.#dirty && this.#waiting.length === 0)) {
      sendReply();
      return;
    }
    if (this.#dirty) this.#sync();
    this.#waiting.push({ token: this.#nextToken - 1, answer: sendReply });
  }

  /**
   * Flushes and fsyncs the remaining changes for a graceful shutdown. Calls `end` even if the fsync
   * fails.
   */
  close(end: () => void): void {
    this.#flushBuffer();
    if (!this.#dirty && !this.#syncing) {
      end();
      return;
    }
    if (this.#dirty) this.#sync();
    this.#end = { token: this.#nextToken - 1, act: end };
  }

  onTimer(name: string): boolean {
    if (name !== FLUSH_TIMER) return false;
    this.#everySecond();
    this.#env.setTimer(FLUSH_TIMER, FLUSH_EVERY_US);
    return true;
  }

  onSynced(token: number, error: DiskError | null): void {
    if (this.#end !== null && token >= this.#end.token) this.#end.act();
    this.#syncing = false;
    if (this.#mode !== 'always') {
      this.rejectsWrites = error !== null;
      return;
    }
    if (error !== null) this.#env.exit('a sync failed, and appendfsync is always');
    const waiting = this.#waiting;
    while (waiting.length > 0 && waiting[0]!.token <= token) waiting.shift()!.answer();
  }

  /** Writes the buffer, and starts an fsync if the last one was due in an earlier second. */
  #everySecond(): void {
    if (this.#syncing && (this.#buffer.length === 0 || this.#mayPostpone())) return;
    this.#flushBuffer();
    if (!this.#dirty || this.#nowS() <= this.#lastSyncS) return;
    this.#lastSyncS = this.#nowS();
    if (!this.#syncing) this.#sync();
  }

  /**
   * Redis postpones writes during an fsync, because a write could block in the kernel and stall all
   * clients.
   */
  #mayPostpone(): boolean {
    this.#postponedS ??= this.#nowS();
    return this.#nowS() - this.#postponedS < MAX_POSTPONE_S;
  }

  /** Moves the buffered changes to the page cache. */
  #flushBuffer(): void {
    for (const effects of this.#buffer) this.#append(effects);
    this.#buffer = [];
    this.#postponedS = null;
  }

  #append(effects: readonly Effect[]): void {
    this.#env.disk.append(FILE, effects);
    this.#dirty = true;
  }

  #sync(): void {
    this.#dirty = false;
    this.#syncing = true;
    this.#env.disk.sync(this.#nextToken);
    this.#nextToken += 1;
  }

  /** Redis' `unixtime`: the wall-clock time in whole seconds. */
  #nowS(): number {
    return Math.floor(this.#env.wallUs() / 1_000_000);
  }
}

/** Keeps the last value of each key, so that a restart does not replay the whole run. */
function compact(effects: readonly Effect[]): readonly Effect[] {
  const live = new Map<string, Effect>();
  for (const effect of effects) {
    const name = `${effect.database ?? 0} ${effect.key}`;
    if (effect.op === 'del') live.delete(name);
    else live.set(name, effect);
  }
  return [...live.values()];
}
