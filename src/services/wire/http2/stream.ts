/** Bytes that wait to be sent. */
interface Waiting {
  bytes: Uint8Array;
  /** All of them are with the socket, or never will be. */
  readonly written: (isSent: boolean) => void;
}

/** What one end of a connection knows of one stream. */
export class Stream {
  readonly id: number;
  /** How much more the other end takes. */
  sendWindow: number;
  /** How much has come that nobody has taken, or that the other end has not been told of. */
  unread = 0;
  /** This end has said all, or the other one. */
  isLocalOver = false;
  isRemoteOver = false;
  /** Headers of the other end have come: those that follow are trailers. */
  hasHeaders = false;
  /** Its first headers are sent. */
  isOpen = false;
  /** No more is written. */
  isEnding = false;
  /** Headers follow the data. */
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

  /** At most so many bytes. What is through with them is told by `written`, when they are on the socket. */
  take(most: number, written: (() => void)[]): Buffer {
    const parts: Uint8Array[] = [];
    let room = most;
    while (this.#waiting.length > 0) {
      const next = this.#waiting[0]!;
      const part = next.bytes.subarray(0, room);
      parts.push(part);
      room -= part.length;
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

  /** Nothing of it will be sent any more. */
  drop(): void {
    for (const { written } of this.#waiting.splice(0)) written(false);
  }
}
