// Overview: Runs PGlite, a WebAssembly build of PostgreSQL, in a worker thread with a simulated
// clock and seeded randomness.

import type { HostThread } from '../../../threads/host-thread.ts';
import type { DatabaseEngine, EngineResponse } from '../../steps/engine.ts';
import {
  errorResponse,
  message,
  splitMessages,
  readyForQuery,
  getSql,
  readCString,
  getMessageType,
} from '../messages.ts';
import type { PgliteResponse, PgliteCall } from './thread.ts';

interface Client {
  /** The Parse message of the client's latest unnamed statement. */
  unnamed: Buffer | null;
  readonly channels: Set<string>;
  /** True if the client has used advisory locks, which can outlive a transaction. */
  usesAdvisoryLocks: boolean;
}

interface Waiting {
  readonly connection: number;
  readonly messages: readonly Buffer[];
}

const LISTENING = /^\s*(un)?listen\s+("[^"]+"|[\w$]+|\*)/i;
const ADVISORY_HELD = "select 'held' from pg_locks where locktype = 'advisory' limit 1";
const COPY_FROM_CLIENT = /^\s*copy\b[^;]*\bfrom\s+stdin\b/i;
/** A CopyInResponse in text format, without column information. */
const SEND_ROWS = message('G', Buffer.alloc(3));
const OPEN_TRANSACTION = 'T';
const FAILED_TRANSACTION = 'E';

/**
 * Multiplexes many connections onto PGlite's single session. A connection holds the session until
 * its transaction ends, and the others wait. Prepared statement names are prefixed with the
 * connection number.
 */
export class PgliteEngine implements DatabaseEngine {
  readonly version: string;
  readonly waitReason =
    'which is in a transaction: PGlite runs one at a time, a server of your own several (`server: true`)';
  readonly maxWaitUs = 5_000_000;
  readonly #thread: HostThread;
  readonly #clients = new Map<number, Client>();
  #holder: number | null = null;
  #isInTransaction = false;
  /** The connection whose unnamed statement PGlite currently holds. */
  #unnamedOwner: number | null = null;
  #waiting: Waiting[] = [];
  /** The messages of a COPY FROM STDIN that is waiting for its rows. */
  #copy: readonly Buffer[] | null = null;

  constructor(thread: HostThread, version: string) {
    this.#thread = thread;
    this.version = version;
  }

  get isInTransaction(): boolean {
    return this.#isInTransaction;
  }

  begin(seed: number, nowUs: number, slot?: number): void {
    this.#call({ call: 'reset', seed, nowUs, slot });
    this.#reset();
    this.#query(`select setseed(${seed / 0x1_0000_0000})`, nowUs);
  }

  save(slot: number, nowUs: number): void {
    this.crash(nowUs);
    this.#call({ call: 'save', slot });
  }

