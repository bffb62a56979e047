import type * as nodeFs from 'node:fs';

import type { StreamWrap } from './http2-binding.ts';
import type { StreamWrites } from './stream-writes.ts';
import { getErrorNumber } from './uv.ts';

const CHUNK_BYTES = 65_536;
const TO_THE_END = -1;

/** A range of an open file that is piped into an HTTP/2 stream. */
class FileHandle {
  onread: (() => void) | null = null;
  readonly #fs: typeof nodeFs;
  readonly fd: number;
  #at: number | null;
  #remaining: number;

  constructor(fs: typeof nodeFs, fd: number, offset = 0, length = TO_THE_END) {
    this.#fs = fs;
    this.fd = fd;
    this.#at = offset < 0 ? null : offset;
    this.#remaining = length < 0 ? Infinity : length;
  }

  /** Reads the next chunk. An empty buffer means the end of the range. */
  read(callback: (error: Error | null, bytes: Buffer) => void): void {
    const bytes = Buffer.alloc(Math.min(CHUNK_BYTES, this.#remaining));
    if (bytes.length === 0) {
      callback(null, bytes);
      return;
    }
    this.#fs.read(this.fd, bytes, 0, bytes.length, this.#at, (error, count) => {
      if (this.#at !== null) this.#at += count;
      this.#remaining -= count;
      callback(error, bytes.subarray(0, count));
    });
  }

  releaseFD(): number {
    return this.fd;
  }

  close(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#fs.close(this.fd, (error) => {
        if (error == null) resolve();
        else reject(error);
      });
    });
  }
}

interface Sink extends StreamWrites {
  shutdown(): number;
}

/** Implements the bindings that `respondWithFile` needs. */
export function createHttp2FileBindings(
  fs: () => typeof nodeFs,
  { streamBaseState: state, WriteWrap, kReadBytesOrError }: StreamWrap,
): { readonly fs: object; readonly stream_pipe: object } {
  class StreamPipe {
    onunpipe: (() => void) | null = null;
    readonly source: FileHandle;
    readonly sink: Sink;

    constructor(source: FileHandle, sink: Sink) {
      this.source = source;
      this.sink = sink;
    }

    start(): void {
      this.source.read((error, bytes) => {
        if (error === null && bytes.length > 0) {
          const request = new WriteWrap();
          request.oncomplete = (status) => {
            if (status === 0) this.start();
            else this.onunpipe?.();
          };
          this.sink.writeBuffer(request, bytes);
          return;
        }
        state[kReadBytesOrError] = getErrorNumber(error === null ? 'EOF' : 'EIO');
        this.source.onread?.();
        this.sink.shutdown();
        this.onunpipe?.();
      });
    }
  }

  return {
    // `internal/net` uses `writeBuffer` to write to a socket synchronously.
    fs: {
      writeBuffer: () => undefined,
      FileHandle: class extends FileHandle {
        constructor(fd: number, offset?: number, length?: number) {
          super(fs(), fd, offset, length);
        }
      },
    },
    stream_pipe: { StreamPipe },
  };
}
