/** The request object that the Node.js library passes to an asynchronous binding call. */
export interface Request {
  oncomplete(
    this: Request,
    status: number,
    handle: unknown,
    error?: unknown,
    ...rest: unknown[]
  ): void;
}

const TEXT_ENCODINGS = ['latin1', 'utf8', 'ascii', 'ucs2'] as const;

/**
 * The write methods of a native stream handle. They all convert their input to bytes and call
 * `writeBuffer`.
 */
export abstract class StreamWrites {
  /**
   * Newer Node.js releases pass no request, and expect one back if the write completes
   * asynchronously.
   */
  abstract writeBuffer(existingRequest: Request | null, bytes: Uint8Array): number | Request;

  writev(
    request: Request | null,
    chunks: readonly unknown[],
    allBuffers: boolean,
  ): number | Request {
    if (allBuffers) return this.writeBuffer(request, Buffer.concat(chunks as Uint8Array[]));
    const parts = chunks.flatMap((chunk, index) => {
      if (index % 2 === 1) return [];
      return typeof chunk === 'string'
        ? [Buffer.from(chunk, chunks[index + 1] as BufferEncoding)]
        : [chunk as Uint8Array];
    });
    return this.writeBuffer(request, Buffer.concat(parts));
  }
}

for (const encoding of TEXT_ENCODINGS)
  Object.defineProperty(
    StreamWrites.prototype,
    `write${encoding[0]!.toUpperCase()}${encoding.slice(1)}String`,
    {
      value(this: StreamWrites, request: Request | null, text: string) {
        return this.writeBuffer(request, Buffer.from(text, encoding));
      },
    },
  );
