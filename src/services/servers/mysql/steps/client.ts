import { COMMANDS, getPacketType } from '../packets.ts';
import type { RealSession } from './real-session.ts';

/**
 * These read the result of the previous statement, so no other statement may be inserted before
 * them.
 */
const READS_PREVIOUS_RESULT =
  /\b(?:row_count|found_rows)\s*\(|\bshow\s+(?:count|warnings|errors)|\bdiagnostics\b/i;
/** A single statement that has no lasting effect if it is cancelled. */
const REPEATABLE = /^[\s(]*(?:select|insert|update|delete|replace|with)\b[^;]*;?\s*$/i;
/** Any other statement may have ended a transaction, even if one is open afterwards. */
const STAYS_IN_TRANSACTION = /^[\s(]*(?:select|insert|update|delete|replace|with|set|show)\b/i;

/** A simulated client's connection to the real server, with its latest request. */
export class Client {
  readonly session: RealSession;
  readonly #prepared = new Map<number, string>();
  #request: Uint8Array = Buffer.alloc(0);
  #command = 0;
  #sql = '';
  /** True from sending a request until its response is taken. */
  isPending = false;
  isInTransaction = false;
  /** Number of transactions that have ended on this connection. */
  endedTransactions = 0;

  constructor(session: RealSession) {
    this.session = session;
  }

  get isRepeatable(): boolean {
    return REPEATABLE.test(this.#sql);
  }

  /** True if the session's simulated time should be set before this request. */
  get needsTime(): boolean {
    const runs = this.#command === COMMANDS.query || this.#command === COMMANDS.execute;
    return runs && !READS_PREVIOUS_RESULT.test(this.#sql);
  }

  /** Stores a request. `bytes` holds complete packets, of which `last` expects a response. */
  setRequest(bytes: Uint8Array, last: Buffer): void {
    this.#request = bytes;
    this.#command = getPacketType(last);
    this.#sql =
      this.#command === COMMANDS.execute
        ? (this.#prepared.get(last.readUInt32LE(5)) ?? '')
        : last.toString('utf8', 5);
  }

  /** Sends the stored request, or resends it after it was cancelled. */
  send(): void {
    this.session.send(this.#request, this.#command);
    this.isPending = true;
  }

  takeResponse(): Buffer {
    this.isPending = false;
    const response = this.session.takeResponse();
    if (this.#command === COMMANDS.prepare && getPacketType(response[0]!) === 0)
      this.#prepared.set(response[0]!.readUInt32LE(5), this.#sql);
    this.isInTransaction = this.session.isInTransaction ?? this.isInTransaction;
    if (!this.isInTransaction || !STAYS_IN_TRANSACTION.test(this.#sql)) this.endedTransactions += 1;
    return Buffer.concat(response);
  }
}
