import type { NodeId, Task } from '../../sim/index.ts';
import type { ClientContext, ClientProgram, OperationRequest, Outcome } from '../kit/protocol.ts';
import type { StoreConfig } from './config.ts';
import type { Answer, Connected, Request, Seen } from './messages.ts';
import type { StoreMonitor } from './monitor.ts';

const NOT_SERVED: Outcome = { type: 'fail', error: 'no server served it in time' };

const CONNECTION_CLOSED: Answer = {
  type: 'Answer',
  status: 'closed',
  value: null,
  ask: null,
  seen: null,
};

const REDISCOVER_EVERY_US = 1_000_000;

type RequestFields = Omit<Request, 'type' | 'connection' | 'sequence'>;

/**
 * Client that sends writes to the server that accepts them and routes reads by the `reads` setting.
 * A write is never retried once sent, because none of the modeled systems deduplicates writes.
 */
export class StoreClient implements ClientProgram {
  protected readonly context: ClientContext<StoreConfig, StoreMonitor>;
  /** The nearest server. */
  readonly #home: NodeId;
  /**
   * Servers that handled the last read and the last write, or null if the client must search again.
   */
  readonly #serves: { read: NodeId | null; write: NodeId | null };
  #next: number;
  /** The open connection to each server and the number of requests sent on it. */
  readonly #connections = new Map<NodeId, { readonly id: number; sequence: number }>();
  /**
   * Session token from the last response, which describes the writes that this session has seen.
   */
  #seen: Seen | null = null;
  #wroteUs = -Infinity;
  readonly #rediscovers: boolean;
  /** When this client leaves a primary that still responds, to look for a newer one. */
  #rediscoverUs = 0;

  constructor(context: ClientContext<StoreConfig, StoreMonitor>) {
    this.context = context;
    const { env, servers, config } = context;
    this.#next = env.id % servers.length;
    this.#home = servers[this.#next]!;
    const isAnyGood = config.writes === 'quorum' || config.writes === 'regions';
    const first = isAnyGood ? this.#home : null;
    this.#serves = { read: first, write: first };
    const { rediscover } = config;
    this.#rediscovers =
      config.writes === 'primary' &&
      (rediscover === 'some' ? env.random('rediscover').below(2) === 0 : rediscover === 'all');
  }

