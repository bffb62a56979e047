import type { Readable } from 'node:stream';

import { Http2Connection, type HeadersFacts } from '../../services/wire/http2/connection.ts';
import { FRAME, words, type Frame } from '../../services/wire/http2/frames.ts';
import type { DecodedHeaders } from '../../services/wire/http2/header-codec.ts';
import type { Stream } from '../../services/wire/http2/stream.ts';
import { hostNextTick } from '../host/originals.ts';
import type { Http2Ground, HeaderList } from './http2-ground.ts';
import { readSettings, writeSettings } from './http2-settings.ts';
import { headersOf, Http2StreamHandle } from './http2-stream.ts';
import type { Request, StreamWrites } from './stream-writes.ts';

/** The header categories of nghttp2. */
const CATEGORY = { request: 0, response: 1, pushResponse: 2, headers: 3 } as const;
const PROTOCOL_ERROR = -505;
const MOST_OUTSTANDING = 10;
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
  readonly answer: (isAck: boolean, durationMs: number, payload?: Buffer) => void;
  readonly sinceUs: number;
}

/** The native handle behind `Http2Session`, which connects an HTTP/2 endpoint to its socket. */
export class Http2Session {
  readonly fields = new Uint8Array(FIELD_BYTES);
  readonly connection: Http2Connection;
  chunksSentSinceLastWrite = 0;
  ondone: (() => void) | null = null;
  ongracefulclosecomplete: (() => void) | null = null;
  readonly #ground: Http2Ground;
  readonly #isServer: boolean;
  readonly #streams = new Map<number, Http2StreamHandle>();
  readonly #pushed = new Set<number>();
  readonly #pings: Outstanding[] = [];
  readonly #settings: Outstanding[] = [];
  #below: SocketHandle | null = null;
  #before: SocketHandle['onread'] = null;
  #chunksSent = 0;
  #isReceiving = false;
  #isScheduled = false;
  #isSending = false;
  #isClosed = false;
  #isClosing = false;
  #closesGracefully = false;
  /** Stream resets that are deferred until the current write completes. */
  #afterWrite: (() => void)[] = [];

  constructor(ground: Http2Ground, type: number) {
    this.#ground = ground;
    this.#isServer = type === 0;
    this.connection = new Http2Connection(this.#isServer, {
      headers: (id, block) => {
        this.#onHeaders(id, block);
      },
      data: (id, bytes) => {
        this.#streams.get(id)?.received(bytes);
      },
      ended: (id) => {
        this.#streams.get(id)?.ended();
      },
      closed: (id, code) => {
        this.#onStreamClosed(id, code);
      },
      trailersDue: (id) => {
        const handle = this.#streams.get(id);
        if (handle !== undefined) this.#tell(handle, 'trailers');
      },
      settings: (isAck) => {
        if (isAck) this.#acknowledged(this.#settings.shift());
        else {
          this.fields[FIELD.bits]! &= ~(1 << BIT.settingsKnown);
          if (this.#hasListeners(BIT.settingsListeners)) this.#tell(this, 'settings');
        }
      },
      ping: (payload, isAck) => {
        if (!isAck) {
          if (this.#hasListeners(BIT.pingListeners)) this.#tell(this, 'ping', Buffer.from(payload));
        } else this.#acknowledged(this.#pings.shift(), Buffer.from(payload));
      },
      goaway: (code, last, data) => {
        this.#tell(this, 'goaway', code, last, data.length === 0 ? undefined : Buffer.from(data));
      },
      other: (frame) => {
        this.#onOther(frame);
      },
      foreign: () => {
        this.#tell(this, 'error', PROTOCOL_ERROR);
      },
    });
  }

  #hasListeners(bit: number): boolean {
    return (this.fields[FIELD.bits]! & (1 << bit)) !== 0;
  }

