import type { Socket } from 'node:net';

/** An error that a server returned. `code` is the server's own, such as a SQLSTATE. */
export class QueryError extends Error {
  override readonly name = 'QueryError';
  readonly code: string;

  constructor(message: string, code: string) {
    super(message);
    this.code = code;
  }
}

/** A connection from which a protocol reads exact numbers of bytes. */
export class ServerSocket {
  readonly #socket: Socket;
  #bytes: Buffer = Buffer.alloc(0);
  #error: Error | null = null;
  #wake: () => void = () => undefined;

  constructor(socket: Socket) {
    this.#socket = socket;
    socket.setNoDelay();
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

  async read(length: number): Promise<Buffer> {
    while (this.#bytes.length < length) await this.#receive();
    const bytes = this.#bytes.subarray(0, length);
    this.#bytes = this.#bytes.subarray(length);
    return bytes;
  }

  /** Reads a line that ends in CRLF, and returns it without that. */
  async readLine(): Promise<string> {
    while (!this.#bytes.includes('\r\n')) await this.#receive();
    return (await this.read(this.#bytes.indexOf('\r\n') + 2)).toString().slice(0, -2);
  }

  fail(error: Error): void {
    this.#error ??= error;
    this.#wake();
  }

  close(): void {
    this.#socket.destroy();
  }

  async #receive(): Promise<void> {
    if (this.#error !== null) throw this.#error;
    await new Promise<void>((resolve) => (this.#wake = resolve));
  }
}
