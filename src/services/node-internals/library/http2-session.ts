import type { Readable } from 'node:stream';

import {
  encodeUint32s,
  ERROR,
  FRAME,
  Http2Connection,
  type DecodedHeaders,
  type Frame,
  type HeadersInfo,
  SETTING,
  Stream,
  type Header,
} from '../../wire/index.ts';
import { hostNextTick } from '../../../sim/host/index.ts';
import type { Http2Context, HeaderList } from './http2-context.ts';
import {
  dropPaddedFields,
  estimateBlock,
  findBodyBytes,
  findField,
  isMalformed,
  measureList,
} from './http2-headers.ts';
import type { SessionOptions } from './http2-options.ts';
import { readSettings, writeSettings } from './http2-settings.ts';
import { decodeHeaders, Http2StreamHandle } from './http2-stream.ts';
import type { Request, StreamWrites } from './stream-writes.ts';

/** The header categories of nghttp2. */
const CATEGORY = { request: 0, response: 1, pushResponse: 2, headers: 3 } as const;
const PROTOCOL_ERROR = -505;
const EMPTY_PAYLOAD = 1;
export const FIELD_BYTES = 12;
/** The indexes into `fields`. `BIT` lists the flags in its first byte. */
export const FIELD = { bits: 0, priorityListeners: 1, frameErrorListeners: 2 } as const;
export const BIT = { settingsListeners: 0, settingsKnown: 1, pingListeners: 2, altsvc: 3 } as const;

/** The handle of the socket that a session reads from and writes to. */
export interface SocketHandle extends StreamWrites {
  onread: ((this: unknown, buffer?: ArrayBufferLike) => unknown) | null;
  readStart(): number;
  readStop(): number;
}

interface Outstanding {
  readonly callback: (isAck: boolean, durationMs: number, payload?: Buffer) => void;
  readonly sinceUs: number;
}

/** The native handle behind `Http2Session`, which connects an HTTP/2 endpoint to its socket. */
export class Http2Session {
  readonly fields = new Uint8Array(FIELD_BYTES);
  readonly connection: Http2Connection;
  chunksSentSinceLastWrite = 0;
  ondone: (() => void) | null = null;
  ongracefulclosecomplete: (() => void) | null = null;
  readonly #context: Http2Context;
  readonly #isServer: boolean;
  readonly #options: SessionOptions;
  readonly #streams = new Map<number, Http2StreamHandle>();
  readonly #pushed = new Set<number>();
  readonly #pings: Outstanding[] = [];
  readonly #settings: Outstanding[] = [];
  #socket: SocketHandle | null = null;
  #originalOnRead: SocketHandle['onread'] = null;
  #chunksSent = 0;
  #isReceiving = false;
  #isScheduled = false;
  #isSending = false;
  #isClosed = false;
  #isClosing = false;
  #closesGracefully = false;
  /** Stream resets that are deferred until the current write completes. */
  #afterWrite: (() => void)[] = [];

