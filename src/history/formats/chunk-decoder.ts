// Valid UTF-8 bypasses the decoder, which would add a third to the time of checking JSON Lines.

import { Buffer, isUtf8 } from 'node:buffer';
import { TextDecoder } from 'node:util';

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

import { TextError } from '../../util/index.ts';

const CR = 0x0d;
const LF = 0x0a;

/** The streaming form of `decodeText`. It returns whole characters, in UTF-8. */
export class ChunkDecoder {
  readonly #hasMark: boolean;
  readonly #decoder: TextDecoder;
  /** A CR at the end of a chunk is held back, because an LF may follow it. */
  #holdsCr = false;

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
   * An empty chunk ends the file. A lone CR becomes an LF in place, because readers look only for
   * LF: a comment would otherwise hide the events after it.
   * @throws TextError whose line counts from the start of the chunk.
   */
  decode(chunk: Buffer): Buffer {
    let text = this.#toUtf8(chunk);
    if (this.#holdsCr) text = Buffer.concat([Buffer.of(CR), text]);
    this.#holdsCr = chunk.length > 0 && text.at(-1) === CR;
    if (this.#holdsCr) text = text.subarray(0, -1);
    for (let at = text.indexOf(CR); at >= 0; at = text.indexOf(CR, at + 1))
      if (text[at + 1] !== LF) text[at] = LF;
    return text;
  }

  #toUtf8(chunk: Buffer): Buffer {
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
