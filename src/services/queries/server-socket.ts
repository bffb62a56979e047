/** The part of a `net.Socket` that a query uses. */
interface Socket {
  on(event: 'data', listener: (bytes: Buffer) => void): unknown;
  on(event: 'error' | 'close', listener: (error: Error) => void): unknown;
  write(bytes: Buffer): unknown;
  destroy(): unknown;
}

/** An error that a server returned. `code` is the server's own, such as a SQLSTATE. */
export class QueryError extends Error {
  override readonly name = 'QueryError';
  readonly code: string;

  constructor(message: string, code: string) {
    super(message);
    this.code = code;
  }
}

/** A connection from which a protocol reads whole messages. */
export class ServerSocket {
  readonly #socket: Socket;
  #bytes: Buffer = Buffer.alloc(0);
  #error: Error | null = null;
  #wake: () => void = () => undefined;

  constructor(socket: Socket) {
    this.#socket = socket;
    socket.on('data', (bytes: Buffer) => {
      this.#bytes = Buffer.concat([this.#bytes, bytes]);
      this.#wake();
    });
    socket.on('error', (error) => {
      this.fail(error);
    });
    socket.on('close', () => {
      const error = new Error('the server closed the connection');
      this.fail(Object.assign(error, { code: 'ECONNRESET' }));
    });
  }

  write(...parts: readonly Uint8Array[]): void {
    this.#socket.write(Buffer.concat(parts));
  }

  /** `measure` returns the length of the message at `start`, or null if it cannot tell yet. */
  async read(measure: (start: Buffer) => number | null): Promise<Buffer> {
    for (;;) {
      const length = measure(this.#bytes) ?? Infinity;
      if (length <= this.#bytes.length) {
        const message = this.#bytes.subarray(0, length);
        this.#bytes = this.#bytes.subarray(length);
        return message;
      }
      if (this.#error !== null) throw this.#error;
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }

  fail(error: Error): void {
    this.#error ??= error;
    this.#wake();
  }

  close(): void {
    this.#socket.destroy();
  }
}
