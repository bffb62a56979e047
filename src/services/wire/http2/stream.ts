/** A chunk that is queued for sending. */
interface Waiting {
  bytes: Uint8Array;
  /**
   * Called once the socket has accepted the whole chunk, or with false if it will never be sent.
   */
  readonly written: (isSent: boolean) => void;
}

/** The state of one HTTP/2 stream at one endpoint. */
export class Stream {
  readonly id: number;
  /** The stream's flow control window for sending. */
  sendWindow: number;
  /** Bytes consumed since the last WINDOW_UPDATE for this stream. */
  unread = 0;
  /** True once this endpoint has ended the stream. `isRemoteEnded` is the same for the peer. */
  isLocalEnded = false;
  isRemoteEnded = false;
  /** True once the peer's headers have arrived. Any later block contains trailers. */
  hasHeaders = false;
  /** True once the initial headers have been sent. */
  isOpen = false;
  /** True once the application has finished writing. */
  isEnding = false;
  /** True if trailers follow the data. */
  hasTrailers = false;
  readonly #waiting: Waiting[] = [];

  constructor(id: number, sendWindow: number) {
    this.id = id;
    this.sendWindow = sendWindow;
  }

  write(bytes: Uint8Array, written: (isSent: boolean) => void): void {
    this.#waiting.push({ bytes, written });
  }

  get hasData(): boolean {
    return this.#waiting.length > 0;
  }

  /**
   * Takes at most `maxBytes` of data, and appends the callbacks of completed chunks to `written`.
   */
  take(maxBytes: number, written: (() => void)[]): Buffer {
    const parts: Uint8Array[] = [];
    let remaining = maxBytes;
    while (this.#waiting.length > 0) {
      const next = this.#waiting[0]!;
      const part = next.bytes.subarray(0, remaining);
      parts.push(part);
      remaining -= part.length;
      if (part.length < next.bytes.length) {
        next.bytes = next.bytes.subarray(part.length);
        break;
      }
      this.#waiting.shift();
      written.push(() => {
        next.written(true);
      });
    }
    return Buffer.concat(parts);
  }

  /** Discards all queued data. */
  drop(): void {
    for (const { written } of this.#waiting.splice(0)) written(false);
  }
}
