// Orders the outgoing frames of an HTTP/2 endpoint and applies flow control (RFC 9113, sections 5.2
// and 6).

import { FLAG, FRAME, SETTING, frame, type Settings } from './frames.ts';
import { HeaderEncoder } from './header-codec.ts';
import type { Header } from './header-table.ts';
import type { Stream } from './stream.ts';

/** Builds a frame just before it is sent. Returns null if the frame is no longer needed. */
type FrameBuilder = () => Buffer | null;

export interface OutgoingDeps {
  readonly streams: ReadonlyMap<number, Stream>;
  /** The peer's settings. */
  readonly remote: ReadonlyMap<Settings[number][0], number>;
  /** Returns the peer's limit on concurrent streams. */
  maxStreams(): number;
  /** All data has been sent, and the owner must now send the trailers. */
  trailersDue(stream: number): void;
  /** This endpoint has sent END_STREAM. */
  onLocalEnd(stream: Stream): void;
}

/**
 * The send queue. Urgent frames go first, then other control frames in order, then as many new
 * streams as the peer allows, and then data.
 */
export class Outgoing {
  readonly encoder = new HeaderEncoder();
  /** The connection-level flow control window for sending. */
  window: number;
  readonly #deps: OutgoingDeps;
  readonly #urgent: Buffer[] = [];
  #regular: FrameBuilder[] = [];
  readonly #goaways = new Set<FrameBuilder>();
  readonly #requests: { readonly stream: Stream; readonly headers: () => Buffer }[] = [];
  /**
   * True once a final GOAWAY is queued. Only other GOAWAY frames and urgent frames are sent before
   * it.
   */
  #isEnding = false;
  /** ID of the stream that sent data last, for round-robin scheduling. */
  #lastStreamId = 0;

  constructor(window: number, deps: OutgoingDeps) {
    this.window = window;
    this.#deps = deps;
  }

  /** True if `take` would return bytes. */
  get isWaiting(): boolean {
    if (this.#urgent.length > 0 || this.#regular.length > 0) return true;
    if (this.#isEnding) return false;
    return (this.#requests.length > 0 && this.#canOpenStream()) || this.#nextWithData() !== null;
  }

  sendUrgent(bytes: Buffer): void {
    this.#urgent.push(bytes);
  }

  enqueue(build: FrameBuilder): void {
    this.#regular.push(build);
  }

  /** With `isLast`, all queued frames other than GOAWAY and urgent ones are dropped. */
  goaway(build: FrameBuilder, isLast: boolean): void {
    if (this.#isEnding) return;
    this.#goaways.add(build);
    this.#regular.push(build);
    if (!isLast) return;
    this.#isEnding = true;
    this.#regular = this.#regular.filter((one) => this.#goaways.has(one));
  }

  request(stream: Stream, headers: () => Buffer): void {
    this.#requests.push({ stream, headers });
  }

  /** Cancels a request whose headers are still queued. Returns false if it is not in the queue. */
  withdraw(stream: Stream): boolean {
    const waiting = this.#requests.findIndex((request) => request.stream === stream);
    if (waiting >= 0) this.#requests.splice(waiting, 1);
    return waiting >= 0;
  }

  /**
   * Returns all bytes that may be sent now. Call the `written` callbacks once the socket has
   * accepted them.
   */
  take(): { readonly bytes: Buffer; readonly written: readonly (() => void)[] } {
    const frames: Buffer[] = [];
    const written: (() => void)[] = [];
    for (let next = this.#next(written); next !== null; next = this.#next(written))
      frames.push(next);
    return { bytes: Buffer.concat(frames), written };
  }

  #next(written: (() => void)[]): Buffer | null {
    const urgent = this.#urgent.shift();
    if (urgent !== undefined) return urgent;
    while (this.#regular.length > 0) {
      const bytes = this.#regular.shift()!();
      if (bytes !== null) return bytes;
    }
    if (this.#isEnding) return null;
    if (this.#requests.length > 0 && this.#canOpenStream())
      return this.#requests.shift()!.headers();
    const stream = this.#nextWithData();
    if (stream === null) return null;
    this.#lastStreamId = stream.id;
    return this.#data(stream, written);
  }

  #canOpenStream(): boolean {
    return this.#deps.streams.size - this.#requests.length < this.#deps.maxStreams();
  }

  #nextWithData(): Stream | null {
    let first: Stream | null = null;
    for (const stream of this.#deps.streams.values()) {
      if (!stream.isOpen || stream.isLocalEnded) continue;
      const mayData = stream.hasData && this.window > 0 && stream.sendWindow > 0;
      if (!mayData && !(stream.isEnding && !stream.hasData)) continue;
      if (stream.id > this.#lastStreamId) return stream;
      first ??= stream;
    }
    return first;
  }

  get #maxFrameBytes(): number {
    return this.#deps.remote.get(SETTING.maxFrameSize)!;
  }

  #data(stream: Stream, written: (() => void)[]): Buffer {
    const maxBytes = Math.min(this.window, stream.sendWindow, this.#maxFrameBytes);
    const bytes = stream.take(Math.max(0, maxBytes), written);
    this.window -= bytes.length;
    stream.sendWindow -= bytes.length;
    const isEnd = stream.isEnding && !stream.hasData;
    if (isEnd && stream.hasTrailers) {
      stream.hasTrailers = false;
      // The stream has nothing to send until its trailers are provided.
      stream.isEnding = false;
      this.#deps.trailersDue(stream.id);
      return bytes.length === 0 ? Buffer.alloc(0) : frame(FRAME.data, 0, stream.id, bytes);
    }
    const sent = frame(FRAME.data, isEnd ? FLAG.endStream : 0, stream.id, bytes);
    if (isEnd) this.#deps.onLocalEnd(stream);
    return sent;
  }

  headers(
    stream: Stream,
    headers: readonly Header[],
    isEnd: boolean,
    secret?: ReadonlySet<string>,
  ): Buffer {
    const block = this.encoder.encode(headers, secret);
    const sent = this.block(FRAME.headers, isEnd ? FLAG.endStream : 0, stream.id, block);
    if (isEnd) this.#deps.onLocalEnd(stream);
    return sent;
  }

  /** Splits a header block into frames that fit the peer's maximum frame size. */
  block(type: number, flags: number, stream: number, block: Buffer): Buffer {
    const maxBytes = this.#maxFrameBytes;
    const frames: Buffer[] = [];
    for (let at = 0; at === 0 || at < block.length; at += maxBytes) {
      const isLast = at + maxBytes >= block.length;
      const isFirst = at === 0;
      frames.push(
        frame(
          isFirst ? type : FRAME.continuation,
          (isFirst ? flags : 0) | (isLast ? FLAG.endHeaders : 0),
          stream,
          block.subarray(at, at + maxBytes),
        ),
      );
    }
    return Buffer.concat(frames);
  }
}
