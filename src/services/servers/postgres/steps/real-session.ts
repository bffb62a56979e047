import { connect, type Socket } from 'node:net';
import { join } from 'node:path';

import type { Login } from '../../steps/engine.ts';
import { int32, message, splitMessages, getMessageType, readField } from '../messages.ts';
import { readEvent } from '../sessions/session-functions.ts';

/** Message types that end the response to one message of the extended query protocol. */
const ENDS_ONE = /[123nTCIs]/;

/** A connection to the real server, with at most one request in flight. */
export class RealSession {
  readonly #socket: Socket;
  #received: Buffer = Buffer.alloc(0);
  #responses: Buffer[] = [];
  #notices: Buffer[] = [];
  #isComplete: (responses: readonly Buffer[]) => boolean = endsReady;
  #onResponse: () => void = () => undefined;
  /**
   * How the current COPY FROM STDIN was started: `Q` for a simple query, and `S` for the extended
   * protocol.
   */
  #copying: 'Q' | 'S' | null = null;
  /** Process ID of the backend. */
  pid = 0;
  hasResponse = false;
  /** The server's response to the startup message. */
  greeting: Buffer[] = [];
  /** The event with which the current request began to sleep, until it is taken. */
  sleepEvent: Buffer | null = null;

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.on('data', (chunk) => {
      this.#take(chunk);
    });
    // The server closes the connection when the run ends.
    socket.on('error', () => undefined);
  }

  static async open(folder: string, login?: Login): Promise<RealSession> {
    const session = new RealSession(connect(join(folder, '.s.PGSQL.5432')));
    const fields = ['user', login?.user ?? 'postgres', 'database', 'postgres'];
    const start = Buffer.from(`${[...fields, ...(login?.settings.flat() ?? [])].join('\0')}\0\0`);
    session.greeting = await session.request(
      Buffer.concat([int32(start.length + 8, 196_608), start]),
    );
    return session;
  }

  /** Sends complete messages, of which the last expects a response. */
  send(bytes: Buffer, messages: readonly Buffer[]): void {
    const last = getMessageType(messages.at(-1)!);
    const expected = messages.filter((one) => /[PBDEC]/.test(getMessageType(one))).length;
    const isCopy = this.#copying === 'S' && /[cf]/.test(last);
    if (last === 'Q' || last === 'S') this.#copying = last;
    this.#isComplete =
      last === 'H' || isCopy
        ? (responses) =>
            responses.filter((one) => ENDS_ONE.test(getMessageType(one))).length >=
              (isCopy ? 1 : expected) || responses.some((one) => getMessageType(one) === 'E')
        : endsReady;
    this.hasResponse = false;
    this.#responses = [];
    this.#socket.write(bytes);
  }

  /** Calls `listener` once the response is complete, or the request sleeps. */
  whenResponded(listener: () => void): void {
    if (this.hasResponse || this.sleepEvent !== null) listener();
    else this.#onResponse = listener;
  }

  takeResponse(): Buffer[] {
    const responses = this.#responses;
    this.#responses = [];
    return responses;
  }

  /** Returns all notifications received so far. */
  async notices(): Promise<Buffer[]> {
    // An empty query makes the backend flush its pending notifications.
    await this.request(message('Q', ''));
    const notices = this.#notices;
    this.#notices = [];
    return notices;
  }

  async request(bytes: Buffer): Promise<Buffer[]> {
    this.send(bytes, [message('S')]);
    await new Promise<void>((resolve) => {
      this.whenResponded(resolve);
    });
    return this.takeResponse();
  }

  /** @throws Error with the server's error message. */
  async query(sql: string): Promise<Buffer[]> {
    const responses = await this.request(message('Q', sql));
    const error = responses.find((one) => getMessageType(one) === 'E');
    if (error !== undefined)
      throw new Error(`postgres({ schema }): ${/\0M([^\0]*)/.exec(error.toString())![1]!}`);
    return responses;
  }

  /** Returns the first column of the first row, or null if there are no rows. */
  async value(sql: string): Promise<string | null> {
    const row = (await this.query(sql)).find((one) => getMessageType(one) === 'D');
    return row === undefined ? null : row.toString('utf8', 11, 11 + row.readInt32BE(7));
  }

  close(): void {
    this.#socket.destroy();
  }

  #take(chunk: Buffer): void {
    this.#received = Buffer.concat([this.#received, chunk]);
    const whole = splitMessages(this.#received);
    this.#received = this.#received.subarray(whole.reduce((sum, one) => sum + one.length, 0));
    for (const one of whole) if (getMessageType(one) === 'K') this.pid = one.readInt32BE(5);
    // Notifications can arrive at any time, so they are kept apart from responses.
    this.#notices.push(...whole.filter((one) => getMessageType(one) === 'A'));
    for (const one of whole)
      if (readEvent(one)?.[0] === 'sleep') this.sleepEvent = one;
      else if (getMessageType(one) !== 'A') this.#responses.push(one);
    if (this.hasResponse) return;
    this.hasResponse = this.#isComplete(this.#responses);
    if (!this.hasResponse && this.sleepEvent === null) return;
    const listener = this.#onResponse;
    this.#onResponse = () => undefined;
    listener();
  }
}

/** Returns true if the last message is ReadyForQuery, CopyInResponse or a fatal error. */
function endsReady(responses: readonly Buffer[]): boolean {
  const last = responses.at(-1);
  if (last === undefined) return false;
  const type = getMessageType(last);
  return /[ZG]/.test(type) || (type === 'E' && readField(last, 'V') === 'FATAL');
}
