// HPACK: headers as HTTP/2 sends them (RFC 7541).
// Not hpack.js: it has been unmaintained since 2016, and it only offers an asynchronous stream API.

import { HeaderTable, type Header } from './header-table.ts';
import { huffmanDecode, huffmanEncode, huffmanLength } from './huffman.ts';

const TABLE_BYTES = 4_096;

/** The kinds of entries: their first bits, and how many bits of the first byte are left for a number. */
const INDEXED = { first: 0x80, bits: 7 };
const REMEMBERED = { first: 0x40, bits: 6 };
const RESIZE = { first: 0x20, bits: 5 };
const NEVER_REMEMBERED = { first: 0x10, bits: 4 };
const NOT_REMEMBERED = { first: 0, bits: 4 };
const HUFFMAN = 0x80;
const LARGEST_SHIFT = 28;

/** They differ each time, so that nobody gains when they are remembered. */
const CHANGING = new Set([
  ':path',
  'age',
  'content-length',
  'etag',
  'if-modified-since',
  'if-none-match',
  'location',
  'set-cookie',
]);

export class CompressionError extends Error {}

function putNumber(bytes: number[], { first, bits }: typeof INDEXED, number: number): void {
  const most = (1 << bits) - 1;
  if (number < most) {
    bytes.push(first | number);
    return;
  }
  bytes.push(first | most);
  let rest = number - most;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes.push((rest % 0x80) | 0x80);
  bytes.push(rest);
}

function putText(bytes: number[], text: string): void {
  const plain = Buffer.from(text, 'latin1');
  const isShorter = huffmanLength(plain) < plain.length;
  const sent = isShorter ? huffmanEncode(plain) : plain;
  putNumber(bytes, { first: isShorter ? HUFFMAN : 0, bits: 7 }, sent.length);
  for (const byte of sent) bytes.push(byte);
}

export class HeaderEncoder {
  readonly #table = new HeaderTable(TABLE_BYTES);
  #isResized = false;

  get bytes(): number {
    return this.#table.bytes;
  }

  /** The other end has said how much it remembers. */
  resize(limit: number): void {
    const next = Math.min(limit, TABLE_BYTES);
    if (next === this.#table.limit) return;
    this.#table.limit = next;
    this.#isResized = true;
  }

  /** `secret`: names whose values nobody on the way may remember. */
  encode(headers: readonly Header[], secret: ReadonlySet<string> = new Set()): Buffer {
    const bytes: number[] = [];
    if (this.#isResized) putNumber(bytes, RESIZE, this.#table.limit);
    this.#isResized = false;
    for (const header of headers) {
      const [name, value] = header;
      const { index, isWhole } = this.#table.find(header);
      const isSecret = secret.has(name);
      if (isWhole && !isSecret) {
        putNumber(bytes, INDEXED, index);
        continue;
      }
      const isRemembered = !isSecret && !CHANGING.has(name);
      const kind = isSecret ? NEVER_REMEMBERED : isRemembered ? REMEMBERED : NOT_REMEMBERED;
      putNumber(bytes, kind, index);
      if (index === 0) putText(bytes, name);
      putText(bytes, value);
      if (isRemembered) this.#table.add(header);
    }
    return Buffer.from(bytes);
  }
}

export interface DecodedHeaders {
  readonly headers: readonly Header[];
  /** Names of those that were sent as never to be remembered. */
  readonly secret: readonly string[];
}

export class HeaderDecoder {
  /** What this end has promised to remember. */
  limit = TABLE_BYTES;
  readonly #table = new HeaderTable(TABLE_BYTES);

  get bytes(): number {
    return this.#table.bytes;
  }

  decode(bytes: Uint8Array): DecodedHeaders {
    const headers: Header[] = [];
    const secret: string[] = [];
    const block = new Block(bytes);
    while (!block.isAtEnd) {
      const first = block.peek();
      if ((first & INDEXED.first) !== 0) {
        headers.push(this.#at(block.number(INDEXED.bits)));
        continue;
      }
      if ((first & 0xe0) === RESIZE.first) {
        const limit = block.number(RESIZE.bits);
        if (limit > this.limit) throw new CompressionError('the table is larger than agreed');
        this.#table.limit = limit;
        continue;
      }
      const isRemembered = (first & REMEMBERED.first) !== 0;
      const index = block.number(isRemembered ? REMEMBERED.bits : NOT_REMEMBERED.bits);
      const name = index === 0 ? block.text() : this.#at(index)[0];
      const header: Header = [name, block.text()];
      if (isRemembered) this.#table.add(header);
      else if ((first & NEVER_REMEMBERED.first) !== 0) secret.push(name);
      headers.push(header);
    }
    return { headers, secret };
  }

  #at(index: number): Header {
    const header = this.#table.at(index);
    if (header === undefined) throw new CompressionError(`no header ${index}`);
    return header;
  }
}

/** The bytes of a block of headers, read from its beginning. */
class Block {
  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#bytes.length;
  }

  peek(): number {
    const byte = this.#bytes[this.#at];
    if (byte === undefined) throw new CompressionError('the headers break off');
    return byte;
  }

  number(bits: number): number {
    const most = (1 << bits) - 1;
    let number = this.peek() & most;
    this.#at += 1;
    if (number < most) return number;
    for (let shift = 0; ; shift += 7) {
      const byte = this.peek();
      this.#at += 1;
      if (shift > LARGEST_SHIFT) throw new CompressionError('a number is too large');
      number += (byte & 0x7f) * 2 ** shift;
      if (byte < 0x80) return number;
    }
  }

  text(): string {
    const isHuffman = (this.peek() & HUFFMAN) !== 0;
    const length = this.number(7);
    const end = this.#at + length;
    if (end > this.#bytes.length) throw new CompressionError('a text breaks off');
    const sent = this.#bytes.subarray(this.#at, end);
    this.#at = end;
    const text = isHuffman ? huffmanDecode(sent) : Buffer.from(sent);
    if (text === null) throw new CompressionError('a text has no end');
    return text.toString('latin1');
  }
}
