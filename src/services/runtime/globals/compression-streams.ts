import { Duplex } from 'node:stream';
import type * as nodeZlib from 'node:zlib';

type Zlib = typeof nodeZlib;
type Make = (zlib: Zlib) => Duplex;

const COMPRESS: Readonly<Record<string, Make>> = {
  deflate: (zlib) => zlib.createDeflate(),
  'deflate-raw': (zlib) => zlib.createDeflateRaw(),
  gzip: (zlib) => zlib.createGzip(),
  brotli: (zlib) => zlib.createBrotliCompress(),
};

const DECOMPRESS: Readonly<Record<string, Make>> = {
  deflate: (zlib) => zlib.createInflate(),
  'deflate-raw': (zlib) => zlib.createInflateRaw(),
  gzip: (zlib) => zlib.createGunzip(),
  brotli: (zlib) => zlib.createBrotliDecompress(),
};

/** Defines `CompressionStream` and `DecompressionStream` on top of the process's `zlib` module. */
export function defineCompressionStreams(zlib: () => Zlib): Readonly<Record<string, unknown>> {
  const createStreams = (formats: Readonly<Record<string, Make>>, format: string): object => {
    const make = formats[format];
    if (make === undefined)
      throw Object.assign(
        new TypeError(`The argument 'format' must be one of: ${Object.keys(formats).join(', ')}`),
        { code: 'ERR_INVALID_ARG_VALUE' },
      );
    return Duplex.toWeb(make(zlib()));
  };
  class Pair {
    readonly #streams: { readable?: unknown; writable?: unknown };

    constructor(streams: object) {
      this.#streams = streams;
    }

    get readable(): unknown {
      return this.#streams.readable;
    }

    get writable(): unknown {
      return this.#streams.writable;
    }
  }
  return {
    CompressionStream: class CompressionStream extends Pair {
      constructor(format: string) {
        super(createStreams(COMPRESS, format));
      }
    },
    DecompressionStream: class DecompressionStream extends Pair {
      constructor(format: string) {
        super(createStreams(DECOMPRESS, format));
      }
    },
  };
}