  constructor(context: Http2Context, isServer: boolean, options: SessionOptions) {
    this.#context = context;
    this.#isServer = isServer;
    this.#options = options;
    this.connection = new Http2Connection(this.#isServer, {
      headers: (id, block) => {
        this.#onHeaders(id, block);
      },
      data: (id, bytes) => {
        const handle = this.#streams.get(id);
        if (handle !== undefined && this.#checkBody(handle, bytes.length, false))
          handle.received(bytes);
      },
      ended: (id) => {
        const handle = this.#streams.get(id);
        if (handle !== undefined && this.#checkBody(handle, 0, true)) handle.ended();
      },
      closed: (id, code) => {
        this.#onStreamClosed(id, code);
      },
      trailersDue: (id) => {
        const handle = this.#streams.get(id);
        if (handle !== undefined) this.#emit(handle, 'trailers');
      },
      settings: (isAck) => {
        if (isAck) this.#acknowledged(this.#settings.shift());
        else {
          this.fields[FIELD.bits]! &= ~(1 << BIT.settingsKnown);
          if (this.#hasListeners(BIT.settingsListeners)) this.#emit(this, 'settings');
        }
      },
      ping: (payload, isAck) => {
        if (!isAck) {
          if (this.#hasListeners(BIT.pingListeners)) this.#emit(this, 'ping', Buffer.from(payload));
        } else this.#acknowledged(this.#pings.shift(), Buffer.from(payload));
      },
      goaway: (code, last, data) => {
        this.#emit(this, 'goaway', code, last, data.length === 0 ? undefined : Buffer.from(data));
      },
      other: (frame) => {
        this.#onOther(frame);
      },
      foreign: () => {
        this.#emit(this, 'error', PROTOCOL_ERROR);
      },
    });
    if (options.connectionWindowSize !== undefined)
      this.connection.setWindow(options.connectionWindowSize);
  }

  #hasListeners(bit: number): boolean {
    return (this.fields[FIELD.bits]! & (1 << bit)) !== 0;
  }

  #emit(handle: object, callback: keyof Http2Context['callbacks'], ...args: unknown[]): unknown {
    return this.#context.call(() => this.#context.callbacks[callback].apply(handle, args));
  }

  // Socket I/O.

  /** Takes over reading from the socket. */
  consume(below: SocketHandle): void {
    this.#socket = below;
    this.#originalOnRead = below.onread;
    const { state, indexes, fromLoop } = this.#context;
    below.onread = (buffer) => {
      const count = state[indexes.kReadBytesOrError]!;
      if (count <= 0 || buffer === undefined) return this.#originalOnRead?.call(below, buffer);
      const bytes = new Uint8Array(buffer, state[indexes.kArrayBufferOffset], count);
      fromLoop(() => {
        this.receive(bytes);
      });
      return undefined;
    };
    // The socket may already have buffered bytes that arrived with the end of the TLS handshake.
    hostNextTick(() => {
      const socket = this.#context.socketOf(below);
      for (let early = read(socket); early !== null; early = read(socket)) this.receive(early);
    });
  }

  receive(bytes: Uint8Array): void {
    if (this.#isClosed) return;
    this.#isReceiving = true;
    this.connection.receive(bytes, () => !this.#isClosed && !this.#context.loop.hasExited);
    this.#isReceiving = false;
    if (this.#context.loop.hasExited) return;
    this.#send();
    this.#stopReading();
    this.schedule();
  }

  /** Schedules a write of the pending frames after the current callbacks have finished. */
  schedule(): void {
    if (this.#isReceiving || this.#isScheduled || this.#isClosed) return;
    if (!this.connection.wantsToWrite) {
      this.#finishGracefully();
      return;
    }
    this.#isScheduled = true;
    this.#context.loop.scheduleCallback('http2 write', () => {
      if (this.#isScheduled) this.#send();
    });
  }

  /** Sends all pending frames and then calls `action`. */
  whenSent(action: () => void): void {
    if (this.#send()) action();
    else this.#afterWrite.push(action);
  }

  flushResets(handle: Http2StreamHandle): void {
    if (!handle.isDestroyed) for (const action of this.#afterWrite.splice(0)) action();
  }

  /** Writes the pending frames. Returns false if another write is still in progress. */
  #send(): boolean {
    if (this.#isClosed) return true;
    this.#isScheduled = false;
    if (this.#isSending) return false;
    this.#isSending = true;
    const { bytes, written } = this.connection.take();
    const sent = (): void => {
      this.#isSending = false;
      for (const onWritten of written) onWritten();
      for (const action of this.#afterWrite.splice(0)) action();
    };
    if (bytes.length === 0 || this.#socket === null) {
      sent();
      return true;
    }
    this.#chunksSent += 1;
    const { state, indexes, WriteWrap } = this.#context;
    const request: Request = new WriteWrap();
    request.oncomplete = () => {
      sent();
      if (this.#isClosed) this.#done();
      else {
        this.#socket?.readStart();
        this.schedule();
      }
    };
    const failure = this.#socket.writeBuffer(request, bytes);
    const isAsync = failure === 0 && state[indexes.kLastWriteWasAsync] === 1;
    if (!isAsync) sent();
    this.#stopReading();
    if (!isAsync) this.#finishGracefully();
    return true;
  }

  /** Applies backpressure: stops reading while the peer is not accepting our writes. */
  #stopReading(): void {
    if (this.#isClosing || this.#socket === null) return;
    if (!this.connection.wantsToRead || this.#isSending) this.#socket.readStop();
  }

  #finishGracefully(): void {
    if (!this.#closesGracefully || this.hasPendingData()) return;
    this.#closesGracefully = false;
    this.#context.call(() => this.ongracefulclosecomplete?.());
  }

  // Methods that the Node.js library calls.

  request(list: HeaderList, options: number): Http2StreamHandle {
    const { headers, secret } = decodeHeaders(list);
    const isEmpty = (options & EMPTY_PAYLOAD) !== 0;
    const id = this.connection.nextStream;
    if (!this.checkSendable(id, headers, ERROR.refused)) {
      this.connection.nextStream += 2;
      return this.add(new Stream(id, 0), options);
    }
    const handle = this.add(this.connection.request(headers, isEmpty, secret), options);
    handle.method = findField(headers, ':method');
    this.schedule();
    return handle;
  }

  /** Reports headers that are too large to send, and then closes their stream with `closeCode`. */
  checkSendable(id: number, headers: readonly Header[], closeCode?: number): boolean {
    if (estimateBlock(headers) <= this.#options.maxSendHeaderBlockLength) return true;
    this.#context.loop.scheduleCallback('http2 write', () => {
      if (this.#isClosed) return;
      this.#emit(this, 'frameError', id, FRAME.headers, ERROR.frameSize);
      if (closeCode !== undefined) this.#onStreamClosed(id, closeCode);
    });
    return false;
  }

  add(stream: Stream, options = 0): Http2StreamHandle {
    const handle = new Http2StreamHandle(this, this.#context, stream, options);
    this.#streams.set(stream.id, handle);
    return handle;
  }

  remove({ stream }: Http2StreamHandle): void {
    this.#streams.delete(stream.id);
  }

  settings(callback: Outstanding['callback']): boolean {
    if (this.#settings.length >= this.#options.maxOutstandingSettings) return false;
    this.#settings.push({ callback, sinceUs: this.#context.loop.nowUs });
    this.connection.settings(readSettings(this.#context.settingsBuffer));
    this.schedule();
    return true;
  }

  ping(payload: Uint8Array | undefined, callback: Outstanding['callback']): boolean {
    if (this.#pings.length >= this.#options.maxOutstandingPings) {
      callback(false, 0);
      return false;
    }
    const sinceUs = this.#context.loop.nowUs;
    this.#pings.push({ callback, sinceUs });
    this.connection.ping(payload ?? encodeUint32s(sinceUs / 2 ** 32, sinceUs));
    this.schedule();
    return true;
  }

  #acknowledged(outstanding: Outstanding | undefined, payload?: Buffer): void {
    if (outstanding === undefined) {
      this.#emit(this, 'error', PROTOCOL_ERROR);
      return;
    }
    const durationMs = (this.#context.loop.nowUs - outstanding.sinceUs) / 1_000;
    this.#context.call(() => {
      outstanding.callback(true, durationMs, payload);
    });
  }

  goaway(code: number, lastStream: number, data?: Uint8Array): void {
    this.connection.goaway(code, lastStream, data ?? Buffer.alloc(0));
    this.schedule();
  }

  altsvc(id: number, origin: string, value: string): void {
    const length = Buffer.from([origin.length >> 8, origin.length & 0xff]);
    const text = Buffer.from(origin + value, 'latin1');
    this.connection.send(FRAME.altsvc, id, Buffer.concat([length, text]));
    this.schedule();
  }

  origin(origins: string): void {
    const texts = origins.split('\0').slice(0, -1);
    const parts = texts.flatMap((text) => [
      Buffer.from([text.length >> 8, text.length & 0xff]),
      Buffer.from(text, 'latin1'),
    ]);
    this.connection.send(FRAME.origin, 0, Buffer.concat(parts));
    this.schedule();
  }

  setNextStreamID(id: number): boolean {
    if (id < this.connection.nextStream) return false;
    this.connection.nextStream = id;
    return true;
  }

  setLocalWindowSize(bytes: number): number {
    this.connection.setWindow(bytes);
    this.schedule();
    return 0;
  }

  setGracefulClose(): void {
    this.#closesGracefully = true;
  }

  hasPendingData(): boolean {
    return this.connection.wantsToWrite || this.connection.wantsToRead;
  }

  updateChunksSent(): number {
    this.chunksSentSinceLastWrite = this.#chunksSent;
    return this.#chunksSent;
  }

  localSettings(): void {
    writeSettings(this.#context.settingsBuffer, this.connection.local);
  }

  remoteSettings(): void {
    writeSettings(this.#context.settingsBuffer, this.connection.remote);
  }

  refreshState(): void {
    const { receiveWindow, nextStream, lastRemoteStream, sendWindow } = this.connection;
    const { encoderBytes, decoderBytes } = this.connection;
    this.#context.sessionState.set([
      receiveWindow,
      0,
      nextStream,
      receiveWindow,
      lastRemoteStream,
      sendWindow,
      0,
      encoderBytes,
      decoderBytes,
    ]);
  }

  destroy(code: number, isSocketGone: boolean): void {
    if (this.#isClosing) return;
    this.#isClosing = true;
    this.#socket?.readStop();
    if (!isSocketGone) {
      this.connection.goaway(code, 0, Buffer.alloc(0), true);
      this.#send();
    } else if (this.#socket !== null) this.#socket.onread = this.#originalOnRead;
    this.#isClosed = true;
    for (const { callback } of this.#pings.splice(0))
      this.#context.loop.scheduleCallback('http2 ping', () => {
        callback(false, 0);
      });
    if (!this.#isSending) this.#done();
  }

  /** Finishes closing, and resumes reading so that the socket sees EOF. */
  #done(): void {
    this.#context.call(() => this.ondone?.());
    this.#socket?.readStart();
  }

  // Frames from the peer.

  #onHeaders(id: number, block: DecodedHeaders & HeadersInfo): void {
    const stream = this.connection.streams.get(id)!;
    const { isStrictAboutWhitespace, maxHeaderListPairs } = this.#options;
    const fields = isStrictAboutWhitespace ? dropPaddedFields(block.headers) : block.headers;
    const maxBytes = this.connection.local.get(SETTING.maxHeaderListSize)!;
    if (fields.length > maxHeaderListPairs || measureList(fields) > maxBytes) {
      this.connection.abort(stream, ERROR.enhanceYourCalm);
      return;
    }
    if (isMalformed(fields)) {
      this.connection.abort(stream, ERROR.protocol);
      return;
    }
    const handle = this.#streams.get(id) ?? this.add(stream);
    handle.method ??= findField(fields, ':method');
    if (block.pushedBy === undefined) handle.missingBytes ??= findBodyBytes(fields, handle.method);
    if (!this.#checkBody(handle, 0, block.isEnd)) return;
    if (block.pushedBy !== undefined) this.#pushed.add(id);
    const category = this.#categoryOf(id, block);
    const headers = fields.flat();
    this.#emit(this, 'headers', handle, id, category, block.flags, headers, block.secret);
  }

  /** A body that is shorter than its `content-length` fails the stream, and a longer one the session. */
  #checkBody(handle: Http2StreamHandle, bytes: number, isEnd: boolean): boolean {
    if (handle.missingBytes === null) return true;
    handle.missingBytes -= bytes;
    if (handle.missingBytes < 0) this.#emit(this, 'error', PROTOCOL_ERROR);
    else if (isEnd && handle.missingBytes > 0) this.connection.abort(handle.stream, ERROR.protocol);
    else return true;
    return false;
  }

  #categoryOf(id: number, { isFirst, pushedBy }: HeadersInfo): number {
    if (pushedBy !== undefined || (isFirst && this.#isServer)) return CATEGORY.request;
    if (!isFirst) return CATEGORY.headers;
    return this.#pushed.delete(id) ? CATEGORY.pushResponse : CATEGORY.response;
  }

  #onStreamClosed(id: number, code: number): void {
    const handle = this.#streams.get(id);
    if (handle === undefined) return;
    if (this.#emit(handle, 'streamClose', code) === false) handle.destroy();
  }

  #onOther({ type, stream, payload }: Frame): void {
    if (type === FRAME.priority && this.fields[FIELD.priorityListeners]! > 0) {
      const dependency = payload.readUInt32BE(0);
      const isExclusive = dependency >= 0x8000_0000;
      const weight = payload.readUInt8(4) + 1;
      this.#emit(this, 'priority', stream, dependency & 0x7fff_ffff, weight, isExclusive);
    }
    if (this.#isServer) return;
    if (type === FRAME.altsvc && this.#hasListeners(BIT.altsvc)) {
      const end = 2 + payload.readUInt16BE(0);
      const origin = payload.toString('latin1', 2, end);
      this.#emit(this, 'altsvc', stream, origin, payload.toString('latin1', end));
    }
    if (type === FRAME.origin) {
      const origins: string[] = [];
      for (let at = 0; at < payload.length;) {
        const end = at + 2 + payload.readUInt16BE(at);
        origins.push(payload.toString('latin1', at + 2, end));
        at = end;
      }
      this.#emit(this, 'origin', origins);
    }
  }
}

function read(socket: Readable | undefined): Buffer | null {
  return (socket?.read() as Buffer | null | undefined) ?? null;
}
