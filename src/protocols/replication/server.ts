import type { Message, NodeEnv, NodeId } from '../../sim/index.ts';
import { LoggedNode } from '../kit/logged-node.ts';
import type { TableSize } from '../kit/protocol.ts';
import type { StoreConfig } from './config.ts';
import type { Answer, ClientMessage, Connected, Request, Seen, Status } from './messages.ts';

/**
 * Size of the connection id range of one process incarnation. No process opens this many
 * connections.
 */
const CONNECTIONS_PER_INCARNATION = 1_000_000;

/**
 * Server side of the client connections. As with TCP, a duplicated message is delivered only once,
 * and a restarted process does not accept requests on its predecessor's connections.
 */
class Connections {
  /** Sequence number of the last accepted request on each connection. */
  readonly #last = new Map<number, number>();
  readonly #first: number;

  constructor({ incarnation }: NodeEnv) {
    this.#first = incarnation * CONNECTIONS_PER_INCARNATION;
  }

  get size(): number {
    return this.#last.size;
  }

  open(): number {
    const connection = this.#first + this.#last.size;
    this.#last.set(connection, 0);
    return connection;
  }

  /** Classifies a request. `closed` means that the connection belongs to an earlier process. */
  accept(connection: number, sequence: number): 'new' | 'repeated' | 'closed' {
    const last = this.#last.get(connection);
    if (last === undefined) return 'closed';
    if (sequence <= last) return 'repeated';
    this.#last.set(connection, sequence);
    return 'new';
  }
}

/** Optional fields of a response. */
interface ResponseFields {
  readonly value?: unknown;
  readonly ask?: NodeId | null;
  readonly seen?: Seen | null;
}

/**
 * Base class for the servers of all replication schemes, with client connections and a disk log.
 */
export abstract class StoreServer<R, Peer extends Message> extends LoggedNode<R> {
  protected readonly config: StoreConfig;
  readonly #connections: Connections;

  constructor(env: NodeEnv, config: StoreConfig) {
    super(env, null);
    this.config = config;
    this.#connections = new Connections(env);
  }

  protected abstract read(from: NodeId, request: Request, replyTo: number): void;
  protected abstract write(from: NodeId, request: Request, replyTo: number): void;
  /** Handles a message from another server. */
  protected abstract handlePeerMessage(from: NodeId, message: Peer, replyTo: number): void;

  protected override receive(from: NodeId, message: Message, replyTo: number): void {
    const typed = message as ClientMessage | Peer;
    if (typed.type === 'Connect') {
      const connection = this.#connections.open();
      this.env.reply<Connected>(from, replyTo, { type: 'Connected', connection });
    } else if (typed.type === 'Request') this.#onRequest(from, typed as Request, replyTo);
    else this.handlePeerMessage(from, typed as Peer, replyTo);
  }

  /** Measures the state that should drain when the store is idle. */
  listTables(): readonly TableSize[] {
    return [
      {
        name: 'log records',
        size: this.log.length,
        maxSize: 0,
        keptBecause: 'the model has no compaction',
      },
      {
        name: 'connections',
        size: this.#connections.size,
        maxSize: 0,
        keptBecause: 'the model has no keep-alive timeout',
      },
    ];
  }

  protected respond(
    to: NodeId,
    replyTo: number,
    status: Status,
    { value = null, ask = null, seen = null }: ResponseFields = {},
  ): void {
    this.env.reply<Answer>(to, replyTo, { type: 'Answer', status, value, ask, seen });
  }

  #onRequest(from: NodeId, request: Request, replyTo: number): void {
    const taken = this.#connections.accept(request.connection, request.sequence);
    if (taken === 'closed') this.respond(from, replyTo, 'closed');
    else if (taken === 'new' && request.f === 'read') this.read(from, request, replyTo);
    else if (taken === 'new') this.write(from, request, replyTo);
  }
}
