import { SETTING, type Header, type Stream } from '../../wire/index.ts';
import type { Http2Context, HeaderList } from './http2-context.ts';
import type { Http2Session } from './http2-session.ts';
import { StreamWrites, type Request } from './stream-writes.ts';
import { getErrorNumber } from './uv.ts';

/** The `streamOptions` flags of the Node.js library. */
const EMPTY_PAYLOAD = 1;
const GET_TRAILERS = 2;
/** The stream states of nghttp2. */
const STATE = { idle: 1, open: 2, localOver: 5, remoteOver: 6 } as const;

/** The native handle behind `Http2Stream`. */
export class Http2StreamHandle extends StreamWrites {
  readonly isStreamBase = false;
  reading = false;
  onread: ((buffer?: ArrayBufferLike) => unknown) | null = null;
  readonly stream: Stream;
  method: string | undefined;
  /** How much of the announced body has not arrived yet, or null if its size is unknown. */
  missingBytes: number | null = null;
  readonly #session: Http2Session;
  readonly #context: Http2Context;
  #isReading = false;
  /** The number of bytes that were received while reading was stopped. */
  #unread = 0;
  #isShut = false;
  #isDestroyed = false;

  constructor(session: Http2Session, context: Http2Context, stream: Stream, options = 0) {
    super();
    this.#session = session;
    this.#context = context;
    this.stream = stream;
    if ((options & GET_TRAILERS) !== 0) stream.hasTrailers = true;
    if ((options & EMPTY_PAYLOAD) !== 0) this.#isShut = true;
  }

  get isDestroyed(): boolean {
    return this.#isDestroyed;
  }

  id(): number {
    return this.stream.id;
  }

  getAsyncId(): number {
    return 0;
  }

  // Methods that the Node.js library calls.

  respond(list: HeaderList, options: number): number {
    const { headers, secret } = decodeHeaders(list);
    if (!this.#session.checkSendable(this.stream.id, headers)) return 0;
    if ((options & GET_TRAILERS) !== 0) this.stream.hasTrailers = true;
    const isEnd = this.#isShut || (options & EMPTY_PAYLOAD) !== 0;
    this.#session.connection.headers(this.stream, headers, isEnd, { secret });
    this.#session.schedule();
    return 0;
  }

  info(list: HeaderList): number {
    const { headers, secret } = decodeHeaders(list);
    this.#session.connection.headers(this.stream, headers, false, { isFinal: false, secret });
    this.#session.schedule();
    return 0;
  }

  trailers(list: HeaderList): number {
    const { headers, secret } = decodeHeaders(list);
    if (!this.#session.checkSendable(this.stream.id, headers)) return 0;
    if (headers.length === 0) this.stream.isEnding = true;
    else this.#session.connection.headers(this.stream, headers, true, { secret });
    this.#session.schedule();
    return 0;
  }

  pushPromise(list: HeaderList, options: number): Http2StreamHandle {
    const { headers, secret } = decodeHeaders(list);
    const stream = this.#session.connection.push(this.stream, headers, secret);
    this.#session.schedule();
    return this.#session.add(stream, options);
  }

  /** Resets the stream after the pending frames have been sent. */
  rstStream(code: number): void {
    this.#session.whenSent(() => {
      if (!this.#isDestroyed) this.#session.connection.reset(this.stream, code);
      this.#session.schedule();
    });
  }

  override writeBuffer(existingRequest: Request | null, bytes: Uint8Array): number | Request {
    const { state, WriteWrap } = this.#context;
    const request = existingRequest ?? new WriteWrap();
    const complete = this.#context.loop.pending((status: number) => {
      request.oncomplete(status, this);
    });
    state[this.#context.indexes.kBytesWritten] = bytes.length;
    state[this.#context.indexes.kLastWriteWasAsync] = 1;
    if (this.#isShut || this.#isDestroyed)
      this.#context.loop.scheduleCallback('http2 write', () => {
        complete(getErrorNumber('EOF'));
      });
    else
      this.stream.write(bytes, (isSent) => {
        complete(isSent ? 0 : getErrorNumber('ECANCELED'));
      });
    this.#session.schedule();
    return existingRequest === null ? request : 0;
  }

  /** Closes the write side. Returns 1, which means that the shutdown completed synchronously. */
  shutdown(): number {
    if (this.#isDestroyed) return getErrorNumber('EPIPE');
    this.#isShut = true;
    this.stream.isEnding = true;
    this.#session.schedule();
    return 1;
  }

  readStart(): number {
    this.#isReading = true;
    const unread = this.#unread;
    this.#unread = 0;
    this.#session.connection.consume(this.stream, unread);
    this.#session.schedule();
    return 0;
  }

  /**
   * Node.js reports how many received bytes are still queued. Here `readStart` and `readStop` alone
   * control the window.
   */
  consumeInbound(): void {
    // Nothing to update.
  }

  readStop(): number {
    this.#isReading = false;
    return 0;
  }

  destroy(): void {
    if (this.#isDestroyed) return;
    this.#session.flushResets(this);
    this.#isDestroyed = true;
    this.#session.remove(this);
    this.#context.loop.scheduleCallback('http2 close', () => {
      this.stream.drop();
    });
  }

  refreshState(): void {
    const { id, isLocalEnded, isRemoteEnded, isOpen, hasHeaders } = this.stream;
    const { streamState } = this.#context;
    const isLive = this.#session.connection.streams.get(id) === this.stream;
    streamState.fill(0);
    if (!isLive) streamState[0] = STATE.idle;
    else {
      const isHalf = isLocalEnded ? STATE.localOver : isRemoteEnded ? STATE.remoteOver : STATE.open;
      streamState[0] = isOpen || hasHeaders ? isHalf : STATE.idle;
      streamState[1] = 16;
      streamState[3] = Number(isLocalEnded);
      streamState[4] = Number(isRemoteEnded);
      streamState[5] = this.#session.connection.local.get(SETTING.initialWindowSize)!;
    }
  }

  // Data from the peer.

  received(bytes: Buffer): void {
    const { state, indexes } = this.#context;
    state[indexes.kArrayBufferOffset] = bytes.byteOffset;
    state[indexes.kReadBytesOrError] = bytes.length;
    this.#context.call(() => this.onread?.(bytes.buffer));
    if (this.#isReading) this.#session.connection.consume(this.stream, bytes.length);
    else this.#unread += bytes.length;
  }

  ended(): void {
    const { state, indexes } = this.#context;
    state[indexes.kReadBytesOrError] = getErrorNumber('EOF');
    this.#context.call(() => this.onread?.());
  }
}

/** Decodes a {@link HeaderList}. `secret` holds the names that must never be indexed. */
export function decodeHeaders([text]: HeaderList): {
  headers: Header[];
  secret: ReadonlySet<string>;
} {
  const headers: Header[] = [];
  const secret = new Set<string>();
  for (let at = 0; at < text.length;) {
    const nameEnd = text.indexOf('\0', at);
    const valueEnd = text.indexOf('\0', nameEnd + 1);
    const name = text.slice(at, nameEnd);
    headers.push([name, text.slice(nameEnd + 1, valueEnd)]);
    if (text.charCodeAt(valueEnd + 1) !== 0) secret.add(name);
    at = valueEnd + 2;
  }
  return { headers, secret };
}
