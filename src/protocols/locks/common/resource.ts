import {
  readUndamaged,
  SequenceMap,
  TORN_RECORD,
  type DiskError,
  type Message,
  type NodeEnv,
  type NodeId,
  type NodeProgram,
} from '../../../sim/index.ts';
import { getOrCreate, groupBy } from '../../../util/index.ts';
import type { LockChecker } from './lock-checker.ts';
import type { ResourceRead, ResourceReply, ResourceWrite } from './resource-messages.ts';

/** The state of one key's counter. */
interface Cell {
  value: number;
  maxToken: number;
  readonly applied: Set<string>;
}

type LogRecord = Pick<ResourceWrite, 'key' | 'value' | 'token' | 'grant'>;

/** A reply that is waiting for an fsync. */
interface PendingReply {
  readonly to: NodeId;
  readonly replyTo: number;
  readonly reply: ResourceReply;
}

const FILE = 'resource.log';
/**
 * A restart keeps this many records of each key. The last has its value and its highest token, and
 * the others recognize duplicates of recent writes.
 */
const MAX_KEPT_RECORDS = 1_000;

/**
 * The resource that the lock protects: one counter per key, on a separate server. With fencing, it
 * stores the highest token that it has seen and rejects lower ones. Reads count too, so that an
 * older holder cannot write between a newer holder's read and write. It replies only after an
 * fsync, and exits if the fsync fails.
 */
export class ResourceNode implements NodeProgram {
  readonly cells = new Map<string, Cell>();
  protected readonly env: NodeEnv;
  readonly #checksTokens: boolean;
  readonly #checker: LockChecker | null;
  readonly #pendingReplies = new SequenceMap<PendingReply>();
  #nextSync = 1;

  constructor(env: NodeEnv, checksTokens: boolean, checker: LockChecker | null) {
    this.env = env;
    this.#checksTokens = checksTokens;
    this.#checker = checker;
  }

  onStart(): void {
    const records = readUndamaged(this.env.disk, FILE);
    const torn = records.indexOf(TORN_RECORD);
    if (torn >= 0) this.env.disk.truncate(FILE, torn);
    const readable = torn >= 0 ? records.slice(0, torn) : records;
    const whole = compact((readable as readonly (LogRecord | readonly LogRecord[])[]).flat());
    for (const record of whole) this.recover(record);
    // After a failed fsync, records can be read from the page cache although no later fsync would
    // write them. Rewriting the file makes them durable.
    if (whole.length > 0) this.env.disk.put(FILE, whole);
    this.#checker?.resourceRecovered(this.cells);
  }

  onMessage(from: NodeId, message: Message, replyTo: number): void {
    const request = message as ResourceRead | ResourceWrite;
    const cell = this.#cell(request.key);
    if (this.#isStale(cell, request)) {
      this.#checker?.resourceRejected(request);
      this.#reply(from, replyTo, 'stale', cell.value);
      return;
    }
    if (request.token !== null) cell.maxToken = Math.max(cell.maxToken, request.token);
    if (request.type === 'ResourceRead') this.#checker?.resourceRead(request.key, request.grant);
    else if (!cell.applied.has(request.grant)) {
      cell.applied.add(request.grant);
      cell.value = request.value;
      this.#checker?.resourceApplied(request);
    }
    const { key, grant, token } = request;
    this.env.disk.append(FILE, {
      key,
      value: cell.value,
      token,
      grant: request.type === 'ResourceWrite' ? grant : '',
    } satisfies LogRecord);
    this.#reply(from, replyTo, 'ok', cell.value);
  }

  onSynced(token: number, error: DiskError | null): void {
    const pending = this.#pendingReplies.take(token);
    if (error !== null) this.env.exit('a sync failed');
    if (pending !== undefined) this.env.reply(pending.to, pending.replyTo, pending.reply);
  }

  /** The fencing rule: a token is stale once a higher one has been seen. */
  protected isOlder(token: number, maxToken: number): boolean {
    return token < maxToken;
  }

  protected recover({ key, value, token, grant }: LogRecord): void {
    const cell = this.#cell(key);
    cell.value = value;
    if (token !== null) cell.maxToken = Math.max(cell.maxToken, token);
    cell.applied.add(grant);
  }

  #isStale(cell: Cell, { token, grant }: ResourceRead | ResourceWrite): boolean {
    if (!this.#checksTokens || cell.applied.has(grant)) return false;
    return token === null || this.isOlder(token, cell.maxToken);
  }

  #cell(key: string): Cell {
    return getOrCreate(this.cells, key, () => ({ value: 0, maxToken: 0, applied: new Set() }));
  }

  #reply(to: NodeId, replyTo: number, status: ResourceReply['status'], value: number): void {
    const token = this.#nextSync;
    this.#nextSync += 1;
    this.#pendingReplies.set(token, {
      to,
      replyTo,
      reply: { type: 'ResourceReply', status, value },
    });
    this.env.disk.sync(token);
  }
}

function compact(records: readonly LogRecord[]): readonly LogRecord[] {
  if (records.length <= MAX_KEPT_RECORDS) return records;
  return [...groupBy(records, ({ key }) => key).values()].flatMap((own) =>
    own.slice(-MAX_KEPT_RECORDS),
  );
}
