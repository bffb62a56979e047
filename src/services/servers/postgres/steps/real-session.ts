import { connect, type Socket } from 'node:net';
import { join } from 'node:path';

import { int32, message, messagesIn, typeOf } from '../messages.ts';

/** Message types that end the response to one message of the extended query protocol. */
const ENDS_ONE = /[123nTCIs]/;

/** A connection to the real server, with at most one request in flight. */
export class RealSession {
  readonly #socket: Socket;
  #received: Buffer = Buffer.alloc(0);
  #answers: Buffer[] = [];
  #notices: Buffer[] = [];
  #isAnswered: (answers: readonly Buffer[]) => boolean = endsReady;
  #onAnswer: () => void = () => undefined;
  /**
   * How the current COPY FROM STDIN was started: `Q` for a simple query, and `S` for the extended
   * protocol.
   */
  #copying: 'Q' | 'S' | null = null;
  /** Process ID of the backend. */
  pid = 0;
  isAnswered = false;

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.on('data', (chunk) => {
      this.#take(chunk);
    });
    // The server closes the connection when the run ends.
    socket.on('error', () => undefined);
  }

  static async open(folder: string): Promise<RealSession> {
    const session = new RealSession(connect(join(folder, '.s.PGSQL.5432')));
    const start = Buffer.from('user\0postgres\0database\0postgres\0\0');
    await session.ask(Buffer.concat([int32(start.length + 8, 196_608), start]));
    return session;
  }

  /** Sends complete messages, of which the last expects a response. */
  send(bytes: Buffer, asked: readonly Buffer[]): void {
    const last = typeOf(asked.at(-1)!);
    const wanted = asked.filter((one) => /[PBDEC]/.test(typeOf(one))).length;
    const isCopy = this.#copying === 'S' && /[cf]/.test(last);
    if (last === 'Q' || last === 'S') this.#copying = last;
    this.#isAnswered =
      last === 'H' || isCopy
        ? (answers) =>
            answers.filter((one) => ENDS_ONE.test(typeOf(one))).length >= (isCopy ? 1 : wanted) ||
            answers.some((one) => typeOf(one) === 'E')
        : endsReady;
    this.isAnswered = false;
    this.#answers = [];
    this.#socket.write(bytes);
  }

  /** Calls `listener` once the response is complete. */
  whenAnswered(listener: () => void): void {
    if (this.isAnswered) listener();
    else this.#onAnswer = listener;
  }

  takeAnswer(): Buffer[] {
    const answers = this.#answers;
    this.#answers = [];
    return answers;
  }

  /** Returns all notifications received so far. */
  async notices(): Promise<Buffer[]> {
    // An empty query makes the backend flush its pending notifications.
    await this.ask(message('Q', ''));
    const notices = this.#notices;
    this.#notices = [];
    return notices;
  }

  async ask(bytes: Buffer): Promise<Buffer[]> {
    this.send(bytes, [message('S')]);
    await new Promise<void>((resolve) => {
      this.whenAnswered(resolve);
    });
    return this.takeAnswer();
  }

  /** @throws Error with the server's error message. */
  async query(sql: string): Promise<Buffer[]> {
    const answers = await this.ask(message('Q', sql));
    const error = answers.find((one) => typeOf(one) === 'E');
    if (error !== undefined)
      throw new Error(`postgres({ schema }): ${/\0M([^\0]*)/.exec(error.toString())![1]!}`);
    return answers;
  }

  /** Returns the first column of the first row, or null if there are no rows. */
  async value(sql: string): Promise<string | null> {
    const row = (await this.query(sql)).find((one) => typeOf(one) === 'D');
    return row === undefined ? null : row.toString('utf8', 11, 11 + row.readInt32BE(7));
  }

  close(): void {
    this.#socket.destroy();
  }

  #take(chunk: Buffer): void {
    this.#received = Buffer.concat([this.#received, chunk]);
    const whole = messagesIn(this.#received);
    this.#received = this.#received.subarray(whole.reduce((sum, one) => sum + one.length, 0));
    for (const one of whole) if (typeOf(one) === 'K') this.pid = one.readInt32BE(5);
    // Notifications can arrive at any time, so they are kept apart from responses.
    this.#notices.push(...whole.filter((one) => typeOf(one) === 'A'));
    this.#answers.push(...whole.filter((one) => typeOf(one) !== 'A'));
    if (this.isAnswered || !this.#isAnswered(this.#answers)) return;
    this.isAnswered = true;
    const listener = this.#onAnswer;
    this.#onAnswer = () => undefined;
    listener();
  }
}

/** Returns true if the last message is ReadyForQuery or CopyInResponse. */
function endsReady(answers: readonly Buffer[]): boolean {
  const last = answers.at(-1);
  return last !== undefined && /[ZG]/.test(typeOf(last));
}
