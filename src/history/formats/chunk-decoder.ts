// Valid UTF-8 bypasses the decoder, which would add a third to the time of checking JSON Lines.

import { Buffer, isUtf8 } from 'node:buffer';
import { TextDecoder } from 'node:util';

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

import { TextError } from '../../util/index.ts';

/** The streaming form of `decodeText`. It returns whole characters, in UTF-8. */
export class ChunkDecoder {
  readonly #hasMark: boolean;
  readonly #decoder: TextDecoder;

  /** `head` is the start of the file. The caller must also pass it to {@link decode}. */
  constructor(head: Buffer) {
    const encoding = getBOMEncoding(head);
    this.#hasMark = encoding !== null;
    this.#decoder = new TextDecoder(encoding ?? 'utf-8', {
      fatal: true,
      ignoreBOM: !this.#hasMark,
    });
  }

  /**
   * An empty chunk ends the file.
   * @throws TextError whose line counts from the start of the chunk.
   */
  decode(chunk: Buffer): Buffer {
    try {
      if (this.#hasMark || !isUtf8(chunk))
        return Buffer.from(this.#decoder.decode(chunk, { stream: chunk.length > 0 }));
      // Throws if the previous chunk ended inside a character.
      this.#decoder.decode();
      return chunk;
    } catch {
      throw new TextError(chunk, this.#decoder.encoding);
    }
  }
}
