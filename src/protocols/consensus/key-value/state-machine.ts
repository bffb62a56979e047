import { requestText } from '../../../history/formats/operation-text.ts';
import { changeOf } from '../../kit/key-value.ts';

/** What a client asks of the keys and values. `session` is 0 when sessions are off, or for `register` itself. */
export interface Command {
  readonly session: number;
  /** Counts the client's operations within the session, from 1. */
  readonly sequence: number;
  readonly f: string;
  readonly key: string;
  readonly value: unknown;
}

/** A place of the log that is decided: what a state machine may know of it. */
export interface LoggedCommand {
  readonly index: number;
  /** What it is asked to do: nobody else knows what it says. Null: nothing. */
  readonly command: unknown;
  /** The wall clock of the leader that made it; the state machine's only notion of time (session expiry). */
  readonly timeUs: number;
}

/** What applying a command answered; the same on every replica. */
export interface ApplyResult {
  readonly status: 'ok' | 'compare' | 'sessionExpired';
  readonly value: unknown;
}

/** What a log is replicated for: a deterministic function of the entries applied (Raft §2). */
export interface StateMachine {
  /** Equal states have equal hashes, whatever the order they were built in. 32 bit. */
  readonly stateHash: number;
  apply(entry: LoggedCommand): ApplyResult;
  /** The whole state as plain records, and back. */
  save(): unknown[];
  restore(records: readonly unknown[]): void;
  /** A command in words: `write x 7`. */
  describe(command: unknown): string;
}

interface Session {
  readonly id: number;
  lastSequence: number;
  lastResult: ApplyResult;
  lastActiveUs: number;
  /** Rises with each activity of any session. */
  activity: number;
}

/** A key's value, and its part of the state's hash. */
interface Cell {
  value: unknown;
  hash: number;
}

const DONE: ApplyResult = { status: 'ok', value: null };
const MISMATCH: ApplyResult = { status: 'compare', value: null };
const EXPIRED: ApplyResult = { status: 'sessionExpired', value: null };

/**
 * The replicated state machine: keys to values, and the clients' sessions (dissertation §6.3). A deterministic
 * function of the entries applied: the only clock it knows is the time written in them.
 */
export class KeyValueMachine implements StateMachine {
  /** Sum of a hash per key and session: equal states have equal hashes, whatever the order. 32 bit. */
  stateHash = 0;
  readonly #values = new Map<string, Cell>();
  readonly #sessions = new Map<number, Session>();
  readonly #sessionExpiryUs: number;
  #activities = 0;
  /** No session was active last before this. */
  #idleSinceUs = 0;
  #clockUs = 0;

  /** `sessionExpiryUs` 0 keeps sessions for ever. */
  constructor(sessionExpiryUs: number) {
    this.#sessionExpiryUs = sessionExpiryUs;
  }

  get sessionCount(): number {
    return this.#sessions.size;
  }

  read(key: string): unknown {
    return this.#values.get(key)?.value ?? null;
  }

