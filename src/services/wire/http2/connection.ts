// One endpoint of an HTTP/2 connection (RFC 9113), without I/O or timers. It turns received bytes
// into events, and the owner pulls the bytes to send. node:http2 is not used because it is native
// code that does its I/O on the real event loop.

import {
  ERROR,
  FLAG,
  FRAME,
  FrameReader,
  PREFACE,
  SETTING,
  frame,
  encodeSettings,
  decodeSettings,
  stripPadding,
  encodeUint32s,
  type Frame,
  type Settings,
} from './frames.ts';
import { CompressionError, HeaderDecoder, type DecodedHeaders } from './header-codec.ts';
import type { Header } from './header-table.ts';
import { Outgoing } from './outgoing.ts';
import { Stream } from './stream.ts';

export interface ConnectionEvents {
  /**
   * `isFirst` marks the stream's first header block. For a push promise, `pushedBy` is the
   * associated stream.
   */
  headers(stream: number, block: DecodedHeaders & HeadersInfo): void;
  data(stream: number, bytes: Buffer): void;
  /** The peer ended the stream with a DATA frame. */
  ended(stream: number): void;
  /** Both sides have ended the stream, or one has reset it. */
  closed(stream: number, code: number): void;
  /** All data has been sent, and the owner must now send the trailers. */
  trailersDue(stream: number): void;
  settings(isAck: boolean): void;
  ping(payload: Buffer, isAck: boolean): void;
  goaway(code: number, lastStream: number, data: Buffer): void;
  /** Receives frames that this class does not interpret, such as ALTSVC and ORIGIN. */
  other(frame: Frame): void;
  /** The peer is not speaking HTTP/2. */
  foreign(): void;
}

export interface HeadersInfo {
  readonly isFirst: boolean;
  readonly isEnd: boolean;
  readonly flags: number;
  readonly pushedBy?: number;
}

const MAX_UINT32 = 0xffff_ffff;
const MAX_WINDOW = 0x7fff_ffff;
const WINDOW = 65_535;
const FRAME_BYTES = 16_384;
/** Stream limit that a client assumes until the server's SETTINGS arrive. */
const INITIAL_MAX_STREAMS = 100;

const DEFAULT_SETTINGS: Settings = [
  [SETTING.headerTableSize, 4_096],
  [SETTING.enablePush, 1],
  [SETTING.maxConcurrentStreams, MAX_UINT32],
  [SETTING.initialWindowSize, WINDOW],
  [SETTING.maxFrameSize, FRAME_BYTES],
  [SETTING.maxHeaderListSize, MAX_UINT32],
  [SETTING.enableConnectProtocol, 0],
];

class ConnectionError extends Error {
  readonly code: number;

  constructor(code: number) {
    super(`HTTP/2 error ${code}`);
    this.code = code;
  }
}

/** A header block that continues in CONTINUATION frames. */
interface PartialHeaderBlock {
  readonly frame: Frame;
  readonly parts: Buffer[];
}