  #tell(handle: object, callback: keyof Http2Ground['callbacks'], ...given: unknown[]): unknown {
    return this.#ground.call(() => this.#ground.callbacks[callback].apply(handle, given));
  }

  // Socket I/O.

  /** Takes over reading from the socket. */
  consume(below: SocketHandle): void {
    this.#below = below;
    this.#before = below.onread;
    const { state, places, fromLoop } = this.#ground;
    below.onread = (buffer) => {
      const count = state[places.kReadBytesOrError]!;
      if (count <= 0 || buffer === undefined) return this.#before?.call(below, buffer);
      const bytes = new Uint8Array(buffer, state[places.kArrayBufferOffset], count);
      fromLoop(() => {
        this.receive(bytes);
      });
      return undefined;
    };
    // The socket may already have buffered bytes that arrived with the end of the TLS handshake.
    hostNextTick(() => {
      const socket = this.#ground.socketOf(below);
      for (let early = read(socket); early !== null; early = read(socket)) this.receive(early);
    });
  }

  receive(bytes: Uint8Array): void {
    if (this.#isClosed) return;
    this.#isReceiving = true;
    this.connection.receive(bytes, () => !this.#isClosed && !this.#ground.loop.isOver);
    this.#isReceiving = false;
    if (this.#ground.loop.isOver) return;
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
    this.#ground.loop.later('http2 write', () => {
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
      for (const tell of written) tell();
      for (const action of this.#afterWrite.splice(0)) action();
    };
    if (bytes.length === 0 || this.#below === null) {
      sent();
      return true;
    }
    this.#chunksSent += 1;
    const { state, places, WriteWrap } = this.#ground;
    const request: Request = new WriteWrap();
    request.oncomplete = () => {
      sent();
      if (this.#isClosed) this.#done();
      else {
        this.#below?.readStart();
        this.schedule();
      }
    };
    const failure = this.#below.writeBuffer(request, bytes);
    const isAsync = failure === 0 && state[places.kLastWriteWasAsync] === 1;
    if (!isAsync) sent();
    this.#stopReading();
    if (!isAsync) this.#finishGracefully();
    return true;
  }

  /** Applies backpressure: stops reading while the peer is not accepting our writes. */
  #stopReading(): void {
    if (this.#isClosing || this.#below === null) return;
    if (!this.connection.wantsToRead || this.#isSending) this.#below.readStop();
  }

  #finishGracefully(): void {
    if (!this.#closesGracefully || this.hasPendingData()) return;
    this.#closesGracefully = false;
    this.#ground.call(() => this.ongracefulclosecomplete?.());
  }

  // Methods that the Node.js library calls.

  request(list: HeaderList, options: number): Http2StreamHandle {
    const { headers, secret } = headersOf(list);
    const isEmpty = (options & EMPTY_PAYLOAD) !== 0;
    const stream = this.connection.request(headers, isEmpty, secret);
    this.schedule();
    return this.add(stream, options);
  }

  add(stream: Stream, options = 0): Http2StreamHandle {
    const handle = new Http2StreamHandle(this, this.#ground, stream, options);
    this.#streams.set(stream.id, handle);
    return handle;
  }

  remove({ stream }: Http2StreamHandle): void {
    this.#streams.delete(stream.id);
  }

  settings(answer: Outstanding['answer']): boolean {
    if (this.#settings.length === MOST_OUTSTANDING) return false;
    this.#settings.push({ answer, sinceUs: this.#ground.loop.nowUs });
    this.connection.settings(readSettings(this.#ground.settingsBuffer));
    this.schedule();
    return true;
  }

  ping(payload: Uint8Array | undefined, answer: Outstanding['answer']): boolean {
    if (this.#pings.length === MOST_OUTSTANDING) {
      answer(false, 0);
      return false;
    }
    const sinceUs = this.#ground.loop.nowUs;
    this.#pings.push({ answer, sinceUs });
    this.connection.ping(payload ?? words(sinceUs / 2 ** 32, sinceUs));
    this.schedule();
    return true;
  }

  #acknowledged(outstanding: Outstanding | undefined, payload?: Buffer): void {
    if (outstanding === undefined) {
      this.#tell(this, 'error', PROTOCOL_ERROR);
      return;
    }
    const durationMs = (this.#ground.loop.nowUs - outstanding.sinceUs) / 1_000;
    this.#ground.call(() => {
      outstanding.answer(true, durationMs, payload);
    });
  }

  goaway(code: number, lastStream: number, data?: Uint8Array): void {
    this.connection.goaway(code, lastStream, data ?? Buffer.alloc(0));
    this.schedule();
  }

  prioritize(id: number, parent: number, weight: number, isExclusive: boolean): void {
    const dependency = words((parent | (isExclusive ? 0x8000_0000 : 0)) >>> 0);
    this.connection.send(FRAME.priority, id, Buffer.from([...dependency, weight - 1]));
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
    writeSettings(this.#ground.settingsBuffer, this.connection.local);
  }

  remoteSettings(): void {
    writeSettings(this.#ground.settingsBuffer, this.connection.remote);
  }

  refreshState(): void {
    const { receiveWindow, nextStream, lastRemoteStream, sendWindow } = this.connection;
    const { encoderBytes, decoderBytes } = this.connection;
    this.#ground.sessionState.set([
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
    this.#below?.readStop();
    if (!isSocketGone) {
      this.connection.goaway(code, 0, Buffer.alloc(0), true);
      this.#send();
    } else if (this.#below !== null) this.#below.onread = this.#before;
    this.#isClosed = true;
    for (const { answer } of this.#pings.splice(0))
      this.#ground.loop.later('http2 ping', () => {
        answer(false, 0);
      });
    if (!this.#isSending) this.#done();
  }

  /** Finishes closing, and resumes reading so that the socket sees EOF. */
  #done(): void {
    this.#ground.call(() => this.ondone?.());
    this.#below?.readStart();
  }

  // Frames from the peer.

  #onHeaders(id: number, block: DecodedHeaders & HeadersFacts): void {
    const stream = this.connection.streams.get(id)!;
    const known = this.#streams.get(id);
    const handle = known ?? this.add(stream);
    if (block.pushedBy !== undefined) this.#pushed.add(id);
    const category = this.#categoryOf(id, block);
    const headers = block.headers.flat();
    this.#tell(this, 'headers', handle, id, category, block.flags, headers, block.secret);
  }

  #categoryOf(id: number, { isFirst, pushedBy }: HeadersFacts): number {
    if (pushedBy !== undefined || (isFirst && this.#isServer)) return CATEGORY.request;
    if (!isFirst) return CATEGORY.headers;
    return this.#pushed.delete(id) ? CATEGORY.pushResponse : CATEGORY.response;
  }

  #onStreamClosed(id: number, code: number): void {
    const handle = this.#streams.get(id);
    if (handle === undefined) return;
    if (this.#tell(handle, 'streamClose', code) === false) handle.destroy();
  }

  #onOther({ type, stream, payload }: Frame): void {
    if (type === FRAME.priority && this.fields[FIELD.priorityListeners]! > 0) {
      const dependency = payload.readUInt32BE(0);
      const isExclusive = dependency >= 0x8000_0000;
      const weight = payload.readUInt8(4) + 1;
      this.#tell(this, 'priority', stream, dependency & 0x7fff_ffff, weight, isExclusive);
    }
    if (this.#isServer) return;
    if (type === FRAME.altsvc && this.#hasListeners(BIT.altsvc)) {
      const end = 2 + payload.readUInt16BE(0);
      const origin = payload.toString('latin1', 2, end);
      this.#tell(this, 'altsvc', stream, origin, payload.toString('latin1', end));
    }
    if (type === FRAME.origin) {
      const origins: string[] = [];
      for (let at = 0; at < payload.length;) {
        const end = at + 2 + payload.readUInt16BE(at);
        origins.push(payload.toString('latin1', at + 2, end));
        at = end;
      }
      this.#tell(this, 'origin', origins);
    }
  }
}

function read(socket: Readable | undefined): Buffer | null {
  return (socket?.read() as Buffer | null | undefined) ?? null;
}
