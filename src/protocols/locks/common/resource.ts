import {
  recoverLog,
  SequenceMap,
  type DiskError,
  type Message,
  type NodeEnv,
  type NodeId,
  type NodeProgram,
} from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { RecoveryContext, TableSize } from '../../kit/protocol.ts';
import type { LockChecker } from './lock-checker.ts';
import { ReplayWindow } from './replay-window.ts';
import type { ResourceRead, ResourceReply, ResourceWrite } from './resource-messages.ts';

/** The state of one key's counter. */
interface Cell {
  value: number;
  maxToken: number;
}

interface LogRecord extends Pick<ResourceWrite, 'key' | 'value' | 'token'> {
  /** The client and the call number of a write. Null for any other request. */
  readonly write: readonly [client: NodeId, call: number] | null;
}

/** A reply that is waiting for an fsync. */
interface PendingReply {
  readonly to: NodeId;
  readonly replyTo: number;
  readonly reply: ResourceReply;
}

const FILE = 'resource.log';
/** The log is compacted when it has this many records. */
const MAX_LOG_RECORDS = 50;
/** The number of each client's latest writes whose copies still get a reply. */
const MAX_RECENT_WRITES = 8;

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
  readonly #writes = new Map<NodeId, ReplayWindow>();
  #nextSync = 1;

  constructor(env: NodeEnv, checksTokens: boolean, checker: LockChecker | null) {
    this.env = env;
    this.#checksTokens = checksTokens;
    this.#checker = checker;
  }

  onStart(): void {
    recoverLog(this.env.disk, FILE, (file: readonly unknown[]) => {
      for (const record of flatten(file)) this.recover(record);
      return this.#compact(file);
    });
    this.#checker?.resourceRecovered(this.cells);
  }

  onMessage(from: NodeId, message: Message, replyTo: number): void {
    const request = message as ResourceRead | ResourceWrite;
    const cell = this.#cell(request.key);
    const writes = this.#getWrites(from);
    if (!writes.has(replyTo) && this.#isStale(cell, request)) {
      this.#checker?.resourceRejected(request);
      this.#reply(from, replyTo, 'stale', cell.value);
      return;
    }
    const { key, grant, token } = request;
    let write: LogRecord['write'] = null;
    if (request.type === 'ResourceRead') this.#checker?.resourceRead(key, grant);
    else if (!writes.has(replyTo)) {
      if (!writes.accept(replyTo)) return;
      write = [from, replyTo];
      cell.value = request.value;
      this.#checker?.resourceApplied(request);
    }
    if (token !== null) cell.maxToken = Math.max(cell.maxToken, token);
    const { disk } = this.env;
    disk.append(FILE, { key, value: cell.value, token: cell.maxToken, write } satisfies LogRecord);
    const file = disk.read(FILE);
    if (file.length >= MAX_LOG_RECORDS) disk.put(FILE, this.#compact(file));
    this.#reply(from, replyTo, 'ok', cell.value);
  }

  listTables({ clients, keys }: RecoveryContext): TableSize[] {
    const maxWrites = clients.length * MAX_RECENT_WRITES;
    const writes = [...this.#writes.values()].reduce((sum, { size }) => sum + size, 0);
    const records = flatten(this.env.disk.read(FILE)).length;
    return [
      { name: 'recent writes', size: writes, maxSize: maxWrites },
      { name: 'log records', size: records, maxSize: MAX_LOG_RECORDS + maxWrites + keys },
    ];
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

  protected recover({ key, value, token, write }: LogRecord): void {
    const cell = this.#cell(key);
    cell.value = value;
    if (token !== null) cell.maxToken = Math.max(cell.maxToken, token);
    if (write !== null) this.#getWrites(write[0]).accept(write[1]);
  }

  /** Keeps the recent writes, and each key's last record, which has its value and highest token. */
  #compact(file: readonly unknown[]): LogRecord[] {
    const records = flatten(file);
    const last = new Map(records.map((record) => [record.key, record]));
    const isRecent = ({ write }: LogRecord): boolean =>
      write !== null && this.#getWrites(write[0]).has(write[1]);
    return records.filter((record) => last.get(record.key) === record || isRecent(record));
  }

  #getWrites(client: NodeId): ReplayWindow {
    return getOrCreate(this.#writes, client, () => new ReplayWindow(MAX_RECENT_WRITES));
  }

  #isStale(cell: Cell, { token }: ResourceRead | ResourceWrite): boolean {
    if (!this.#checksTokens) return false;
    return token === null || this.isOlder(token, cell.maxToken);
  }

  #cell(key: string): Cell {
    return getOrCreate(this.cells, key, () => ({ value: 0, maxToken: 0 }));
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

/** A compacted log starts with a list of records. */
function flatten(records: readonly unknown[]): LogRecord[] {
  return (records as readonly (LogRecord | readonly LogRecord[])[]).flat();
}
