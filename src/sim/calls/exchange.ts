/** One HTTP request and as much of its response as the server has sent. */
export interface Exchange {
  readonly method: string;
  readonly path: string;
  /** Null if there is no response yet. */
  status: number | null;
  /** Present on gRPC calls that have ended. 0 means OK. */
  grpcStatus?: number;
  /** A reader fills in the messages only if its `onRequest` callback has created this one. */
  request?: HttpMessage;
  response?: HttpMessage;
  /** The `maxBytes` of the response. It defaults to that of the request. */
  maxResponseBytes?: number;
  /** Present if messages are kept, and either side has reset the HTTP/2 stream. */
  isReset?: true;
  /** The result of the service's `succeeded` function, if it applies to this response. */
  succeeded?: boolean | undefined;
}

/** Computes {@link Exchange.succeeded}. */
export type ResponseJudge = (exchange: Exchange) => boolean | undefined;

/** The content of a request or a response, as far as it has been transferred. */
export interface HttpMessage {
  /** The names are in lower case. */
  readonly headers: Record<string, string>;
  readonly chunks: Buffer[];
  isComplete: boolean;
  /** The number of bytes of the body so far. */
  length: number;
  /** No further chunk is kept once the body is longer. */
  readonly maxBytes: number;
}

/** The record of a call over HTTP/1, HTTP/2 or gRPC. */
export interface HttpCall extends Exchange {
  readonly version: 1 | 2;
  readonly isSecure: boolean;
  /** The GraphQL field or the JSON-RPC method, which share one path with all others. */
  operation?: string;
}