  perform(operation: OperationRequest, token: number): void {
    this.context.env.spawn(this.#run(operation, token));
  }

  *#run({ f, key, value }: OperationRequest, token: number): Task {
    const isRead = f === 'read';
    const fields = { f, key: key ?? '', value: value ?? null, seen: this.getToken(key ?? '') };
    if (this.#rediscovers) this.#rediscover();
    const outcome = yield* this.#attempt(fields, isRead);
    if (!isRead && outcome.type !== 'fail') this.#wroteUs = this.context.env.monotonicUs();
    this.context.complete(token, this.outcome(outcome));
  }

  /** Asks the next server, which is the primary or names the one that it follows. */
  #rediscover(): void {
    const { env, servers } = this.context;
    const nowUs = env.monotonicUs();
    const current = this.#serves.write;
    if (current !== null && nowUs < this.#rediscoverUs) return;
    this.#rediscoverUs = nowUs + REDISCOVER_EVERY_US;
    if (current !== null) this.#next = servers.indexOf(current);
    this.#serves.write = null;
  }

  /**
   * Hook for planted bugs. The correct client reports the outcome unchanged, so a timeout stays
   * unknown.
   */
  protected outcome(outcome: Outcome): Outcome {
    return outcome;
  }

  /**
   * Picks the replica for a read. Returns null to use the primary, or any server in a leaderless
   * store.
   */
  protected readFrom(): NodeId | null {
    const { env, config, servers } = this.context;
    if (!this.mayChooseReplica()) return null;
    const mayBeOld = env.monotonicUs() - this.#wroteUs >= config.primaryAfterWriteUs;
    if (config.reads === 'primary' || !mayBeOld) return null;
    return config.reads === 'random' ? env.random('reads').pick(servers) : this.#home;
  }

  /** One token covers all keys, because sequential consistency is not local (Herlihy & Wing 1990). */
  protected getToken(_key: string): Seen | null {
    return this.#seen;
  }

  /** Both reads and writes advance the token (Terry et al. 1994). */
  protected keepToken(seen: Seen | null, _writtenKey: string | null): void {
    this.#seen = seen;
  }

  /** The primary can serve any session, so a session read need not wait for a replica that is down. */
  protected leavesSilentReplica(): boolean {
    return this.context.config.reads === 'session';
  }

  /** A fenced primary redirects its clients once it is cut off, but not if its clock has stopped. */
  protected leavesSilentPrimary(): boolean {
    const { writes, fenced } = this.context.config;
    return writes === 'primary' && fenced;
  }

  /** In a chain, only the tail serves reads, unless every server does (CRAQ). */
  protected mayChooseReplica(): boolean {
    const { writes, reads } = this.context.config;
    return writes === 'primary' || (writes === 'chain' && reads === 'random');
  }

  *#attempt(
    { f, key, value: written, seen: before }: Omit<RequestFields, 'isForPrimary'>,
    isRead: boolean,
  ): Task<Outcome> {
    const { env, config } = this.context;
    const deadlineUs = env.monotonicUs() + config.operationTimeoutUs;
    // A primary serves both writes and fresh reads, whereas a chain uses its head and its tail.
    const kind = isRead && config.writes !== 'primary' ? 'read' : 'write';
    let replicaState: 'usable' | 'behind' | 'silent' = 'usable';
    for (;;) {
      const leftUs = deadlineUs - env.monotonicUs();
      if (leftUs <= 0) return NOT_SERVED;
      const replica: NodeId | null = isRead && replicaState === 'usable' ? this.readFrom() : null;
      const server = replica ?? this.#serves[kind] ?? this.#nextServer();
      const response = yield* this.#send(
        server,
        { f, key, value: written, seen: before, isForPrimary: replica === null },
        isRead,
        leftUs,
      );
      if (response === null || (isRead && response.status === 'closed')) {
        if (replica === null) this.#serves[kind] = null;
        else if (response === null && this.leavesSilentReplica()) replicaState = 'silent';
        continue;
      }
      const { status, value, ask, seen } = response;
      switch (status) {
        case 'ok':
        case 'compare':
          if (replica === null) this.#serves[kind] = server;
          this.keepToken(seen, isRead ? null : key);
          if (status === 'compare')
            return { type: 'fail', error: 'compare', ...getLogPosition(seen) };
          return isRead
            ? { type: 'ok', value, ...getLogPosition(seen) }
            : { type: 'ok', ...getLogPosition(seen) };
        case 'closed':
          if (this.leavesSilentPrimary()) this.#serves.write = null;
          return { type: 'info', error: 'the connection broke' };
        case 'unknown':
          return { type: 'info', error: 'too few copies have it' };
        case 'lost':
          // The application starts a new session, which the history records as a new process.
          this.keepToken(null, null);
          return { type: 'info', error: 'what this session has seen was lost', endsSession: true };
        case 'refused':
          this.#serves[kind] = ask === server ? null : ask;
          // The replica may return before a primary is elected.
          if (replicaState === 'silent' && ask === null) replicaState = 'usable';
          // A session read falls back to the primary if the replica is lagging.
          if (replica !== null && config.reads === 'session') replicaState = 'behind';
          else if (replica !== null || ask === null || ask === server)
            yield* env.sleep(Math.min(leftUs, config.retryBackoffUs));
      }
    }
  }

  /**
   * Sends one request. Returns null if it had no effect and can be retried, and status `closed` for
   * a connection that the server has lost, or a write that was sent but got no response.
   */
  *#send(
    server: NodeId,
    { f, key, value, seen, isForPrimary }: RequestFields,
    isRead: boolean,
    leftUs: number,
  ): Task<Answer | null> {
    const { env, config } = this.context;
    const attemptUs = Math.min(leftUs, config.attemptTimeoutUs);
    let connection = this.#connections.get(server);
    if (connection === undefined) {
      const opened = yield* env.call<Connected>(server, { type: 'Connect' }, attemptUs);
      if (!opened.ok) return null;
      connection = { id: opened.message.connection, sequence: 0 };
      this.#connections.set(server, connection);
    }
    connection.sequence += 1;
    const { id, sequence } = connection;
    const request: Request = {
      type: 'Request',
      connection: id,
      sequence,
      f,
      key,
      value,
      seen,
      isForPrimary,
    };
    const result = yield* env.call<Answer>(server, request, isRead ? attemptUs : leftUs);
    if (result.ok && result.message.status !== 'closed') return result.message;
    this.#connections.delete(server);
    return isRead && !result.ok ? null : CONNECTION_CLOSED;
  }

  #nextServer(): NodeId {
    const { servers } = this.context;
    this.#next = (this.#next + 1) % servers.length;
    return servers[this.#next]!;
  }
}

/**
 * Returns the operation's log position. A multi-region store has none, because it has no total
 * order.
 */
function getLogPosition(seen: Seen | null): Pick<Outcome, 'place'> {
  return seen === null || !('epoch' in seen) ? {} : { place: seen.length };
}
