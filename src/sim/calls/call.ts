// Overview: The call log, which shows the traffic of a run as requests and responses in their own
// protocol. `call-log.ts` watches the simulated sockets, `connection-calls.ts` follows one
// connection, `call-meaning.ts` defines what a decoder states about a call, and `call-pattern.ts`
// matches request triggers. The decoders are in `services/wire/calls`. Observing a run never
// changes it.

import type { NodeId } from '../engine/env.ts';
import type { CallMeaning, Transaction } from './call-meaning.ts';
import type { HttpCall } from './exchange.ts';

/** A moment of a run. */
export interface Point {
  /** The number of events that had been dispatched. */
  readonly event: number;
  /** The true virtual time, which includes set-up. `Simulation.toElapsedUs` converts it. */
  readonly atUs: number;
}

/** `tcp`, `unknown`, or the name that a decoder gives its protocol, such as `http` or `amqp`. */
export type CallProtocol = string;

/**
 * `connect` is the TCP handshake and `handshake` is the login of a protocol. A `push` is a message
 * that the server sends on its own, such as `basic.deliver`.
 */
export type CallKind = 'connect' | 'handshake' | 'request' | 'push';

/** The way in which a connection ended before a response arrived. */
export type CallEnd = 'reset' | 'closed' | 'timeout';

/** The parts of a server's response that have a meaning in its protocol. */
export interface ResponseFacts {
  /** The server's code for an error: `23505`, `NOSCRIPT`, `UNKNOWN_TOPIC_OR_PARTITION`. */
  readonly code?: string;
  /** The number of rows, documents or keys that a write changed, if the server says so. */
  readonly changedRows?: number;
}

interface CallResponse extends ResponseFacts {
  /** The response for display. No check interprets it. */
  readonly text: string;
  readonly isError: boolean;
}

/** One request and what is known of its response. The fields are filled in as the run proceeds. */
export interface Call extends CallMeaning {
  /** The number of the TCP connection, as in `Segment.connection`. */
  readonly connection: number;
  /** The sender. It opened the connection, unless the call is a `push`. */
  readonly from: NodeId;
  readonly to: NodeId;
  /** The port of the server. */
  readonly port: number;
  /** The `connect` itself has index 0. */
  readonly indexOnConnection: number;
  readonly protocol: CallProtocol;
  readonly kind: CallKind;
  /** The call for display, shortened if necessary: `POST /orders/17`, `SET lock 1 NX`. */
  readonly text: string;
  /** `text` without the source of a script. */
  readonly brief?: string | undefined;
  /** A second text that triggers match, such as the whole SQL statement without its parameters. */
  readonly command: string;
  /** The call without its arguments, which is also a trigger pattern for it: `POST /orders/*`. */
  readonly pattern: string;
  /** The start of the content that `text` lacks: an HTTP body, a message or a document. */
  body: string | null;
  /** The request and the response as data, if the protocol is `http` or `grpc`. */
  readonly http: HttpCall | null;
  /** The content of a WebSocket message, unless it is large or compressed. */
  readonly payload: string | Buffer | null;
  /** Null for a call that takes effect on its own. */
  transaction: Transaction | null;
  /** When the sender first transmitted the call. */
  readonly sent: Point;
  /** The stream offsets after the segments that completed the call, and its response. */
  endOffset?: number;
  responseEndOffset?: number;
  /** When the call reached the receiver's socket. */
  delivered: Point | null;
  /** When the receiving process read the call from its socket. */
  read: Point | null;
  /** When the receiver first transmitted the response. */
  answered: Point | null;
  /** When the start of the response reached the sender's socket. */
  returned: Point | null;
  /** When the sending process had read the whole response. */
  received: Point | null;
  /** Set when the call is answered, even if the response never arrives. */
  response: CallResponse | null;
  readonly expectsResponse: boolean;
  /** The way in which the connection ended, if the response was not received. */
  ended: CallEnd | null;
  endedAt: Point | null;
  /** Whether the sender itself ended the connection: it gave up, exited or was killed. */
  isAbandoned: boolean;
  /** The user's source line, such as `orders.ts:41`. It needs the option `sites`. */
  site: string | null;
  /** The user's lines that led to `site`, the innermost first. */
  callers?: readonly string[];
  /** The incoming call that the sender was serving, if known. It needs the option `sites`. */
  parent: Call | null;
  /** The absolute paths of the user's files in its asynchronous stack. It needs the option `files`. */
  files?: ReadonlySet<string>;
}

/** The source of a call in the sending process. */
export type CallOrigin = Pick<Call, 'site' | 'callers' | 'parent' | 'files'>;

/** The moments of a call at which a trigger can fire. */
export type CallStage = 'sent' | 'delivered' | 'answered';

export function isSqlStatement({ protocol, kind }: Call): boolean {
  return kind === 'request' && (protocol === 'postgres' || protocol === 'mysql');
}
