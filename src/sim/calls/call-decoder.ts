import type { Call, CallKind, CallProtocol, ResponseFacts } from './call.ts';
import type { Boundary, CallMeaning } from './call-meaning.ts';
import type { HttpCall, ResponseJudge } from './exchange.ts';

/** By default a request has an `unknown` effect, a push is a `read`, and a handshake is `setup`. */
export interface RequestMeaning extends Partial<CallMeaning> {
  /** The points in the call at which a transaction begins or ends, in order. */
  readonly boundaries?: readonly Boundary[];
  /** Identifies the transaction in the whole run. Without an ID, it belongs to the connection. */
  readonly transactionId?: string;
}

/** The facts that a decoder knows about a call. See {@link Call} for the fields. */
export interface CallDescription extends RequestMeaning {
  readonly brief?: string | undefined;
  readonly protocol: CallProtocol;
  readonly text: string;
  readonly pattern: string;
  /** Defaults to `text`. */
  readonly command?: string;
  readonly body?: string;
  readonly http?: HttpCall;
  readonly payload?: Call['payload'];
  /** Defaults to `request`. */
  readonly kind?: CallKind;
  /** Defaults to true, except for a push. */
  readonly expectsResponse?: boolean;
}

/** Receives what a decoder finds in the bytes that it was just given. */
export interface CallSink {
  /** Whether to keep bodies of any size. */
  readonly keepsBodies: boolean;
  /** Present if the server has a `succeeded` function. */
  readonly judge?: ResponseJudge | undefined;
  /** Whether an earlier HTTP response of the run contains this text. */
  hasIssued(text: string): boolean;
  add(description: CallDescription): Call;
  /** Records a whole response. */
  answer(call: Call, text: string, isError?: boolean, facts?: ResponseFacts): void;
  /** Records the start of a response. `answer` follows when the rest has been sent. */
  beginAnswer(call: Call, text: string, isError?: boolean): void;
  /** Records that the client has cancelled a call, but keeps the connection. */
  abandon(call: Call): void;
}

/**
 * Turns the two byte streams of one connection into calls. It gets each byte once and in order. If
 * it throws, the rest of the connection counts as an unknown protocol.
 */
export interface CallDecoder {
  fromClient(bytes: Buffer): void;
  fromServer(bytes: Buffer): void;
}

export type CallDecoderFactory = (sink: CallSink) => CallDecoder;

/** Decodes an unknown protocol: each turn of the client is a call, which the server's turn answers. */
export class TurnDecoder implements CallDecoder {
  readonly #sink: CallSink;
  #waiting: Call | null = null;

  constructor(sink: CallSink) {
    this.#sink = sink;
  }

  fromClient(): void {
    this.#waiting ??= this.#sink.add({ protocol: 'unknown', text: 'data', pattern: 'data' });
  }

  fromServer(): void {
    if (this.#waiting !== null) this.#sink.answer(this.#waiting, 'data');
    this.#waiting = null;
  }
}