  apply(entry: LoggedCommand): ApplyResult {
    if (entry.timeUs > this.#clockUs) this.#clockUs = entry.timeUs;
    if (this.#sessionExpiryUs > 0) this.#expireSessions();
    const command = entry.command as Command | null;
    if (command === null) return DONE;
    if (command.f === 'register') return this.#register(entry.index);
    if (command.session === 0) return this.execute(command);
    return this.applyOnce(command);
  }

  /** Exactly once: a command that was applied before is answered from memory (dissertation §6.3). */
  protected applyOnce(command: Command): ApplyResult {
    const session = this.#sessions.get(command.session);
    if (session === undefined) return EXPIRED;
    if (this.tookEffect(command, session.lastSequence))
      return this.#rememberedAnswer(command, session);
    const result = this.execute(command);
    this.#remember(session, command.sequence, result);
    return result;
  }

  protected tookEffect(command: Command, lastSequence: number): boolean {
    return command.sequence <= lastSequence;
  }

  /** Only the latest answer is kept: from an earlier command its client has long moved on. */
  #rememberedAnswer(command: Command, session: Session): ApplyResult {
    return command.sequence === session.lastSequence ? session.lastResult : EXPIRED;
  }

  /** The operation itself. */
  protected execute(command: Command): ApplyResult {
    const { f, key, value } = command;
    if (f === 'read') return { status: 'ok', value: this.read(key) };
    const change = changeOf(f, this.read(key), value);
    if (change === null) return MISMATCH;
    this.#set(key, change.value);
    return DONE;
  }

  /** The whole state as plain records, in an order that depends on the state's history alone. */
  save(): unknown[] {
    const records: unknown[] = [['clock', this.#clockUs]];
    for (const [key, { value }] of this.#values) records.push(['value', key, value]);
    const sessions = [...this.#sessions.values()].sort((a, b) => a.activity - b.activity);
    for (const s of sessions)
      records.push(['session', s.id, s.lastSequence, s.lastResult, s.lastActiveUs]);
    return records;
  }

  /** Replaces the state by what `save` wrote. */
  restore(records: readonly unknown[]): void {
    this.#values.clear();
    this.#sessions.clear();
    this.#idleSinceUs = 0;
    this.stateHash = 0;
    for (const record of records as readonly (readonly unknown[])[]) {
      if (record[0] === 'clock') this.#clockUs = record[1] as number;
      else if (record[0] === 'value') this.#set(record[1] as string, record[2]);
      else {
        const [, id, lastSequence, lastResult, lastActiveUs] = record as readonly [
          string,
          number,
          number,
          ApplyResult,
          number,
        ];
        const activity = this.#nextActivity();
        this.#sessions.set(id, { id, lastSequence, lastResult, lastActiveUs, activity });
        this.#mix(sessionHash(id, lastSequence));
      }
    }
  }

  describe(command: unknown): string {
    return describeCommand(command);
  }

  #register(index: number): ApplyResult {
    const lastActiveUs = this.#clockUs;
    const activity = this.#nextActivity();
    const session = { id: index, lastSequence: 0, lastResult: DONE, lastActiveUs, activity };
    this.#sessions.set(index, session);
    this.#idleSinceUs = Math.min(this.#idleSinceUs, lastActiveUs);
    this.#mix(sessionHash(index, 0));
    return { status: 'ok', value: index };
  }

  #remember(session: Session, sequence: number, result: ApplyResult): void {
    this.#mix(-sessionHash(session.id, session.lastSequence));
    session.lastSequence = sequence;
    session.lastResult = result;
    this.#mix(sessionHash(session.id, sequence));
    if (this.#sessionExpiryUs === 0) return;
    session.lastActiveUs = this.#clockUs;
    session.activity = this.#nextActivity();
  }

  #nextActivity(): number {
    this.#activities += 1;
    return this.#activities;
  }

  /** By the time in the log only, so that every replica drops the same session at the same index. */
  #expireSessions(): void {
    const idleUs = this.now() - this.#sessionExpiryUs;
    if (this.#idleSinceUs >= idleUs) return;
    this.#idleSinceUs = Infinity;
    for (const session of this.#sessions.values())
      if (session.lastActiveUs < idleUs) {
        this.#sessions.delete(session.id);
        this.#mix(-sessionHash(session.id, session.lastSequence));
      } else this.#idleSinceUs = Math.min(this.#idleSinceUs, session.lastActiveUs);
  }

  /** The clock that expires sessions. */
  protected now(): number {
    return this.#clockUs;
  }

  #set(key: string, value: unknown): void {
    const cell = this.#values.get(key);
    if (cell !== undefined) this.#mix(-cell.hash);
    if (value === null || value === undefined) {
      this.#values.delete(key);
      return;
    }
    const hash = valueHash(key, value);
    this.#mix(hash);
    if (cell === undefined) this.#values.set(key, { value, hash });
    else {
      cell.value = value;
      cell.hash = hash;
    }
  }

  #mix(change: number): void {
    this.stateHash = (this.stateHash + change) | 0;
  }
}

export function describeCommand(command: unknown): string {
  const { f, key, value } = command as Command;
  return requestText({ f, key, input: value });
}

function sessionHash(id: number, sequence: number): number {
  return Math.imul(id, 0x9e3779b1) ^ Math.imul(sequence, 0x85ebca6b);
}

function valueHash(key: string, value: unknown): number {
  const hash = textHash(key, 0x811c9dc5);
  if (typeof value === 'number' && Number.isInteger(value))
    return Math.imul(hash, 0x01000193) ^ Math.imul(value | 0, 0xc2b2ae35);
  return textHash(typeof value === 'string' ? value : JSON.stringify(value), hash);
}

/** FNV-1a over code units. */
function textHash(text: string, seed: number): number {
  let hash = seed;
  for (let at = 0; at < text.length; at += 1)
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash | 0;
}
