// Overview: An HTTP/2 implementation without I/O: frames, HPACK header compression, streams and
// flow control. `connection.ts` is the entry point.

// HTTP/2 framing (RFC 9113, sections 4 and 6).

export const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
const FRAME_HEADER_BYTES = 9;

export const FRAME = {
  data: 0,
  headers: 1,
  priority: 2,
  reset: 3,
  settings: 4,
  pushPromise: 5,
  ping: 6,
  goaway: 7,
  windowUpdate: 8,
  continuation: 9,
  altsvc: 10,
  origin: 12,
} as const;

export const FLAG = {
  /** Applies to SETTINGS and PING frames. */
  ack: 0x1,
  endStream: 0x1,
  endHeaders: 0x4,
  padded: 0x8,
  priority: 0x20,
} as const;

export const ERROR = {
  none: 0,
  protocol: 1,
  internal: 2,
  flowControl: 3,
  streamClosed: 5,
  frameSize: 6,
  refused: 7,
  cancel: 8,
  compression: 9,
  enhanceYourCalm: 11,
} as const;

export const SETTING = {
  headerTableSize: 1,
  enablePush: 2,
  maxConcurrentStreams: 3,
  initialWindowSize: 4,
  maxFrameSize: 5,
  maxHeaderListSize: 6,
  enableConnectProtocol: 8,
} as const;

export interface Frame {
  readonly type: number;
  readonly flags: number;
  /** Stream 0 refers to the whole connection. */
  readonly stream: number;
  readonly payload: Buffer;
}

export function frame(type: number, flags: number, stream: number, payload: Uint8Array): Buffer {
  const bytes = Buffer.alloc(FRAME_HEADER_BYTES + payload.length);
  bytes.writeUIntBE(payload.length, 0, 3);
  bytes.writeUInt8(type, 3);
  bytes.writeUInt8(flags, 4);
  bytes.writeUInt32BE(stream, 5);
  bytes.set(payload, FRAME_HEADER_BYTES);
  return bytes;
}

/** Encodes 32-bit big-endian integers. */
export function encodeUint32s(...numbers: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * numbers.length);
  for (const [at, number] of numbers.entries()) bytes.writeUInt32BE(number >>> 0, 4 * at);
  return bytes;
}

export type Settings = readonly (readonly [setting: number, value: number])[];

export function encodeSettings(settings: Settings): Buffer {
  const bytes = Buffer.alloc(6 * settings.length);
  for (const [at, [setting, value]] of settings.entries()) {
    bytes.writeUInt16BE(setting, 6 * at);
    bytes.writeUInt32BE(value >>> 0, 6 * at + 2);
  }
  return bytes;
}

export function decodeSettings(payload: Buffer): Settings {
  return Array.from({ length: payload.length / 6 }, (_, at) => [
    payload.readUInt16BE(6 * at),
    payload.readUInt32BE(6 * at + 2),
  ]);
}

/** Splits a byte stream into frames. */
export class FrameReader {
  #buffer: Buffer = Buffer.alloc(0);

  push(bytes: Uint8Array): void {
    const chunk = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    this.#buffer = this.#buffer.length === 0 ? chunk : Buffer.concat([this.#buffer, chunk]);
  }

  /**
   * Consumes the client's connection preface. Returns null if it is incomplete, and false if the
   * bytes do not match.
   */
  preface(): boolean | null {
    const length = Math.min(this.#buffer.length, PREFACE.length);
    if (!this.#buffer.subarray(0, length).equals(PREFACE.subarray(0, length))) return false;
    if (length < PREFACE.length) return null;
    this.#buffer = this.#buffer.subarray(length);
    return true;
  }

  /** The payload length of the next frame, or null if its header has not arrived. */
  get nextLength(): number | null {
    return this.#buffer.length < FRAME_HEADER_BYTES ? null : this.#buffer.readUIntBE(0, 3);
  }

  next(): Frame | null {
    const length = this.nextLength;
    if (length === null || this.#buffer.length < FRAME_HEADER_BYTES + length) return null;
    const bytes = this.#buffer;
    const end = FRAME_HEADER_BYTES + length;
    this.#buffer = bytes.subarray(end);
    return {
      type: bytes.readUInt8(3),
      flags: bytes.readUInt8(4),
      stream: bytes.readUInt32BE(5) & 0x7fff_ffff,
      payload: bytes.subarray(FRAME_HEADER_BYTES, end),
    };
  }
}

/** Returns the payload without padding, or null if the padding length exceeds the payload. */
export function stripPadding({ flags, payload }: Frame): Buffer | null {
  if ((flags & FLAG.padded) === 0) return payload;
  const padding = payload[0] ?? 0;
  return payload.length < 1 + padding ? null : payload.subarray(1, payload.length - padding);
}
