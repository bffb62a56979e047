import type { NodeEnv } from '../../../sim/engine/env.ts';
import { EPOCH_MS } from '../../../sim/engine/clock.ts';
import type { Connection } from '../connection.ts';
import type { DatabaseEngine, Told } from './engine.ts';

const ANSWER_US = 300;
/** A lock wait that lasts this long is logged. */
const LONG_WAIT_US = 100_000;

/** Timer name prefixes, each followed by a number. */
const ANSWER = 'answer';
const WAIT = 'wait';
const LONG_WAIT = 'long-wait';

/** A client connection of a database server. */
export interface Asker {
  readonly id: number;
  readonly name: string;
  connection: Connection | null;
  /** Requests that are queued behind a waiting one. */
  later: (readonly Buffer[])[];
  /** Monotonic time at which the latest response is sent. It keeps responses in order. */
  answeredUs: number;
}

/** Observes the requests that wait for another connection. */
export interface WaitObserver {
  onWait(client: Asker): void;
  /** The wait has lasted long enough that a client may time out. */
  onLongWait(client: Asker): void;
  /** The wait reached the engine's limit, and the request fails. */
  onTimeout(client: Asker): void;
  onAnswer(client: Asker, bytes: Buffer): void;
}

/**
 * Passes each client's requests to the engine in order, and delivers the responses in simulated
 * time.
 */
export class Turns {
  readonly #env: NodeEnv;
  readonly #engine: DatabaseEngine;
  readonly #clients: ReadonlyMap<number, Asker>;
  /** The protocol's error code for a lock wait timeout. */
  readonly #tooLong: string;
  readonly #observer: WaitObserver | null;
  readonly #underWay = new Map<string, Told>();
  #count = 0;

  constructor(
    env: NodeEnv,
    engine: DatabaseEngine,
    clients: ReadonlyMap<number, Asker>,
    tooLong: string,
    observer: WaitObserver | null = null,
  ) {
    this.#observer = observer;
    this.#env = env;
    this.#engine = engine;
    this.#clients = clients;
    this.#tooLong = tooLong;
  }

  /** Returns a unique number for a client or a response. */
  nextNumber(): number {
    this.#count += 1;
    return this.#count;
  }

  /** Returns the server's wall-clock time in µs since the Unix epoch. */
  nowUs(): number {
    return EPOCH_MS * 1_000 + this.#env.wallUs();
  }

  ask(client: Asker, messages: readonly Buffer[]): void {
    client.later.push(messages);
    this.#serve(client);
  }

  onTimer(name: string): void {
    const [kind, number] = name.split(' ');
    if (kind === ANSWER) {
      const { connection, bytes } = this.#underWay.get(name)!;
      this.#underWay.delete(name);
      this.#clients.get(connection)?.connection?.write(bytes);
      return;
    }
    const client = this.#clients.get(Number(number));
    const holder = client === undefined ? null : this.#engine.holderFor(client.id);
    if (client === undefined || holder === null) return;
    const { longestWaitUs, whyWaiting } = this.#engine;
    const sentence = `${client.name} waits for ${this.#clients.get(holder)?.name ?? 'another'}, ${whyWaiting}`;
    if (kind === WAIT) {
      this.#env.log(() => sentence);
      this.#observer?.onLongWait(client);
      if (longestWaitUs !== null)
        this.#env.setTimer(`${LONG_WAIT} ${client.id}`, longestWaitUs - LONG_WAIT_US);
    } else {
      this.#observer?.onTimeout(client);
      this.tell(this.#engine.cancel(client.id, this.#tooLong, sentence));
    }
  }

  /** Executes the client's queued requests until one has to wait. */
  #serve(client: Asker): void {
    while (client.later.length > 0 && this.#engine.holderFor(client.id) === null) {
      this.tell(this.#engine.run(client.id, client.later.shift()!, this.nowUs()));
      if (this.#engine.holderFor(client.id) === null) continue;
      this.#observer?.onWait(client);
      this.#env.setTimer(`${WAIT} ${client.id}`, LONG_WAIT_US);
    }
  }

  tell(answers: readonly Told[]): void {
    const now = this.#env.monotonicUs();
    for (const told of answers) {
      const client = this.#clients.get(told.connection);
      if (client === undefined) continue;
      this.#observer?.onAnswer(client, told.bytes);
      this.#env.cancelTimer(`${WAIT} ${client.id}`);
      this.#env.cancelTimer(`${LONG_WAIT} ${client.id}`);
      client.answeredUs = Math.max(client.answeredUs, now + ANSWER_US + told.tookUs);
      const name = `${ANSWER} ${this.nextNumber()}`;
      this.#underWay.set(name, told);
      this.#env.setTimer(name, client.answeredUs - now);
    }
    for (const { connection } of answers) {
      const client = this.#clients.get(connection);
      if (client !== undefined) this.#serve(client);
    }
  }
}
