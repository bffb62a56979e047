import type { Message } from '../engine/env.ts';

export type SegmentType =
  | 'tcp-syn'
  | 'tcp-syn-ack'
  | 'tcp-ack'
  | 'tcp-data'
  | 'tcp-fin'
  | 'tcp-rst';

/** Identifies a connection and a direction on it. */
export interface Route {
  /**
   * A unique connection number. It replaces TCP's random initial sequence numbers in keeping
   * connections apart.
   */
  readonly connection: number;
  readonly fromClient: boolean;
  readonly fromPort: number;
  readonly toPort: number;
  /** The address that the client connected to. A server may listen on only one of its addresses. */
  readonly serverAddress: string;
}

export interface SegmentNumbers {
  /** The stream offset of the first byte, starting at 0. A FIN counts as one byte. */
  readonly sequence: number;
  /** The cumulative acknowledgement: all bytes before this offset have been received. */
  readonly acknowledged: number;
  /** The receive window: the number of bytes that may be sent beyond `acknowledged`. */
  readonly windowBytes: number;
}

export const NO_NUMBERS: SegmentNumbers = { sequence: 0, acknowledged: 0, windowBytes: 0 };

export function reverseRoute(route: Route): Route {
  return {
    connection: route.connection,
    fromClient: !route.fromClient,
    fromPort: route.toPort,
    toPort: route.fromPort,
    serverAddress: route.serverAddress,
  };
}

const NO_BYTES = new Uint8Array(0);

/** A TCP segment. It travels over links like any other message, so faults can target its type. */
export class Segment implements Message, Route, SegmentNumbers {
  readonly type: SegmentType;
  readonly connection: number;
  readonly fromClient: boolean;
  readonly fromPort: number;
  readonly toPort: number;
  readonly serverAddress: string;
  readonly sequence: number;
  readonly acknowledged: number;
  readonly windowBytes: number;
  readonly length: number;
  /** A checksum that represents the bytes in the trace hash, because they are not plain data. */
  readonly checksum: number;
  readonly #bytes: Uint8Array;
  readonly #line: string | null;
  #summary: string | null = null;

  /** The caller must not modify `bytes` afterward. */
  constructor(
    type: SegmentType,
    route: Route,
    numbers: SegmentNumbers,
    bytes: Uint8Array = NO_BYTES,
    line: string | null = null,
  ) {
    this.type = type;
    this.connection = route.connection;
    this.fromClient = route.fromClient;
    this.fromPort = route.fromPort;
    this.toPort = route.toPort;
    this.serverAddress = route.serverAddress;
    this.sequence = numbers.sequence;
    this.acknowledged = numbers.acknowledged;
    this.windowBytes = numbers.windowBytes;
    this.length = bytes.length;
    this.checksum = computeChecksum(bytes);
    this.#bytes = bytes;
    this.#line = bytes.length === 0 ? null : line;
  }

  get bytes(): Uint8Array {
    return this.#bytes;
  }

  /**
   * The source line that wrote the bytes, such as `server.js:12`, or null if it was not recorded.
   * It is not hashed.
   */
  get line(): string | null {
    return this.#line;
  }

  /** The calls or responses that the bytes complete. The call log sets it, and it is not hashed. */
  get summary(): string | null {
    return this.#summary;
  }

  set summary(text: string | null) {
    this.#summary = text;
  }

  /**
   * Includes the payload with one character per byte, because bandwidth limits measure the JSON
   * length.
   */
  toJSON(): object {
    let text = '';
    for (const byte of this.#bytes)
      text += byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.';
    return { ...(this as object), text };
  }
}

/** Computes the FNV-1a hash of the bytes. */
function computeChecksum(bytes: Uint8Array): number {
  let hash = 0x811c9dc5 | 0;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash;
}
