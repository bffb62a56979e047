import { getEpochMs, type NodeEnv } from '../../../sim/index.ts';
import type { Connection } from '../connection.ts';
import { PREPARED_HOLDER, type DatabaseEngine, type EngineResponse } from './engine.ts';

const RESPONSE_US = 300;
/** A lock wait that lasts this long is logged. */
const LONG_WAIT_US = 100_000;

/** Timer name prefixes, each followed by a number. */
const RESPONSE_TIMER = 'answer';
const WAIT = 'wait';
const LONG_WAIT = 'long-wait';
const PAUSE = 'statement-pause';

export type ScheduledEngine = Pick<
  DatabaseEngine,
  'run' | 'holderFor' | 'listHolders' | 'cancel' | 'waitReason' | 'maxWaitUs'
>;

/** A client connection of a database server. */
export interface DatabaseClient {
  readonly id: number;
  readonly name: string;
  connection: Connection | null;
  /** Requests that are queued behind a waiting one. */
  queued: (readonly Buffer[])[];
  /** Monotonic time at which the latest response is sent. It keeps responses in order. */
  lastResponseUs: number;
}

/** Observes the requests that wait for another connection. */
export interface WaitObserver {
  onWait(client: DatabaseClient): void;
  /** The wait has lasted long enough that a client may time out. */
  onLongWait(client: DatabaseClient): void;
  /** The wait reached the engine's limit, and the request fails. */
  onTimeout(client: DatabaseClient): void;
  onResponse(client: DatabaseClient, response: EngineResponse): void;
}

/**
 * Passes each client's requests to the engine in order, and delivers the responses in simulated
 * time.
 */
export class QueryScheduler {
  readonly #env: NodeEnv;
  readonly #engine: ScheduledEngine;
  readonly #clients: ReadonlyMap<number, DatabaseClient>;
  /** The protocol's error code for a lock wait timeout. */
  readonly #timeoutCode: string;
  readonly #observer: Partial<WaitObserver> | null;
  readonly #pendingResponses = new Map<string, EngineResponse>();
  readonly #paused = new Set<number>();
  #count = 0;

  constructor(
    env: NodeEnv,
    engine: ScheduledEngine,
    clients: ReadonlyMap<number, DatabaseClient>,
    timeoutCode: string,
    observer: Partial<WaitObserver> | null = null,
  ) {
    this.#observer = observer;
    this.#env = env;
    this.#engine = engine;
    this.#clients = clients;
    this.#timeoutCode = timeoutCode;
  }

  /** Returns a unique number for a client or a response. */
  nextNumber(): number {
    this.#count += 1;
    return this.#count;
  }

  /** Returns the server's wall-clock time in µs since the Unix epoch. */
  nowUs(): number {
    return getEpochMs(this.#env) * 1_000 + this.#env.wallUs();
  }

  submit(client: DatabaseClient, messages: readonly Buffer[]): void {
    client.queued.push(messages);
    this.#serve(client);
  }

  /**
   * Ends the pauses that may delay a client's requests. A server runs what it has received, even if
   * the client has left.
   */
  skipPauses({ id }: DatabaseClient): void {
    // The loop also visits the pauses that begin during it.
    for (const paused of this.#paused)
      if (this.#clients.has(id) && this.#engine.holderFor(id) !== null) this.#resume(paused);
  }

  /** Closes a connection after the responses that are already due. */
  disconnect(id: number, lastMessage: Buffer): void {
    this.#endPause(id);
    this.#clients.get(id)?.queued.splice(0);
    const connection = this.#clients.get(id)?.connection;
    const isDue =
      (this.#clients.get(id)?.lastResponseUs ?? 0) <= this.#env.monotonicUs() + RESPONSE_US;
    for (const response of isDue ? this.#pendingResponses.values() : [])
      if (response.connection === id) connection?.write(response.bytes);
    connection?.write(lastMessage);
    connection?.end();
  }

  onTimer(name: string): void {
    const [kind, number] = name.split(' ');
    if (kind === RESPONSE_TIMER) {
      const { connection, bytes } = this.#pendingResponses.get(name)!;
      this.#pendingResponses.delete(name);
      this.#clients.get(connection)?.connection?.write(bytes);
      return;
    }
    if (kind === PAUSE) {
      this.#resume(Number(number));
      return;
    }
    const client = this.#clients.get(Number(number));
    const holder = client === undefined ? null : this.#engine.holderFor(client.id);
    if (client === undefined || holder === null || holder === client.id) return;
    const isLockWait = this.#engine.listHolders(client.id).length > 0;
    const { maxWaitUs } = this.#engine;
    const waitReason = isLockWait ? 'which holds a lock' : this.#engine.waitReason;
    const holderName =
      holder === PREPARED_HOLDER ? 'a prepared transaction' : this.#clients.get(holder)?.name;
    const message = `${client.name} waits for ${holderName ?? 'another'}, ${waitReason}`;
    if (kind === WAIT) {
      this.#env.log(() => message);
      if (isLockWait) return;
      this.#observer?.onLongWait?.(client);
      if (maxWaitUs !== null)
        this.#env.setTimer(`${LONG_WAIT} ${client.id}`, maxWaitUs - LONG_WAIT_US);
    } else {
      this.#observer?.onTimeout?.(client);
      this.deliver(this.#engine.cancel(client.id, this.#timeoutCode, message));
    }
  }

  /** Executes the client's queued requests until one has to wait. */
  #serve(client: DatabaseClient): void {
    while (client.queued.length > 0 && this.#engine.holderFor(client.id) === null)
      this.#run(client, client.queued.shift()!);
  }

  #run(client: DatabaseClient, messages: readonly Buffer[]): void {
    this.deliver(this.#engine.run(client.id, messages, this.nowUs()));
    if (this.#engine.holderFor(client.id) === null || this.#paused.has(client.id)) return;
    this.#observer?.onWait?.(client);
    this.#env.setTimer(`${WAIT} ${client.id}`, LONG_WAIT_US);
  }

  #resume(id: number): void {
    const client = this.#clients.get(id);
    this.#endPause(id);
    if (client !== undefined) this.#run(client, []);
  }

  #endPause(id: number): void {
    if (this.#paused.delete(id)) this.#env.cancelTimer(`${PAUSE} ${id}`);
  }

  deliver(responses: readonly EngineResponse[]): void {
    const now = this.#env.monotonicUs();
    for (const response of responses) {
      const client = this.#clients.get(response.connection);
      if (client === undefined) continue;
      this.#env.cancelTimer(`${WAIT} ${client.id}`);
      this.#env.cancelTimer(`${LONG_WAIT} ${client.id}`);
      this.#endPause(client.id);
      if (response.pauseUs !== undefined) {
        this.#paused.add(client.id);
        this.#env.setTimer(`${PAUSE} ${client.id}`, response.pauseUs);
        continue;
      }
      this.#observer?.onResponse?.(client, response);
      client.lastResponseUs = Math.max(client.lastResponseUs, now + RESPONSE_US + response.tookUs);
      const name = `${RESPONSE_TIMER} ${this.nextNumber()}`;
      this.#pendingResponses.set(name, response);
      this.#env.setTimer(name, client.lastResponseUs - now);
    }
    for (const { connection } of responses) {
      const client = this.#clients.get(connection);
      if (client !== undefined) this.#serve(client);
    }
  }
}
