import { connect, type Socket } from 'node:net';

import { type Login, loginPacket } from '../login.ts';
import { COMMANDS, lengthAt, OFFERED, packet, PacketReader } from '../packets.ts';
import { AnswerReader, isEnd, isError } from './answer-reader.ts';

const UTF8MB4 = 45;
const OURS: Login = { capabilities: OFFERED, charset: UTF8MB4, database: null };

/** A connection to the real server, with at most one command in flight. */
export class RealSession {
  readonly #socket: Socket;
  readonly #packets = new PacketReader();
  /** The first response is the server's handshake. */
  #reader = new AnswerReader(0);
  #answer: Buffer[] = [];
  #onAnswer: () => void = () => undefined;
  /** Resolves when the response is complete. */
  answered: Promise<void>;
  isAnswered = false;
  /** The server's ID for this connection. */
  thread = 0;

  private constructor(socket: Socket) {
    this.#socket = socket;
    this.answered = this.#nextAnswer();
    socket.on('data', (chunk) => {
      for (const one of this.#packets.take(chunk)) this.#take(one);
    });
    // The server closes the connection when the run ends.
    socket.on('error', () => undefined);
  }

  static async open(socket: string): Promise<RealSession> {
    const session = await RealSession.greeted(socket);
    await session.ask(loginPacket(OURS), 0);
    return session;
  }

  /** Connects and reads the handshake, without logging in. */
  static async greeted(socket: string): Promise<RealSession> {
    const session = new RealSession(connect(socket));
    await session.answered;
    const [hello] = session.takeAnswer() as [Buffer];
    session.thread = hello.readUInt32LE(hello.indexOf(0, 5) + 1);
    return session;
  }

  /** Sends complete packets, of which the last is `command` and expects a response. */
  send(bytes: Uint8Array, command: number): void {
    this.#reader = new AnswerReader(command);
    this.#answer = [];
    this.isAnswered = false;
    this.answered = this.#nextAnswer();
    this.#socket.write(bytes);
  }

  /** Whether the latest response leaves a transaction open, or null if it does not report that. */
  get isInTransaction(): boolean | null {
    return this.#reader.isInTransaction;
  }

  takeAnswer(): Buffer[] {
    const answer = this.#answer;
    this.#answer = [];
    return answer;
  }

  async ask(bytes: Uint8Array, command: number): Promise<Buffer[]> {
    this.send(bytes, command);
    await this.answered;
    return this.takeAnswer();
  }

  /** @throws Error with the server's error message. */
  async query(sql: string): Promise<Buffer[]> {
    const command = Buffer.from([COMMANDS.query]);
    const answer = await this.ask(packet(0, command, Buffer.from(sql)), COMMANDS.query);
    const error = answer.find((one) => isError(one) && one === answer.at(-1));
    if (error !== undefined) throw new Error(`mysql({ schema }): ${error.toString('utf8', 13)}`);
    return answer;
  }

  /** Returns each row's columns as strings. NULL becomes an empty string. */
  async rows(sql: string): Promise<string[][]> {
    const answer = await this.query(sql);
    return answer.slice(answer.findIndex(isEnd) + 1, -1).map(textsOf);
  }

  close(): void {
    this.#socket.destroy();
  }

  #nextAnswer(): Promise<void> {
    return new Promise((resolve) => {
      this.#onAnswer = resolve;
    });
  }

  #take(one: Buffer): void {
    this.#answer.push(one);
    if (!this.#reader.isLast(one)) return;
    this.isAnswered = true;
    this.#onAnswer();
  }
}

function textsOf(row: Buffer): string[] {
  const texts: string[] = [];
  for (let at = 4; at < row.length;) {
    const { value, end } = lengthAt(row, at);
    at = end + (value ?? 0);
    texts.push(row.toString('utf8', end, at));
  }
  return texts;
}
