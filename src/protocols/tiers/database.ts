import type { Message, NodeEnv, NodeId, NodeProgram } from '../../sim/index.ts';
import { hashKey } from '../../util/index.ts';
import type { TierConfig } from './config.ts';
import {
  createRejection,
  type TierResponse,
  type Entry,
  type Read,
  type Request,
  type Write,
  type Written,
} from './messages.ts';
import type { TiersMonitor } from './monitor.ts';
import { recoverRecords } from './recover-records.ts';
import { Queries } from './scaling/queries.ts';
import { WriteFence } from './write-fence.ts';

/** A key's value and the ids of the requests that wrote it, which make retries idempotent. */
export interface Row {
  value: unknown;
  readonly ids: Set<string>;
}

const ROWS = 'rows';
const SYNC = 0;

/**
 * Stores the keys of its tier. A write is acknowledged and becomes visible only once it is durable.
 */
export class Database implements NodeProgram {
  protected readonly env: NodeEnv;
  protected readonly monitor: TiersMonitor | null;
  protected readonly rows = new Map<string, Row>();
  readonly #tier: TierConfig;
  readonly #fence: WriteFence;
  /** Null if queries take no time of their own. */
  readonly #queries: Queries | null;
  /** The callbacks that are waiting for an fsync, in order. */
  readonly #syncing: (() => void)[] = [];
  /** True once the recovered data has been fsynced and may be served. */
  protected isOpen = false;

  constructor(env: NodeEnv, tier: TierConfig, monitor: TiersMonitor | null) {
    this.env = env;
    this.#tier = tier;
    this.#fence = new WriteFence(env);
    this.monitor = monitor;
    const { table } = tier;
    this.#queries = table === null ? null : new Queries(env, tier, table, monitor?.scaling ?? null);
  }

  get role(): string {
    return 'database';
  }

  describe(): unknown {
    return { rows: this.rows.size };
  }

  onStart(): void {
    for (const record of recoverRecords<Written>(this.env.disk, ROWS)) this.apply(record);
    // The first boot has nothing to recover, so it need not wait for the fsync.
    this.isOpen = this.env.incarnation === 1;
    this.sync(() => {
      this.isOpen = true;
    });
  }

  onMessage(from: NodeId, message: Message, replyTo: number): void {
    if (!this.admit(from, message, replyTo)) return;
    if (!this.isOpen || !this.#submit(from, message, replyTo))
      this.env.reply(from, replyTo, createRejection('server'));
  }

  /** Returns false for a write that may already have been executed or rejected. */
  protected admit(from: NodeId, message: Message, replyTo: number): boolean {
    return this.#fence.admit(from, message, replyTo);
  }

  /** Serves a message after its query time. Returns false if no thread can take it. */
  #submit(from: NodeId, message: Message, replyTo: number): boolean {
    if (this.#queries !== null)
      return this.#queries.submit(() => {
        this.serve(from, message, replyTo);
      });
    this.serve(from, message, replyTo);
    return true;
  }

  onQueueFull(from: NodeId, message: Message, replyTo: number): void {
    if (!this.admit(from, message, replyTo)) return;
    this.env.reply(from, replyTo, createRejection('server'));
  }

  /** Fsyncs complete in the order in which they started. */
  onSynced(_token: number, error: unknown): void {
    // After a failed fsync, the contents of the disk are unknown.
    if (error !== null) this.env.exit('a sync failed');
    this.#syncing.shift()!();
  }

  protected serve(from: NodeId, message: Message, replyTo: number): void {
    const request = message as Request;
    if (request.type === 'Read') {
      this.monitor?.databaseRead(this.env.id, from, replyTo, request);
      this.#respond(from, replyTo, this.#entry(request));
    } else if (this.#tier.poisoned?.includes(request.key) === true)
      this.env.reply(from, replyTo, createRejection('poisoned'));
    else this.#write(from, request, replyTo);
  }

  #write(from: NodeId, { key, value, id }: Write, replyTo: number): void {
    const written = { key, value, id };
    if (!this.hasWritten(written)) this.persist(written);
    this.sync(() => {
      this.apply(written);
      this.#respond(from, replyTo, { value, exists: true });
    });
  }

  /** A request that is retried after a timeout may already have been executed. */
  protected hasWritten({ key, id }: Written): boolean {
    return this.rows.get(key)?.ids.has(id) === true;
  }

  protected persist(written: Written): void {
    if (this.#tier.kept === 'disk') this.env.disk.append(ROWS, written);
  }

  /** Calls `then` once all earlier writes are durable. */
  protected sync(then: () => void): void {
    if (this.#tier.kept === 'memory') {
      then();
      return;
    }
    this.#syncing.push(then);
    this.env.disk.sync(SYNC);
  }

  protected apply(written: Written): void {
    const { key, value, id } = written;
    const isNew = !this.hasWritten(written);
    const row = this.rows.get(key);
    if (row === undefined) this.rows.set(key, { value, ids: new Set([id]) });
    else {
      if (isNew) row.value = value;
      row.ids.add(id);
    }
    if (isNew) this.onApplied?.(written);
  }

  /** Called once for each write, in the order of the disk, and again during recovery. */
  protected onApplied?(written: Written): void;

  #entry({ key }: Read): Entry {
    const row = this.rows.get(key);
    const exists = row !== undefined || hashKey(key) % 100 < this.#tier.exists;
    return { value: row?.value ?? null, exists };
  }

  #respond(from: NodeId, replyTo: number, entry: Entry): void {
    const response: TierResponse = { type: 'Answer', status: 'ok', reason: null, ...entry };
    this.env.reply(from, replyTo, response);
  }
}
