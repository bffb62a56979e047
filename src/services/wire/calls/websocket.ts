import type { Call, CallDecoder, CallSink } from '../../../sim/index.ts';
import { formatBytes, formatCount, joinWords, MAX_BODY_LENGTH, shorten } from './call-text.ts';
import { MessageBuffer } from './wire-protocol.ts';

const FINAL = 0x80;
const COMPRESSED = 0x40;
const MASKED = 0x80;
const MASK_BYTES = 4;
const OPCODE = { continuation: 0, text: 1, close: 8 } as const;
const MAX_PAYLOAD_BYTES = 65_535;

interface Content extends Pick<Call, 'payload'> {
  /** For display. */
  readonly body: string;
}

/** Assembles the messages in one direction of a WebSocket (RFC 6455, section 5). */
class MessageReader {
  readonly #frames = new MessageBuffer((start) => findPayload(start)?.end ?? null);
  #fragments: Buffer[] = [];
  /** The first byte of the current message. */
  #flags = 0;

  /** Yields the content of each message, and null for a close frame. */
  *push(bytes: Buffer): Generator<Content | null> {
    for (const frame of this.#frames.push(bytes)) {
      const opcode = frame[0]! & 0x0f;
      if (opcode === OPCODE.close) yield null;
      if (opcode >= OPCODE.close) continue;
      if (opcode !== OPCODE.continuation) this.#flags = frame[0]!;
      this.#fragments.push(unmask(frame));
      if ((frame[0]! & FINAL) === 0) continue;
      const message = Buffer.concat(this.#fragments);
      this.#fragments = [];
      yield describeMessage(message, this.#flags);
    }
  }
}

function describeMessage(message: Buffer, flags: number): Content {
  if ((flags & COMPRESSED) !== 0)
    return { body: `<${formatCount(message.length, 'compressed byte')}>`, payload: null };
  const body = formatBytes(message, MAX_BODY_LENGTH);
  if (message.length > MAX_PAYLOAD_BYTES) return { body, payload: null };
  return { body, payload: (flags & 0x0f) === OPCODE.text ? message.toString() : message };
}

/** The client's messages are calls without a response, and the server's are pushes. */
export class WebSocketDecoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #sent = new MessageReader();
  readonly #received = new MessageReader();

  constructor(sink: CallSink) {
    this.#sink = sink;
  }

  fromClient(bytes: Buffer): void {
    for (const message of this.#sent.push(bytes)) this.#add('request', 'send', message);
  }

  fromServer(bytes: Buffer): void {
    for (const message of this.#received.push(bytes)) this.#add('push', 'message', message);
  }

  #add(kind: 'request' | 'push', verb: string, message: Content | null): void {
    const { body = null, payload = null } = message ?? {};
    const content =
      body === null
        ? { text: 'close', pattern: 'close' }
        : {
            text: joinWords(verb, shorten(body)),
            command: `${verb} ${body}`,
            pattern: `${verb} *`,
            ...(shorten(body) === body ? {} : { body }),
          };
    this.#sink.add({ protocol: 'websocket', kind, expectsResponse: false, payload, ...content });
  }
}

/** Returns null if the header of the frame is incomplete. */
function findPayload(frame: Buffer): { readonly start: number; readonly end: number } | null {
  if (frame.length < 2) return null;
  const shortLength = frame[1]! & 0x7f;
  const lengthBytes = shortLength === 126 ? 2 : shortLength === 127 ? 8 : 0;
  const start = 2 + lengthBytes + ((frame[1]! & MASKED) === 0 ? 0 : MASK_BYTES);
  if (frame.length < start) return null;
  if (lengthBytes === 0) return { start, end: start + shortLength };
  return {
    start,
    end: start + (lengthBytes === 2 ? frame.readUInt16BE(2) : frame.readUIntBE(4, 6)),
  };
}

function unmask(frame: Buffer): Buffer {
  const { start } = findPayload(frame)!;
  const payload = frame.subarray(start);
  if ((frame[1]! & MASKED) === 0) return payload;
  return Buffer.from(
    payload.map((byte, index) => byte ^ frame[start - MASK_BYTES + (index % MASK_BYTES)]!),
  );
}
