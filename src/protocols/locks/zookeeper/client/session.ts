// Overview: The ZooKeeper client. A session survives reconnections, and the lock, semaphore and
// revocation recipes build on it with ephemeral sequential znodes and watches.

import type { NodeEnv, NodeId, Task } from '../../../../sim/index.ts';
import { ClientLoop, connectTimeoutUs, retransmitIntervalUs, RETRY_US } from './client-loop.ts';
import type {
  Closed,
  Connect,
  Ping,
  Read,
  SetWatches,
  WatchEvent,
  Write,
  ZkReply,
} from '../messages.ts';
import type { ZookeeperMonitor } from '../monitor.ts';
import type { Txn } from '../server/txn.ts';
import type { ClientEnd } from '../in-flight-events.ts';
import { WatchCallbacks, type OnEvent } from './watch-callbacks.ts';

export type SessionState = 'connecting' | 'connected' | 'disconnected' | 'expired';

/**
 * The result of a request. After `ConnectionLoss`, it is unknown whether the request took effect.
 */
export type ZkResult = ZkReply | typeof CONNECTION_LOSS;

const CONNECTION_LOSS = { status: 'ConnectionLoss', value: null, stat: null } as const;

type Request = Omit<Read, 'received'> | Omit<SetWatches, 'received'> | Omit<Write, 'received'>;

/** Each client incarnation has its own range of connection numbers, so that none is reused. */
const CONNECTIONS_PER_INCARNATION = 1_000_000;
/** The time that an out-of-order message waits before the client requests retransmission. */
const MISSING_US = 5_000;
/** The name of the {@link ClientLoop} timer. */
const LOOP_TIMER = 'client-loop';

/**
 * A client's session. It tries the servers in turn, and pings and disconnects as {@link ClientLoop}
 * directs. It learns that the session has expired only from a server, after reconnecting.
 */
export class ZkSession {
  state: SessionState = 'connecting';
  /** The session id, or 0 if there is no session. */
  id = 0;
  /** The latest zxid in any response. */
  lastZxid = 0;
  /**
   * The send time of the last acknowledged request, on the monotonic clock. The session lasts at
   * least one timeout from then.
   */
  aliveSinceUs = 0;
  readonly timeoutUs: number;
  readonly watches = new WatchCallbacks();
  readonly listeners: ((state: SessionState) => void)[] = [];
  protected readonly env: NodeEnv;
  readonly #servers: readonly NodeId[];
  readonly #monitor: ZookeeperMonitor | null;
  #server: number;
  readonly #loop: ClientLoop;
  /**
   * The number of the current connection. Messages for earlier connections, including those from
   * before a restart, are ignored.
   */
  #connection: number;
  /** The server's end of the current connection. */
  #socket: string | undefined;
  /** The highest number up to which all messages on this connection have been processed. */
  #received = 0;
  /** The connection whose SetWatches request is unacknowledged, or 0 if there is none. */
  #restoring = 0;
  /** The time at which the last ping was first sent, on the monotonic clock. */
  #pingedUs = 0;
  /** Watch events that arrived out of order, keyed by message number. */
  readonly #early = new Map<number, WatchEvent>();

  constructor(
    env: NodeEnv,
    servers: readonly NodeId[],
    timeoutUs: number,
    monitor: ZookeeperMonitor | null,
  ) {
    this.env = env;
    this.#servers = servers;
    this.timeoutUs = timeoutUs;
    this.#loop = new ClientLoop(timeoutUs, () => env.monotonicUs());
    this.#monitor = monitor;
    this.#connection = (env.incarnation - 1) * CONNECTIONS_PER_INCARNATION;
    this.#server = env.random('server').below(servers.length);
    monitor?.underWay.clientStarts(env.id, this);
  }

