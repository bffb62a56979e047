import type { CallDecoder, CallSink } from '../../../sim/index.ts';
import { MalformedMessage } from '../bytes.ts';

export interface WireProtocol {
  /**
   * Returns whether a connection uses this protocol, given the client's first bytes.
   * `maybe` asks for more bytes.
   */
  readonly recognize: (start: Buffer) => boolean | 'maybe';
  /** @param isSecure Whether the connection began with a TLS handshake. */
  readonly createDecoder: (sink: CallSink, isSecure: boolean) => CallDecoder;
}

/** Measures a message that starts with the big-endian length of its rest. */
export function measureSizePrefixed(start: Buffer): number | null {
  return start.length < 4 ? null : 4 + start.readInt32BE(0);
}

/** Splits one direction of a connection into messages whose header states their length. */
export class MessageBuffer {
  readonly #measure: (start: Buffer) => number | null;
  #chunks: Buffer[] = [];
  #missingBytes = 0;

  /** `measure` returns the length of the message at `start`, or null if its header is incomplete. */
  constructor(measure: (start: Buffer) => number | null) {
    this.#measure = measure;
  }

  /** Yields the messages that these bytes complete. Each is measured after the last was handled. */
  *push(bytes: Buffer): Generator<Buffer> {
    this.#chunks.push(bytes);
    this.#missingBytes -= bytes.length;
    if (this.#missingBytes > 0) return;
    let rest = this.#chunks.length === 1 ? bytes : Buffer.concat(this.#chunks);
    this.#chunks = [];
    this.#missingBytes = 0;
    while (rest.length > 0) {
      const length = this.#measure(rest) ?? rest.length + 1;
      if (!(length > 0)) throw new MalformedMessage('its length is invalid');
      if (length > rest.length) {
        this.#chunks = [rest];
        this.#missingBytes = length - rest.length;
        return;
      }
      yield rest.subarray(0, length);
      rest = rest.subarray(length);
    }
  }
}
