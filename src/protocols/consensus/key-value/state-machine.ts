import { describeRequest } from '../../../history/index.ts';
import { hashFnv, type Fact, type FactOrText } from '../../../util/index.ts';
import { applyOperation } from '../../kit/key-value.ts';

/**
 * A client's operation on the store. `session` is 0 if sessions are disabled, and for `register`.
 */
export interface Command {
  readonly session: number;
  /** Number of the operation within its session, starting at 1. */
  readonly sequence: number;
  readonly f: string;
  readonly key: string;
  readonly value: unknown;
}

/** The part of a committed log entry that is visible to the state machine. */
export interface LoggedCommand {
  readonly index: number;
  /** Command that only the state machine interprets, or null for a no-op. */
  readonly command: unknown;
  /** Wall-clock time of the leader that created the entry. The state machine has no other clock. */
  readonly timeUs: number;
}

/** Result of applying a command, which is identical on every replica. */
export interface ApplyResult {
  readonly status: 'ok' | 'compare' | 'sessionExpired';
  readonly value: unknown;
}

/** A replicated state machine: a deterministic function of the applied entries (Raft §2). */
export interface StateMachine {
  /** 32-bit hash of the state, independent of the order in which the state was built. */
  readonly stateHash: number;
  apply(entry: LoggedCommand): ApplyResult;
  /** Serializes the whole state as plain records that `restore` accepts. */
  save(): unknown[];
  restore(records: readonly unknown[]): void;
  /** Formats a command for display, for example `write x 7`. */
  describe(command: unknown): FactOrText;
}

interface Session {
  readonly id: number;
  lastSequence: number;
  lastResult: ApplyResult;
  lastActiveUs: number;
  /** Value of a global counter at the session's last use, which orders sessions by recency. */
  activity: number;
}

/** A key's value and its contribution to the state hash. */
interface Cell {
  value: unknown;
  hash: number;
}

const DONE: ApplyResult = { status: 'ok', value: null };
const MISMATCH: ApplyResult = { status: 'compare', value: null };
const EXPIRED: ApplyResult = { status: 'sessionExpired', value: null };

/**
 * Key-value state machine with client sessions (Ongaro's dissertation, §6.3). It is deterministic
 * because its only clock is the timestamp in the log entries.
 */
export class KeyValueMachine implements StateMachine {
  /** 32-bit sum of one hash per key and per session, so it does not depend on insertion order. */
  stateHash = 0;
  readonly #values = new Map<string, Cell>();
  readonly #sessions = new Map<number, Session>();
  readonly #sessionExpiryUs: number;
  #activities = 0;
  /** Lower bound on `lastActiveUs` of all sessions, which lets most expiry scans be skipped. */
  #idleSinceUs = 0;
  #clockUs = 0;

  /** A `sessionExpiryUs` of 0 disables session expiry. */
  constructor(sessionExpiryUs: number) {
    this.#sessionExpiryUs = sessionExpiryUs;
  }

  get sessionCount(): number {
    return this.#sessions.size;
  }

  /** Lists the log time since the last use of each session. */
  listIdleTimesUs(): number[] {
    return [...this.#sessions.values()].map(({ lastActiveUs }) => this.#clockUs - lastActiveUs);
  }

  keys(): Iterable<string> {
    return this.#values.keys();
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

  /** Executes a command exactly once: a duplicate gets the cached result (dissertation §6.3). */
  protected applyOnce(command: Command): ApplyResult {
    const session = this.#sessions.get(command.session);
    if (session === undefined) return EXPIRED;
    if (this.isDuplicate(command, session.lastSequence))
      return this.#cachedResult(command, session);
    const result = this.execute(command);
    this.#cacheResult(session, command.sequence, result);
    return result;
  }

  protected isDuplicate(command: Command, lastSequence: number): boolean {
    return command.sequence <= lastSequence;
  }

  /** Only the latest result is cached, because the client no longer waits for earlier commands. */
  #cachedResult(command: Command, session: Session): ApplyResult {
    return command.sequence === session.lastSequence ? session.lastResult : EXPIRED;
  }

  /** Executes the operation without deduplication. */
  protected execute(command: Command): ApplyResult {
    const { f, key, value } = command;
    if (f === 'read') return { status: 'ok', value: this.read(key) };
    const change = applyOperation(f, this.read(key), value);
    if (change === null) return MISMATCH;
    this.#set(key, change.value);
    return DONE;
  }

  /**
   * Serializes the state as plain records, in an order that depends only on the applied entries.
   */
  save(): unknown[] {
    const records: unknown[] = [['clock', this.#clockUs]];
    for (const [key, { value }] of this.#values) records.push(['value', key, value]);
    const sessions = [...this.#sessions.values()].sort((a, b) => a.activity - b.activity);
    for (const s of sessions)
      records.push(['session', s.id, s.lastSequence, s.lastResult, s.lastActiveUs]);
    return records;
  }

  /** Replaces the state with records from `save`. */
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

  describe(command: unknown): Fact {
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

  #cacheResult(session: Session, sequence: number, result: ApplyResult): void {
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

  /** Expiry uses only log timestamps, so every replica drops a session at the same index. */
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

  /** Returns the time that is used for session expiry. */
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

export function describeCommand(command: unknown): Fact {
  const { f, key, value } = command as Command;
  return describeRequest({ f, key: key === '' ? null : key, input: value });
}

function sessionHash(id: number, sequence: number): number {
  return Math.imul(id, 0x9e3779b1) ^ Math.imul(sequence, 0x85ebca6b);
}

function valueHash(key: string, value: unknown): number {
  const hash = hashFnv(key, 0x811c9dc5);
  if (typeof value === 'number' && Number.isInteger(value))
    return Math.imul(hash, 0x01000193) ^ Math.imul(value | 0, 0xc2b2ae35);
  return hashFnv(typeof value === 'string' ? value : JSON.stringify(value), hash);
}
