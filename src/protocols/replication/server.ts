import type { Message, NodeEnv, NodeId } from '../../sim/engine/env.ts';
import { LoggedNode } from '../kit/logged-node.ts';
import type { StoreConfig } from './config.ts';
import { Connections } from './connections.ts';
import type { Answer, ClientMessage, Connected, Request, Seen, Status } from './messages.ts';

/** Optional fields of a response. */
interface More {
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
  protected abstract hear(from: NodeId, message: Peer, replyTo: number): void;

  protected override receive(from: NodeId, message: Message, replyTo: number): void {
    const said = message as ClientMessage | Peer;
    if (said.type === 'Connect') {
      const connection = this.#connections.open();
      this.env.reply<Connected>(from, replyTo, { type: 'Connected', connection });
    } else if (said.type === 'Request') this.#asked(from, said as Request, replyTo);
    else this.hear(from, said as Peer, replyTo);
  }

  protected answer(
    to: NodeId,
    replyTo: number,
    status: Status,
    { value = null, ask = null, seen = null }: More = {},
  ): void {
    this.env.reply<Answer>(to, replyTo, { type: 'Answer', status, value, ask, seen });
  }

  #asked(from: NodeId, request: Request, replyTo: number): void {
    const taken = this.#connections.take(request.connection, request.sequence);
    if (taken === 'closed') this.answer(from, replyTo, 'closed');
    else if (taken === 'new' && request.f === 'read') this.read(from, request, replyTo);
    else if (taken === 'new') this.write(from, request, replyTo);
  }
}
