import { COMMANDS, kindOf } from '../packets.ts';
import type { RealSession } from './real-session.ts';

/** These tell of the statement before, and so nothing may come between. */
const LOOKS_BACK =
  /\b(?:row_count|found_rows)\s*\(|\bshow\s+(?:count|warnings|errors)|\bdiagnostics\b/i;
/** One statement, which leaves nothing behind when it is broken off. */
const REPEATABLE = /^[\s(]*(?:select|insert|update|delete|replace|with)\b[^;]*;?\s*$/i;
/** After others a transaction may have ended, even if one is open. */
const STAYS_IN_TRANSACTION = /^[\s(]*(?:select|insert|update|delete|replace|with|set|show)\b/i;

/** One client's connection to a real server, and what it has asked for last. */
export class Client {
  readonly session: RealSession;
  readonly #prepared = new Map<number, string>();
  #request: Uint8Array = Buffer.alloc(0);
  #command = 0;
  #sql = '';
  /** An answer is to come, or has come and was not told. */
  isAsking = false;
  isInTransaction = false;
  /** How many of its transactions have ended. */
  ended = 0;

  constructor(session: RealSession) {
    this.session = session;
  }

  get isRepeatable(): boolean {
    return REPEATABLE.test(this.#sql);
  }

  /** Time may be told before it. */
  get needsTime(): boolean {
    const runs = this.#command === COMMANDS.query || this.#command === COMMANDS.execute;
    return runs && !LOOKS_BACK.test(this.#sql);
  }

  /** `bytes`: whole packets, of which `last` asks for an answer. */
  take(bytes: Uint8Array, last: Buffer): void {
    this.#request = bytes;
    this.#command = kindOf(last);
    this.#sql =
      this.#command === COMMANDS.execute
        ? (this.#prepared.get(last.readUInt32LE(5)) ?? '')
        : last.toString('utf8', 5);
  }

  /** What was taken; again, if it was broken off. */
  send(): void {
    this.session.send(this.#request, this.#command);
    this.isAsking = true;
  }

  takeAnswer(): Buffer {
    this.isAsking = false;
    const answer = this.session.takeAnswer();
    if (this.#command === COMMANDS.prepare && kindOf(answer[0]!) === 0)
      this.#prepared.set(answer[0]!.readUInt32LE(5), this.#sql);
    this.isInTransaction = this.session.isInTransaction ?? this.isInTransaction;
    if (!this.isInTransaction || !STAYS_IN_TRANSACTION.test(this.#sql)) this.ended += 1;
    return Buffer.concat(answer);
  }
}
