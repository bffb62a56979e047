// Overview: Decoders that turn the bytes of a connection into the calls of `sim/calls`, one file
// for each protocol. This file recognizes the protocol by the first bytes, on any port and inside
// simulated TLS. The decoders only watch. MySQL, MongoDB, Kafka, AMQP and ZooKeeper have theirs
// in `services/servers`, beside the codecs that they use. A `*-meaning.ts` file states what the
// requests of a protocol do.

import { TurnDecoder, type CallDecoder, type CallSink } from '../../../sim/index.ts';
import { HandshakeFilter } from '../exchanges/handshake-filter.ts';
import { HTTP1 } from './http.ts';
import { HTTP2 } from './http2.ts';
import { POSTGRES } from './postgres.ts';
import { REDIS } from './redis.ts';
import type { WireProtocol } from './wire-protocol.ts';

const PROTOCOLS: readonly WireProtocol[] = [HTTP1, HTTP2, REDIS, POSTGRES];
const MAX_START_BYTES = 65_536;

/** Decodes a connection in whichever protocol it turns out to use. */
export class ConnectionDecoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #clientHandshake = new HandshakeFilter();
  readonly #serverHandshake = new HandshakeFilter();
  #decoder: CallDecoder | null = null;
  #clientStart: Buffer = Buffer.alloc(0);
  #serverStart: Buffer = Buffer.alloc(0);

  constructor(sink: CallSink) {
    this.#sink = sink;
  }

  fromClient(bytes: Buffer): void {
    const data = this.#clientHandshake.filter(bytes);
    if (data.length === 0) return;
    if (this.#decoder !== null) {
      this.#decoder.fromClient(data);
      return;
    }
    const start = Buffer.concat([this.#clientStart, data]);
    this.#clientStart = start;
    this.#decoder = this.#recognize(start);
    if (this.#serverStart.length > 0) this.#decoder?.fromServer(this.#serverStart);
    this.#decoder?.fromClient(start);
  }

  fromServer(bytes: Buffer): void {
    const data = this.#serverHandshake.filter(bytes);
    if (data.length === 0) return;
    if (this.#decoder === null && this.#clientStart.length > 0) {
      // The server understood what looked like the start of a longer message.
      this.#decoder = new TurnDecoder(this.#sink);
      this.#decoder.fromClient(this.#clientStart);
    }
    if (this.#decoder !== null) this.#decoder.fromServer(data);
    else if (this.#serverStart.length < MAX_START_BYTES)
      this.#serverStart = Buffer.concat([this.#serverStart, data]);
  }

  /** Returns null if more bytes are needed to decide. */
  #recognize(start: Buffer): CallDecoder | null {
    const answers = PROTOCOLS.map((protocol) => protocol.recognize(start));
    const protocol = PROTOCOLS[answers.indexOf(true)];
    if (protocol !== undefined)
      return protocol.createDecoder(this.#sink, this.#clientHandshake.hasHandshake);
    const needsMore = answers.includes('maybe') && start.length < MAX_START_BYTES;
    return needsMore ? null : new TurnDecoder(this.#sink);
  }
}
