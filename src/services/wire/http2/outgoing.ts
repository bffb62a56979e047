// What one end of an HTTP/2 connection has to say, in frames and in the order in which they go out (RFC 9113, 5.2 and 6).

import { FLAG, FRAME, SETTING, frame, type Settings } from './frames.ts';
import { HeaderEncoder } from './header-codec.ts';
import type { Header } from './header-table.ts';
import type { Stream } from './stream.ts';

/** Made when its turn comes; null: it has become void. */
type Say = () => Buffer | null;

export interface OutgoingNeeds {
  readonly streams: ReadonlyMap<number, Stream>;
  /** Settings of the other end. */
  readonly remote: ReadonlyMap<Settings[number][0], number>;
  /** How many streams of this end the other one takes at once. */
  mostStreams(): number;
  /** All data is sent: now the trailers are due. */
  trailersDue(stream: number): void;
  /** This end has said all there. */
  localOver(stream: Stream): void;
}

/** First what is urgent, then the rest in its order, then as many new streams as the other end takes, then data. */
export class Outgoing {
  readonly encoder = new HeaderEncoder();
  /** How much more data the other end takes in all. */
  window: number;
  readonly #needs: OutgoingNeeds;
  readonly #urgent: Buffer[] = [];
  #regular: Say[] = [];
  readonly #goaways = new Set<Say>();
  readonly #requests: { readonly stream: Stream; readonly headers: () => Buffer }[] = [];
  /** The last word is among what is to be sent: nothing but others like it goes before. */
  #isEnding = false;
  /** Where the next stream with data is looked for, so that each has its turn. */
  #turn = 0;

  constructor(window: number, needs: OutgoingNeeds) {
    this.window = window;
    this.#needs = needs;
  }

  /** Whether `take` has something to give. */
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

  /** `isLast`: nothing is said after it but others like it. */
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

  /** False: the other end has heard of the stream, or will. */
  withdraw(stream: Stream): boolean {
    const waiting = this.#requests.findIndex((request) => request.stream === stream);
    if (waiting >= 0) this.#requests.splice(waiting, 1);
    return waiting >= 0;
  }

  /** All that may be sent now. Call `written` when the socket has it. */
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
      // Until its trailers are there it has nothing to send.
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

  /** As many frames as the other end's limit makes of it. */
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
