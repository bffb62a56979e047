// Orders the outgoing frames of an HTTP/2 endpoint and applies flow control (RFC 9113, sections 5.2
// and 6).

import { FLAG, FRAME, SETTING, frame, type Settings } from './frames.ts';
import { HeaderEncoder } from './header-codec.ts';
import type { Header } from './header-table.ts';
import type { Stream } from './stream.ts';

/** Builds a frame just before it is sent. Returns null if the frame is no longer needed. */
type Say = () => Buffer | null;

export interface OutgoingNeeds {
  readonly streams: ReadonlyMap<number, Stream>;
  /** The peer's settings. */
  readonly remote: ReadonlyMap<Settings[number][0], number>;
  /** Returns the peer's limit on concurrent streams. */
  mostStreams(): number;
  /** All data has been sent, and the owner must now send the trailers. */
  trailersDue(stream: number): void;
  /** This endpoint has sent END_STREAM. */
  localOver(stream: Stream): void;
}

/**
 * The send queue. Urgent frames go first, then other control frames in order, then as many new
 * streams as the peer allows, and then data.
 */
export class Outgoing {
  readonly encoder = new HeaderEncoder();
  /** The connection-level flow control window for sending. */
  window: number;
  readonly #needs: OutgoingNeeds;
  readonly #urgent: Buffer[] = [];
  #regular: Say[] = [];
  readonly #goaways = new Set<Say>();
  readonly #requests: { readonly stream: Stream; readonly headers: () => Buffer }[] = [];
  /**
   * True once a final GOAWAY is queued. Only other GOAWAY frames and urgent frames are sent before
   * it.
   */
  #isEnding = false;
  /** ID of the stream that sent data last, for round-robin scheduling. */
  #turn = 0;

  constructor(window: number, needs: OutgoingNeeds) {
    this.window = window;
    this.#needs = needs;
  }

  /** True if `take` would return bytes. */
  get isWaiting(): boolean {
    if (this.#urgent.length > 0 || this.#regular.length > 0) return true;
    if (this.#isEnding) return false;
    return (this.#requests.length > 0 && this.#takesStreams()) || this.#nextWithData() !== null;
  }

  atOnce(bytes: Buffer): void {
    this.#urgent.push(bytes);
  }

  inTurn(say: Say): void {
    this.#regular.push(say);
  }

  /** With `isLast`, all queued frames other than GOAWAY and urgent ones are dropped. */
  goaway(say: Say, isLast: boolean): void {
    if (this.#isEnding) return;
    this.#goaways.add(say);
    this.#regular.push(say);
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
    if (this.#requests.length > 0 && this.#takesStreams()) return this.#requests.shift()!.headers();
    const stream = this.#nextWithData();
    if (stream === null) return null;
    this.#turn = stream.id;
    return this.#data(stream, written);
  }

  #takesStreams(): boolean {
    return this.#needs.streams.size - this.#requests.length < this.#needs.mostStreams();
  }

  #nextWithData(): Stream | null {
    let first: Stream | null = null;
    for (const stream of this.#needs.streams.values()) {
      if (!stream.isOpen || stream.isLocalOver) continue;
      const mayData = stream.hasData && this.window > 0 && stream.sendWindow > 0;
      if (!mayData && !(stream.isEnding && !stream.hasData)) continue;
      if (stream.id > this.#turn) return stream;
      first ??= stream;
    }
    return first;
  }

  get #mostBytes(): number {
    return this.#needs.remote.get(SETTING.maxFrameSize)!;
  }

  #data(stream: Stream, written: (() => void)[]): Buffer {
    const most = Math.min(this.window, stream.sendWindow, this.#mostBytes);
    const bytes = stream.take(Math.max(0, most), written);
    this.window -= bytes.length;
    stream.sendWindow -= bytes.length;
    const isEnd = stream.isEnding && !stream.hasData;
    if (isEnd && stream.hasTrailers) {
      stream.hasTrailers = false;
      // The stream has nothing to send until its trailers are provided.
      stream.isEnding = false;
      this.#needs.trailersDue(stream.id);
      return bytes.length === 0 ? Buffer.alloc(0) : frame(FRAME.data, 0, stream.id, bytes);
    }
    const sent = frame(FRAME.data, isEnd ? FLAG.endStream : 0, stream.id, bytes);
    if (isEnd) this.#needs.localOver(stream);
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
    if (isEnd) this.#needs.localOver(stream);
    return sent;
  }

  /** Splits a header block into frames that fit the peer's maximum frame size. */
  block(type: number, flags: number, stream: number, block: Buffer): Buffer {
    const most = this.#mostBytes;
    const frames: Buffer[] = [];
    for (let at = 0; at === 0 || at < block.length; at += most) {
      const isLast = at + most >= block.length;
      const isFirst = at === 0;
      frames.push(
        frame(
          isFirst ? type : FRAME.continuation,
          (isFirst ? flags : 0) | (isLast ? FLAG.endHeaders : 0),
          stream,
          block.subarray(at, at + most),
        ),
      );
    }
    return Buffer.concat(frames);
  }
}