export class Http2Connection {
  readonly streams = new Map<number, Stream>();
  /** The settings in effect for this endpoint. `remote` holds the peer's. */
  readonly local = new Map(DEFAULT_SETTINGS);
  readonly remote = new Map(DEFAULT_SETTINGS);
  receiveWindow = WINDOW;
  lastRemoteStream = 0;
  nextStream: number;
  readonly #isServer: boolean;
  readonly #events: ConnectionEvents;
  readonly #reader = new FrameReader();
  readonly #out: Outgoing;
  readonly #decoder = new HeaderDecoder();
  /** Settings that the peer has not acknowledged yet. */
  readonly #unackedSettings: Settings[] = [];
  #hasPreface: boolean;
  #hasSettings = false;
  #unfinished: PartialHeaderBlock | null = null;
  #unread = 0;
  #goaway: 'none' | 'sent' | 'last' = 'none';
  constructor(isServer: boolean, events: ConnectionEvents) {
    this.#isServer = isServer;
    this.#events = events;
    this.#hasPreface = !isServer;
    this.nextStream = isServer ? 2 : 1;
    this.#out = new Outgoing(WINDOW, {
      streams: this.streams,
      remote: this.remote,
      maxStreams: () =>
        this.#hasSettings ? this.remote.get(SETTING.maxConcurrentStreams)! : INITIAL_MAX_STREAMS,
      trailersDue: (stream) => {
        events.trailersDue(stream);
      },
      onLocalEnd: (stream) => {
        this.#endLocal(stream);
      },
    });
    if (!isServer) this.#out.sendUrgent(PREFACE);
  }

  /** The connection-level flow control window for sending. */
  get sendWindow(): number {
    return this.#out.window;
  }

  get encoderBytes(): number {
    return this.#out.encoder.bytes;
  }

  get decoderBytes(): number {
    return this.#decoder.bytes;
  }

  /** True if more frames are expected from the peer. */
  get wantsToRead(): boolean {
    if (this.#goaway === 'last') return false;
    return this.streams.size > 0 || this.#goaway === 'none';
  }

  /** True if `take` would return bytes. */
  get wantsToWrite(): boolean {
    return this.#out.isWaiting;
  }

  /**
   * Returns all bytes that may be sent now. Call the `written` callbacks once the socket has
   * accepted them.
   */
  take(): ReturnType<Outgoing['take']> {
    return this.#out.take();
  }

  // --- sending ---

  settings(settings: Settings): void {
    this.#unackedSettings.push(settings);
    this.#out.sendUrgent(frame(FRAME.settings, 0, 0, encodeSettings(settings)));
  }

  ping(payload: Uint8Array): void {
    this.#out.sendUrgent(frame(FRAME.ping, 0, 0, payload));
  }

  /** With `isLast`, no more frames are read afterwards. */
  goaway(code: number, lastStream: number, data: Uint8Array, isLast = false): void {
    const last = lastStream > 0 ? lastStream : this.lastRemoteStream;
    const buildFrame = (): Buffer => {
      this.#goaway = isLast ? 'last' : 'sent';
      return frame(FRAME.goaway, 0, 0, Buffer.concat([encodeUint32s(last, code), data]));
    };
    this.#out.goaway(buildFrame, isLast);
  }

  /** Sends a frame that this class does not interpret. */
  send(type: number, stream: number, payload: Uint8Array): void {
    this.#out.enqueue(() => frame(type, 0, stream, payload));
  }

  /** Opens a stream for a client's request. */
  request(headers: readonly Header[], isEnd: boolean, secret?: ReadonlySet<string>): Stream {
    const stream = this.#open(this.nextStream);
    this.nextStream += 2;
    this.#out.request(stream, () => {
      stream.isOpen = true;
      return this.#out.headers(stream, headers, isEnd, secret);
    });
    return stream;
  }

  /** Sends response headers, informational headers or trailers. */
  headers(
    stream: Stream,
    headers: readonly Header[],
    isEnd: boolean,
    { isFinal = true, secret }: { isFinal?: boolean; secret?: ReadonlySet<string> } = {},
  ): void {
    this.#out.enqueue(() => {
      if (!this.#isActive(stream)) return null;
      if (isFinal) stream.isOpen = true;
      return this.#out.headers(stream, headers, isEnd, secret);
    });
  }

  /** Opens a stream for a server push. */
  push(parent: Stream, headers: readonly Header[], secret?: ReadonlySet<string>): Stream {
    const stream = this.#open(this.nextStream);
    this.nextStream += 2;
    stream.isRemoteEnded = true;
    this.#out.enqueue(() => {
      const block = Buffer.concat([
        encodeUint32s(stream.id),
        this.#out.encoder.encode(headers, secret),
      ]);
      return this.#out.block(FRAME.pushPromise, 0, parent.id, block);
    });
    return stream;
  }

  reset(stream: Stream, code: number): void {
    if (!this.#isActive(stream)) return;
    if (this.#out.withdraw(stream)) {
      this.#close(stream, code);
      return;
    }
    this.#out.enqueue(() => {
      if (!this.#isActive(stream)) return null;
      this.#close(stream, code);
      return frame(FRAME.reset, 0, stream.id, encodeUint32s(code));
    });
  }

  /** Resets a stream on which the peer has made an error, and ignores its further frames. */
  abort(stream: Stream, code: number): void {
    this.send(FRAME.reset, stream.id, encodeUint32s(code));
    this.#close(stream, code);
  }

  /**
   * Records that the application consumed stream data, and sends WINDOW_UPDATE once half the window
   * is used.
   */
  consume(stream: Stream, bytes: number): void {
    stream.unread += bytes;
    if (stream.isRemoteEnded || !this.#isActive(stream)) return;
    if (stream.unread < this.local.get(SETTING.initialWindowSize)! / 2) return;
    const { unread } = stream;
    stream.unread = 0;
    this.#out.enqueue(() =>
      this.#isActive(stream)
        ? frame(FRAME.windowUpdate, 0, stream.id, encodeUint32s(unread))
        : null,
    );
  }

  /** Sets the connection-level receive window. */
  setWindow(bytes: number): void {
    const more = bytes - this.receiveWindow;
    this.receiveWindow = bytes;
    if (more > 0) this.#out.enqueue(() => frame(FRAME.windowUpdate, 0, 0, encodeUint32s(more)));
  }

  // --- receiving ---

  /**
   * `shouldContinue` is checked after each frame, because an event handler may have closed the
   * connection.
   */
  receive(bytes: Uint8Array, shouldContinue: () => boolean = () => true): void {
    this.#reader.push(bytes);
    try {
      if (!this.#hasPreface) {
        const hasPreface = this.#reader.preface();
        if (hasPreface === null) return;
        if (!hasPreface) {
          this.#events.foreign();
          return;
        }
        this.#hasPreface = true;
      }
      while (shouldContinue() && this.#goaway !== 'last') {
        const length = this.#reader.nextLength;
        if (length === null) return;
        if (length > this.local.get(SETTING.maxFrameSize)!) {
          // An HTTP/1 response parses as an oversized first frame.
          if (this.#hasSettings) throw new ConnectionError(ERROR.frameSize);
          this.#events.foreign();
          return;
        }
        const next = this.#reader.next();
        if (next === null) return;
        this.#take(next);
      }
    } catch (thrown) {
      const code =
        thrown instanceof CompressionError
          ? ERROR.compression
          : thrown instanceof ConnectionError
            ? thrown.code
            : null;
      if (code === null) throw thrown;
      this.goaway(code, 0, Buffer.alloc(0), true);
    }
  }

  #take(next: Frame): void {
    const { type, flags, stream, payload } = next;
    if (!this.#hasSettings && type !== FRAME.settings) {
      this.#events.foreign();
      throw new ConnectionError(ERROR.protocol);
    }
    if ((this.#unfinished !== null) !== (type === FRAME.continuation))
      throw new ConnectionError(ERROR.protocol);
    switch (type) {
      case FRAME.data:
        this.#onData(next);
        break;
      case FRAME.headers:
      case FRAME.pushPromise:
        this.#onBlock({ frame: next, parts: [getHeaderBlock(next)] }, flags);
        break;
      case FRAME.continuation:
        this.#unfinished!.parts.push(payload);
        this.#onBlock(this.#unfinished!, flags);
        break;
      case FRAME.reset: {
        const known = this.streams.get(stream);
        if (known !== undefined) this.#close(known, payload.readUInt32BE(0));
        break;
      }
      case FRAME.settings:
        this.#onSettings(next);
        break;
      case FRAME.ping:
        if ((flags & FLAG.ack) === 0) this.#out.sendUrgent(frame(FRAME.ping, FLAG.ack, 0, payload));
        this.#events.ping(payload, (flags & FLAG.ack) !== 0);
        break;
      case FRAME.goaway:
        this.#onGoaway(payload);
        break;
      case FRAME.windowUpdate:
        this.#onWindowUpdate(stream, payload.readUInt32BE(0) & MAX_WINDOW);
        break;
      default:
        this.#events.other(next);
    }
  }

  #onData(next: Frame): void {
    const data = stripPadding(next);
    if (data === null || next.stream === 0) throw new ConnectionError(ERROR.protocol);
    this.#unread += next.payload.length;
    if (this.#unread >= this.receiveWindow / 2) {
      const bytes = this.#unread;
      this.#out.enqueue(() => frame(FRAME.windowUpdate, 0, 0, encodeUint32s(bytes)));
      this.#unread = 0;
    }
    const stream = this.streams.get(next.stream);
    if (stream === undefined || stream.isRemoteEnded) {
      if (!this.#wasOpen(next.stream)) throw new ConnectionError(ERROR.protocol);
      return;
    }
    stream.unread += next.payload.length - data.length;
    if (data.length > 0) this.#events.data(stream.id, data);
    if ((next.flags & FLAG.endStream) === 0 || !this.#isActive(stream)) return;
    this.#events.ended(stream.id);
    this.#endRemote(stream);
  }

  #onBlock(unfinished: PartialHeaderBlock, flags: number): void {
    this.#unfinished = (flags & FLAG.endHeaders) === 0 ? unfinished : null;
    if (this.#unfinished !== null) return;
    const { frame: first, parts } = unfinished;
    const isPush = first.type === FRAME.pushPromise;
    const whole = Buffer.concat(parts);
    const block = this.#decoder.decode(isPush ? whole.subarray(4) : whole);
    const id = isPush ? whole.readUInt32BE(0) & MAX_WINDOW : first.stream;
    const known = this.streams.get(id);
    // The peer may not know yet that the stream has been closed.
    if (known === undefined && this.#wasOpen(id)) return;
    if (known === undefined && !isPush && !this.#isServer)
      throw new ConnectionError(ERROR.protocol);
    if (known === undefined) {
      this.lastRemoteStream = id;
      const isRefused =
        this.streams.size >= this.local.get(SETTING.maxConcurrentStreams)! ||
        this.#goaway !== 'none';
      if (isRefused) {
        this.#out.enqueue(() => frame(FRAME.reset, 0, id, encodeUint32s(ERROR.refused)));
        return;
      }
    }
    const stream = known ?? this.#open(id);
    if (isPush) stream.isLocalEnded = true;
    const isFirst = !stream.hasHeaders;
    stream.hasHeaders ||= !isPush;
    const isEnd = !isPush && (first.flags & FLAG.endStream) !== 0;
    const info = { isFirst, isEnd, flags: first.flags };
    this.#events.headers(
      id,
      isPush ? { ...block, ...info, pushedBy: first.stream } : { ...block, ...info },
    );
    if (isEnd && this.#isActive(stream)) this.#endRemote(stream);
  }

  #onSettings({ flags, payload }: Frame): void {
    const isAck = (flags & FLAG.ack) !== 0;
    if (payload.length % 6 !== 0) throw new ConnectionError(ERROR.frameSize);
    const settings = isAck ? this.#unackedSettings.shift() : decodeSettings(payload);
    if (settings === undefined) throw new ConnectionError(ERROR.protocol);
    for (const [setting, value] of settings)
      if (isAck) this.#putLocal(setting, value);
      else this.#putRemote(setting, value);
    if (!isAck) {
      this.#hasSettings = true;
      this.#out.sendUrgent(frame(FRAME.settings, FLAG.ack, 0, Buffer.alloc(0)));
    }
    this.#events.settings(isAck);
  }

  #putLocal(setting: number, value: number): void {
    this.local.set(setting, value);
    if (setting === SETTING.headerTableSize) this.#decoder.limit = value;
  }

  #putRemote(setting: number, value: number): void {
    if (setting === SETTING.initialWindowSize) {
      if (value > MAX_WINDOW) throw new ConnectionError(ERROR.flowControl);
      const more = value - this.remote.get(setting)!;
      for (const stream of this.streams.values()) stream.sendWindow += more;
    }
    if (setting === SETTING.headerTableSize) this.#out.encoder.resize(value);
    this.remote.set(setting, value);
  }

  #onGoaway(payload: Buffer): void {
    const last = payload.readUInt32BE(0) & MAX_WINDOW;
    this.#events.goaway(payload.readUInt32BE(4), last, payload.subarray(8));
    if (this.#goaway === 'none') this.#goaway = 'sent';
    // The peer has not processed these streams and never will.
    for (const stream of this.streams.values())
      if (stream.id > last && this.#isLocallyInitiated(stream.id))
        this.#close(stream, ERROR.refused);
  }

  #onWindowUpdate(id: number, more: number): void {
    if (id === 0) {
      this.#out.window += more;
      if (more === 0) throw new ConnectionError(ERROR.protocol);
      if (this.sendWindow > MAX_WINDOW) throw new ConnectionError(ERROR.flowControl);
      return;
    }
    const stream = this.streams.get(id);
    if (stream === undefined) return;
    stream.sendWindow += more;
    if (more === 0) this.reset(stream, ERROR.protocol);
    else if (stream.sendWindow > MAX_WINDOW) this.reset(stream, ERROR.flowControl);
  }

  // --- streams ---

  #open(id: number): Stream {
    const stream = new Stream(id, this.remote.get(SETTING.initialWindowSize)!);
    this.streams.set(id, stream);
    return stream;
  }

  #isLocallyInitiated(id: number): boolean {
    return (id % 2 === 0) === this.#isServer;
  }

  #wasOpen(id: number): boolean {
    return this.#isLocallyInitiated(id) ? id < this.nextStream : id <= this.lastRemoteStream;
  }

  #isActive(stream: Stream): boolean {
    return this.streams.get(stream.id) === stream;
  }

  #endLocal(stream: Stream): void {
    stream.isLocalEnded = true;
    if (stream.isRemoteEnded) this.#close(stream, ERROR.none);
  }

  #endRemote(stream: Stream): void {
    stream.isRemoteEnded = true;
    if (stream.isLocalEnded) this.#close(stream, ERROR.none);
  }

  #close(stream: Stream, code: number): void {
    if (!this.streams.delete(stream.id)) return;
    this.#events.closed(stream.id, code);
    stream.drop();
  }
}

/** Returns the header block fragment without padding and priority fields. */
function getHeaderBlock(next: Frame): Buffer {
  const block = stripPadding(next);
  const hasPriority = next.type === FRAME.headers && (next.flags & FLAG.priority) !== 0;
  if (block === null || next.stream === 0 || (hasPriority && block.length < 5))
    throw new ConnectionError(ERROR.protocol);
  return hasPriority ? block.subarray(5) : block;
}
