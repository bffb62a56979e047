// Overview: Reconstructs HTTP/1 and HTTP/2 requests and responses from the bytes of a TCP
// connection.

/** One HTTP request and what is known of its response. */
export interface Exchange {
  readonly method: string;
  readonly path: string;
  /** Null if no response has arrived. */
  status: number | null;
  /** Present on gRPC calls that have ended. 0 means OK. */
  grpcStatus?: number;
  /** The simulation event in which the request was sent. Present if messages are kept. */
  event?: number;
  /** A reader fills in the messages only if its `onRequest` callback has created this one. */
  request?: HttpMessage;
  response?: HttpMessage;
  /** Present if messages are kept, and either side has reset the HTTP/2 stream. */
  isReset?: true;
}

/** The content of a request or a response, as far as it has been transferred. */
export interface HttpMessage {
  /** The names are in lower case. */
  readonly headers: Record<string, string>;
  readonly chunks: Buffer[];
  isComplete: boolean;
}

export function createMessage(): HttpMessage {
  return { headers: {}, chunks: [], isComplete: false };
}

/** Extracts the exchanges from the bytes of one connection, as its client sees them. */
export interface ExchangeReader {
  /** Whether a response, or the rest of one, is outstanding. */
  readonly isWaiting: boolean;
  sent(bytes: Buffer): void;
  received(bytes: Buffer): void;
}
