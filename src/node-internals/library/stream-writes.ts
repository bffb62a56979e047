/** What Node's JavaScript hands over with a call that is answered later. */
export interface Request {
  oncomplete(
    this: Request,
    status: number,
    handle: unknown,
    error?: unknown,
    ...rest: unknown[]
  ): void;
}

const IS_TEXT = ['latin1', 'utf8', 'ascii', 'ucs2'] as const;

/** The ways in which Node's JavaScript writes to a stream of its C++: all end in bytes. */
export abstract class StreamWrites {
  /** Newer versions of Node hand over no request: they get one back, if the answer comes later. */
  abstract writeBuffer(given: Request | null, bytes: Uint8Array): number | Request;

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

for (const encoding of IS_TEXT)
  Object.defineProperty(
    StreamWrites.prototype,
    `write${encoding[0]!.toUpperCase()}${encoding.slice(1)}String`,
    {
      value(this: StreamWrites, request: Request | null, text: string) {
        return this.writeBuffer(request, Buffer.from(text, encoding));
      },
    },
  );