  crash(nowUs: number): void {
    if (this.#isInTransaction) this.#query('rollback', nowUs);
    this.#query('discard all', nowUs);
    this.#reset();
  }

  open(connection: number): void {
    this.#clients.set(connection, {
      unnamed: null,
      channels: new Set(),
      usesAdvisoryLocks: false,
    });
  }

  run(connection: number, messages: readonly Buffer[], nowUs: number): readonly EngineResponse[] {
    if (this.#holder !== null && this.#holder !== connection) {
      this.#waiting.push({ connection, messages });
      return [];
    }
    const batch = this.#bufferCopy(connection, messages);
    if (batch === null) return [{ connection, bytes: SEND_ROWS, tookUs: 0 }];
    return [...this.#execute(connection, batch, nowUs), ...this.#runWaiting(nowUs)];
  }

  close(connection: number, nowUs: number): readonly EngineResponse[] {
    const client = this.#clients.get(connection);
    this.#clients.delete(connection);
    this.#waiting = this.#waiting.filter((one) => one.connection !== connection);
    if (this.#holder !== connection) return [];
    this.#copy = null;
    if (this.#isInTransaction) this.#query('rollback', nowUs);
    if (client?.usesAdvisoryLocks === true) this.#query('select pg_advisory_unlock_all()', nowUs);
    this.#holder = null;
    this.#isInTransaction = false;
    return this.#runWaiting(nowUs);
  }

  holderFor(connection: number): number | null {
    return this.#waiting.some((one) => one.connection === connection) ? this.#holder : null;
  }

  cancel(connection: number, code: string, reason: string): readonly EngineResponse[] {
    if (!this.#waiting.some((one) => one.connection === connection)) return [];
    this.#waiting = this.#waiting.filter((one) => one.connection !== connection);
    const bytes = Buffer.concat([errorResponse('ERROR', code, reason), readyForQuery('I')]);
    return [{ connection, bytes, tookUs: 0 }];
  }

  /**
   * PGlite needs a COPY statement and its rows in one batch, so the statement is buffered until
   * they arrive. Returns null while it is waiting.
   */
  #bufferCopy(connection: number, messages: readonly Buffer[]): readonly Buffer[] | null {
    if (this.#copy !== null) {
      const all = [...this.#copy, ...messages];
      this.#copy = null;
      return all;
    }
    if (!messages.some((one) => COPY_FROM_CLIENT.test(getSql(one)))) return messages;
    this.#copy = messages.filter((one) => getMessageType(one) !== 'S');
    this.#holder = connection;
    return null;
  }

  #runWaiting(nowUs: number): EngineResponse[] {
    const results: EngineResponse[] = [];
    while (this.#holder === null && this.#waiting.length > 0) {
      const { connection, messages } = this.#waiting.shift()!;
      results.push(...this.#execute(connection, messages, nowUs));
    }
    return results;
  }

  #execute(connection: number, messages: readonly Buffer[], nowUs: number): EngineResponse[] {
    const client = this.#clients.get(connection)!;
    const prefixed = messages.map((one) => prefixStatementName(one, connection));
    const isParsedAgain = this.#needsUnnamed(connection, client, messages);
    if (isParsedAgain) prefixed.unshift(client.unnamed!);
    for (const one of messages) this.#trackMessage(connection, client, one);
    const { bytes, tookUs } = this.#call<PgliteResponse>({
      call: 'run',
      bytes: Buffer.concat(prefixed),
      nowUs,
    });
    const responses = splitMessages(Buffer.from(bytes));
    if (isParsedAgain && responses[0] !== undefined && getMessageType(responses[0]) === '1')
      responses.shift();
    const notices = responses.filter((one) => getMessageType(one) === 'A');
    // Drop the CopyInResponse, which the client has already received.
    const response = responses.filter((one) => !/[AG]/.test(getMessageType(one)));
    this.#updateHolder(connection, client, response.at(-1), nowUs);
    return [
      ...notices.flatMap((notice) => this.#notify(connection, notice)),
      { connection, bytes: Buffer.concat(response), tookUs },
    ];
  }

  /**
   * A connection keeps the session while it is in a transaction, in the middle of an extended
   * query, or holding an advisory lock.
   */
  #updateHolder(connection: number, client: Client, last: Buffer | undefined, nowUs: number): void {
    const isReady = last !== undefined && getMessageType(last) === 'Z';
    const status = isReady ? String.fromCharCode(last[5]!) : null;
    this.#isInTransaction =
      status === null
        ? this.#isInTransaction
        : status === OPEN_TRANSACTION || status === FAILED_TRANSACTION;
    const isHeld =
      !isReady ||
      this.#isInTransaction ||
      (client.usesAdvisoryLocks && this.#query(ADVISORY_HELD, nowUs).includes('held\0', 40));
    this.#holder = isHeld ? connection : null;
  }

  #needsUnnamed(connection: number, client: Client, messages: readonly Buffer[]): boolean {
    if (this.#unnamedOwner === connection || client.unnamed === null) return false;
    const first = messages.find(
      (one) => /[PBD]/.test(getMessageType(one)) && findStatementName(one) !== null,
    );
    return (
      first !== undefined && getMessageType(first) !== 'P' && first[findStatementName(first)!] === 0
    );
  }

  /**
   * Tracks the client messages that affect other connections: unnamed statements, advisory locks
   * and LISTEN.
   */
  #trackMessage(connection: number, client: Client, one: Buffer): void {
    const type = getMessageType(one);
    const sql = getSql(one);
    if (sql === '') return;
    if (type === 'Q') this.#unnamedOwner = null;
    else if (one[5] === 0) {
      client.unnamed = one;
      this.#unnamedOwner = connection;
    }
    if (/advisory/i.test(sql)) client.usesAdvisoryLocks = true;
    const [, ends, name = ''] = LISTENING.exec(sql) ?? [];
    const channel = name.startsWith('"') ? name.slice(1, -1) : name.toLowerCase();
    if (channel === '') return;
    if (ends === undefined) client.channels.add(channel);
    else if (channel === '*') client.channels.clear();
    else client.channels.delete(channel);
  }

  #notify(from: number, notice: Buffer): EngineResponse[] {
    const channel = readCString(notice, 9);
    const bytes = Buffer.from(notice);
    bytes.writeInt32BE(from, 5);
    return [...this.#clients]
      .filter(([, { channels }]) => channels.has(channel))
      .map(([connection]) => ({ connection, bytes, tookUs: 0 }));
  }

  #reset(): void {
    this.#clients.clear();
    this.#waiting = [];
    this.#copy = null;
    this.#holder = null;
    this.#isInTransaction = false;
    this.#unnamedOwner = null;
  }

  #query(sql: string, nowUs: number): Buffer {
    this.#unnamedOwner = null;
    const { bytes } = this.#call<PgliteResponse>({ call: 'run', bytes: message('Q', sql), nowUs });
    return Buffer.from(bytes);
  }

  #call<T>(request: PgliteCall): T {
    return this.#thread.call<T>(request);
  }
}

/** Returns the offset of the prepared statement name in a message, or null if it has none. */
function findStatementName(one: Buffer): number | null {
  switch (getMessageType(one)) {
    case 'P':
      return 5;
    case 'B':
      return one.indexOf(0, 5) + 1;
    case 'D':
    case 'C':
      return one[5] === 'S'.charCodeAt(0) ? 6 : null;
    default:
      return null;
  }
}

/** Prefixes the message's prepared statement name with the connection number. */
function prefixStatementName(one: Buffer, connection: number): Buffer {
  const at = findStatementName(one);
  if (at === null || one[at] === 0) return one;
  const renamed = Buffer.concat([
    one.subarray(0, at),
    Buffer.from(`${connection}:`),
    one.subarray(at),
  ]);
  renamed.writeInt32BE(renamed.length - 1, 1);
  return renamed;
}
