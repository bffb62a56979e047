import type { NodeId, Task } from '../../sim/engine/env.ts';
import type { ClientContext, ClientProgram, OperationRequest, Outcome } from '../kit/protocol.ts';
import type { StoreConfig } from './config.ts';
import type { Answer, Connected, Request, Seen } from './messages.ts';
import type { StoreMonitor } from './monitor.ts';

const NOTHING_HAPPENED: Outcome = { type: 'fail', error: 'no server served it in time' };

const BROKEN: Answer = { type: 'Answer', status: 'closed', value: null, ask: null, seen: null };

type Asked = Omit<Request, 'type' | 'connection' | 'sequence'>;

/**
 * An application with its connections to the store: it knows whom to write to, and from whom it reads by rule. A write is sent
 * once: none of these systems can tell a repeated one from a new one.
 */
export class StoreClient implements ClientProgram {
  protected readonly context: ClientContext<StoreConfig, StoreMonitor>;
  /** The server that it is near to. */
  readonly #home: NodeId;
  /** Who took its last read, and its last write; null: it has to look. */
  readonly #serves: { read: NodeId | null; write: NodeId | null };
  #next: number;
  /** By server: the connection, and how many requests it has carried. */
  readonly #connections = new Map<NodeId, { readonly id: number; sequence: number }>();
  /** What its session has seen, in the words of the servers. */
  #seen: Seen | null = null;
  #wroteUs = -Infinity;

  constructor(context: ClientContext<StoreConfig, StoreMonitor>) {
    this.context = context;
    const { env, servers, config } = context;
    this.#next = env.id % servers.length;
    this.#home = servers[this.#next]!;
    const isAnyGood = config.writes === 'quorum' || config.writes === 'regions';
    const first = isAnyGood ? this.#home : null;
    this.#serves = { read: first, write: first };
  }

  perform(operation: OperationRequest, token: number): void {
    this.context.env.spawn(this.#run(operation, token));
  }

  *#run({ f, key, value }: OperationRequest, token: number): Task {
    const isRead = f === 'read';
    const asked = { f, key: key ?? '', value: value ?? null, seen: this.#seen };
    const outcome = yield* this.#attempt(asked, isRead);
    if (!isRead && outcome.type !== 'fail') this.#wroteUs = this.context.env.monotonicUs();
    this.context.complete(token, this.outcome(outcome));
  }

  /** What the application makes of it: silence is no failure. */
  protected outcome(outcome: Outcome): Outcome {
    return outcome;
  }

  /** Which copy is asked for a value by rule; null: whoever takes writes, or any that will do. */
  protected readFrom(): NodeId | null {
    const { env, config, servers } = this.context;
    if (config.writes === 'quorum' || config.writes === 'regions') return null;
    const mayBeOld = env.monotonicUs() - this.#wroteUs >= config.primaryAfterWriteUs;
    if (config.reads === 'primary' || !mayBeOld) return null;
    return config.reads === 'random' ? env.random('reads').pick(servers) : this.#home;
  }

  *#attempt(
    { f, key, value: written, seen: before }: Omit<Asked, 'isForPrimary'>,
    isRead: boolean,
  ): Task<Outcome> {
    const { env, config } = this.context;
    const deadlineUs = env.monotonicUs() + config.operationTimeoutUs;
    // One server takes writes and gives the newest values; of a chain these are two.
    const kind = isRead && config.writes !== 'primary' ? 'read' : 'write';
    let isCopyBehind = false;
    for (;;) {
      const leftUs = deadlineUs - env.monotonicUs();
      if (leftUs <= 0) return NOTHING_HAPPENED;
      const copy = isRead && !isCopyBehind ? this.readFrom() : null;
      const server = copy ?? this.#serves[kind] ?? this.#another();
      const answer = yield* this.#ask(
        server,
        { f, key, value: written, seen: before, isForPrimary: copy === null },
        isRead,
        leftUs,
      );
      if (answer === null && copy === null) this.#serves[kind] = null;
      if (answer === null) continue;
      const { status, value, ask, seen } = answer;
      switch (status) {
        case 'ok':
        case 'compare':
          if (copy === null) this.#serves[kind] = server;
          this.#seen = seen;
          if (status === 'compare') return { type: 'fail', error: 'compare', ...placeOf(seen) };
          return isRead
            ? { type: 'ok', value, ...placeOf(seen) }
            : { type: 'ok', ...placeOf(seen) };
        case 'closed':
          return { type: 'info', error: 'the connection broke' };
        case 'unknown':
          return { type: 'info', error: 'too few copies have it' };
        case 'lost':
          // The application signs in again: a new session, and in the history another process.
          this.#seen = null;
          return { type: 'info', error: 'what this session has seen was lost' };
        case 'refused':
          this.#serves[kind] = ask === server ? null : ask;
          // A session whose copy is behind goes to the primary.
          if (copy !== null && config.reads === 'session') isCopyBehind = true;
          else if (copy !== null || ask === null || ask === server)
            yield* env.sleep(Math.min(leftUs, config.retryBackoffUs));
      }
    }
  }

  /** Null: the server cannot be reached, and nothing happened; a write that was sent and not answered is `closed`. */
  *#ask(
    server: NodeId,
    { f, key, value, seen, isForPrimary }: Asked,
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
    return isRead ? null : BROKEN;
  }

  #another(): NodeId {
    const { servers } = this.context;
    this.#next = (this.#next + 1) % servers.length;
    return servers[this.#next]!;
  }
}

/** Of several regions none gives an order to all. */
function placeOf(seen: Seen | null): Pick<Outcome, 'place'> {
  return seen === null || !('epoch' in seen) ? {} : { place: seen.length };
}