  /** Null while the client is disconnected or is restoring its watches. */
  get connectionEnd(): ClientEnd | null {
    const number = this.#connection;
    if (!this.#isConnected() || this.#restoring === number) return null;
    return { session: this.id, server: this.#address(), number, received: this.#received };
  }

  start(): void {
    this.env.spawn(this.#reconnect());
  }

  write(txn: Txn): Task<ZkResult> {
    return this.request({ type: 'Write', session: this.id, txn });
  }

  /**
   * Reads a znode, and sets a watch if `onEvent` is given. It is called at most once. The read may
   * find that the znode is already gone.
   */
  read(type: Read['type'], path: string, onEvent: OnEvent | null = null): Task<ZkResult> {
    const watch = onEvent !== null;
    return this.request({ type, session: this.id, path, watch }, (response) => {
      if (onEvent !== null) this.watches.add(type, path, response, onEvent);
    });
  }

  /**
   * Abandons the session during a disconnect without notifying a server, which expires it after the
   * timeout.
   */
  abandon(): void {
    if (this.id === 0) return;
    this.#connection += 1;
    this.#dropSession();
  }

  onEvent(from: NodeId, event: WatchEvent): void {
    if (event.connection !== this.#connection || from !== this.#address()) return;
    if (event.number <= this.#received) return;
    this.#early.set(event.number, event);
    this.#takeEvents();
    if (this.#early.size > 0) this.#requestRetransmit();
  }

  /**
   * Handles a connection that the server closed. The next connection reports the session's state.
   */
  onClosed(from: NodeId, { connection }: Closed): void {
    if (connection !== this.#connection || from !== this.#address()) return;
    if (this.canHeartbeat()) this.#lost();
  }

  onTimer(name: string): void {
    if (name === LOOP_TIMER) this.#runLoop();
  }

  // --- Rules that planted bugs override ---

  /** Returns whether to restore the watches after moving to another server. */
  protected restoresWatches(): boolean {
    return true;
  }

  /** Returns whether the ping loop can run. It runs regardless of what else the client is doing. */
  protected canHeartbeat(): boolean {
    return true;
  }

  /** Drops the expired session and its watches. */
  protected expired(): void {
    this.#dropSession();
  }

  // --- Connections ---

  *#reconnect(): Task {
    while (!(yield* this.#connect())) {
      this.#server = (this.#server + 1) % this.#servers.length;
      yield* this.env.sleep(RETRY_US);
    }
  }

  *#connect(): Task<boolean> {
    this.#connection += 1;
    this.#received = 0;
    this.#early.clear();
    const connection = this.#connection;
    const resumed = this.id !== 0;
    const request: Connect = {
      type: 'Connect',
      session: this.id,
      timeoutUs: this.timeoutUs,
      lastZxid: this.lastZxid,
      connection,
    };
    const timeoutUs = connectTimeoutUs(this.timeoutUs, this.#servers.length);
    const sentUs = this.env.monotonicUs();
    this.#loop.sent();
    const result = yield* this.env.call<ZkReply>(this.#address(), request, timeoutUs);
    if (!result.ok || result.message.status === 'refused') return false;
    if (connection !== this.#connection) return false;
    const { status, value } = result.message;
    if (status === 'SessionExpired') {
      this.expired();
      return false;
    }
    this.id = value as number;
    this.#socket = result.message.socket;
    this.state = 'connected';
    this.#acknowledged(sentUs);
    // This must precede other requests, whose responses could show a change before its watch event.
    if (resumed && this.restoresWatches()) this.env.spawn(this.#setWatches());
    this.#become('connected');
    return true;
  }

  *#setWatches(): Task {
    const lists = this.watches.lists();
    if (lists.data.length + lists.exist.length + lists.children.length === 0) return;
    const relativeZxid = this.lastZxid;
    const connection = this.#connection;
    this.#restoring = connection;
    yield* this.request({ type: 'SetWatches', session: this.id, relativeZxid, ...lists });
    // If this request got no response, a newer connection may already be restoring its watches.
    if (this.#restoring === connection) this.#restoring = 0;
  }

  /** Runs one iteration of the loop. A blocked loop detects nothing and tries again later. */
  #runLoop(): void {
    if (!this.#isConnected()) return;
    if (!this.canHeartbeat()) this.env.setTimer(LOOP_TIMER, retransmitIntervalUs(this.timeoutUs));
    else if (this.#loop.isLost()) this.#lost();
    else {
      if (this.#loop.isPingDue()) this.#ping();
      this.env.setTimer(LOOP_TIMER, this.#loop.sleepUs());
    }
  }

  #ping(): void {
    this.#pingedUs = this.env.monotonicUs();
    this.#loop.sent();
    this.env.spawn(this.#repeatPing(this.#connection, this.#pingedUs));
  }

  /**
   * Sends a ping and retransmits it, like TCP, until any request sent since then gets a response.
   */
  *#repeatPing(connection: number, firstUs: number): Task {
    while (connection === this.#connection && this.aliveSinceUs < firstUs) {
      this.env.spawn(this.#sendPing(connection));
      yield* this.env.sleep(retransmitIntervalUs(this.timeoutUs));
    }
  }

  /** A ping has no separate timeout. Its response counts as long as the connection is open. */
  *#sendPing(connection: number): Task {
    const ping: Ping = {
      type: 'Ping',
      session: this.id,
      received: this.#received,
      socket: this.#socket,
    };
    const sentUs = this.env.monotonicUs();
    const { readTimeoutUs } = this.#loop;
    const result = yield* this.env.call<ZkReply>(this.#address(), ping, readTimeoutUs);
    if (connection !== this.#connection || !result.ok) return;
    if (result.message.status === 'ok') this.#acknowledged(sentUs);
    else this.#lost();
  }

  /**
   * Pings to make the server retransmit. Only one ping is outstanding at a time, because each
   * retransmitted message would otherwise trigger another.
   */
  #requestRetransmit(): void {
    if (this.aliveSinceUs >= this.#pingedUs) this.#ping();
  }

  /** Sends a request. `onResponse` runs before any later message from the server is processed. */
  protected *request(request: Request, onResponse?: (response: ZkReply) => void): Task<ZkResult> {
    if (!this.#isConnected()) {
      yield* this.env.sleep(RETRY_US);
      return CONNECTION_LOSS;
    }
    const connection = this.#connection;
    const sentUs = this.env.monotonicUs();
    this.#loop.sent();
    this.#runLoop();
    if (connection !== this.#connection) return CONNECTION_LOSS;
    const message = Object.assign({}, request, { received: this.#received, socket: this.#socket });
    const result = yield* this.env.call<ZkReply>(
      this.#address(),
      message satisfies Read | SetWatches | Write,
      this.#loop.readTimeoutUs,
    );
    // A response on a closed connection is never delivered.
    if (connection !== this.#connection) return CONNECTION_LOSS;
    if (!result.ok || result.message.status === 'refused') {
      this.#lost();
      return CONNECTION_LOSS;
    }
    const { number } = result.message;
    if (number > this.#received + 1 && !(yield* this.#awaitEarlierMessages(number)))
      return CONNECTION_LOSS;
    // The server responds in request order, so it never received SetWatches. TCP would not deliver
    // later requests past that gap.
    if (this.#restoring === connection && request.type !== 'SetWatches') {
      this.#lost();
      return CONNECTION_LOSS;
    }
    this.#acknowledged(sentUs);
    this.#received = Math.max(this.#received, number);
    this.#observeZxid(result.message.zxid);
    onResponse?.(result.message);
    this.#takeEvents();
    return result.message;
  }

  /**
   * Waits until all earlier messages have been processed. Returns false if the connection closes
   * first.
   */
  *#awaitEarlierMessages(number: number): Task<boolean> {
    const connection = this.#connection;
    while (number > this.#received + 1) {
      yield* this.env.sleep(MISSING_US);
      if (connection !== this.#connection) return false;
      if (number > this.#received + 1) this.#requestRetransmit();
    }
    return true;
  }

  #takeEvents(): void {
    for (;;) {
      const event = this.#early.get(this.#received + 1);
      if (event === undefined) return;
      this.#received += 1;
      this.#early.delete(event.number);
      this.#heard();
      this.#monitor?.eventReceived(this.env.id, event, this.lastZxid);
      this.#monitor?.checker.usage.notified(this.env.id);
      this.watches.take(event);
    }
  }

  #lost(): void {
    if (!this.#isConnected()) return;
    this.#connection += 1;
    this.#server = (this.#server + 1) % this.#servers.length;
    this.#become('disconnected');
    this.env.spawn(this.#reconnect());
  }

  #isConnected(): boolean {
    return this.state === 'connected';
  }

  #dropSession(): void {
    const session = this.id;
    this.id = 0;
    this.watches.clear();
    this.#become('expired', session);
  }

  #become(state: SessionState, session = this.id): void {
    this.state = state;
    this.env.mark(state, { session });
    this.#monitor?.sessions.usesSession(this.env.id, this.id);
    for (const listener of this.listeners) listener(state);
  }

  /** Records that the server has acknowledged the request sent at `sentUs`. */
  #acknowledged(sentUs: number): void {
    this.aliveSinceUs = Math.max(this.aliveSinceUs, sentUs);
    this.#heard();
  }

  #heard(): void {
    this.#monitor?.assumptions.clientHeard(this.env, this.id, this.aliveSinceUs);
    this.#loop.heard();
    this.#runLoop();
  }

  #observeZxid(zxid: number): void {
    this.#monitor?.sessions.clientSaw(this.env.id, this.lastZxid, zxid);
    this.lastZxid = Math.max(this.lastZxid, zxid);
  }

  #address(): NodeId {
    return this.#servers[this.#server]!;
  }
}
