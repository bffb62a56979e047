// HPACK header compression (RFC 7541). hpack.js is not used because it has been unmaintained since
// 2016 and offers only an asynchronous stream API.

import { HeaderTable, type Header } from './header-table.ts';
import { huffmanDecode, huffmanEncode, huffmanLength } from './huffman.ts';

const TABLE_BYTES = 4_096;

/**
 * Header field representations: the bit pattern of the first byte, and the size of its integer
 * prefix.
 */
const INDEXED = { first: 0x80, bits: 7 };
const INCREMENTAL_INDEXING = { first: 0x40, bits: 6 };
const RESIZE = { first: 0x20, bits: 5 };
const NEVER_INDEXED = { first: 0x10, bits: 4 };
const WITHOUT_INDEXING = { first: 0, bits: 4 };
const HUFFMAN = 0x80;
const MAX_SHIFT = 28;

/** These headers change with each message, so indexing them is pointless. */
const VOLATILE_HEADERS = new Set([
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
  const prefixMax = (1 << bits) - 1;
  if (number < prefixMax) {
    bytes.push(first | number);
    return;
  }
  bytes.push(first | prefixMax);
  let rest = number - prefixMax;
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

  /** Applies the peer's SETTINGS_HEADER_TABLE_SIZE. */
  resize(limit: number): void {
    const next = Math.min(limit, TABLE_BYTES);
    if (next === this.#table.limit) return;
    this.#table.limit = next;
    this.#isResized = true;
  }

  /** Headers named in `secret` are sent as never-indexed literals. */
  encode(headers: readonly Header[], secret: ReadonlySet<string> = new Set()): Buffer {
    const bytes: number[] = [];
    if (this.#isResized) putNumber(bytes, RESIZE, this.#table.limit);
    this.#isResized = false;
    for (const header of headers) {
      const [name, value] = header;
      const { index, isExact: isExact } = this.#table.find(header);
      const isSecret = secret.has(name);
      if (isExact && !isSecret) {
        putNumber(bytes, INDEXED, index);
        continue;
      }
      const isIndexed = !isSecret && !VOLATILE_HEADERS.has(name);
      const kind = isSecret ? NEVER_INDEXED : isIndexed ? INCREMENTAL_INDEXING : WITHOUT_INDEXING;
      putNumber(bytes, kind, index);
      if (index === 0) putText(bytes, name);
      putText(bytes, value);
      if (isIndexed) this.#table.add(header);
    }
    return Buffer.from(bytes);
  }
}

export interface DecodedHeaders {
  readonly headers: readonly Header[];
  /** Names of the headers that were sent as never-indexed literals. */
  readonly secret: readonly string[];
}

export class HeaderDecoder {
  /** The maximum dynamic table size that this endpoint has advertised. */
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
        if (limit > this.limit)
          throw new CompressionError('dynamic table size update exceeds the advertised limit');
        this.#table.limit = limit;
        continue;
      }
      const isIndexed = (first & INCREMENTAL_INDEXING.first) !== 0;
      const index = block.number(isIndexed ? INCREMENTAL_INDEXING.bits : WITHOUT_INDEXING.bits);
      const name = index === 0 ? block.text() : this.#at(index)[0];
      const header: Header = [name, block.text()];
      if (isIndexed) this.#table.add(header);
      else if ((first & NEVER_INDEXED.first) !== 0) secret.push(name);
      headers.push(header);
    }
    return { headers, secret };
  }

  #at(index: number): Header {
    const header = this.#table.at(index);
    if (header === undefined) throw new CompressionError(`invalid header table index ${index}`);
    return header;
  }
}

/** A sequential reader of a header block. */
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
    if (byte === undefined) throw new CompressionError('truncated header block');
    return byte;
  }

  number(bits: number): number {
    const prefixMax = (1 << bits) - 1;
    let number = this.peek() & prefixMax;
    this.#at += 1;
    if (number < prefixMax) return number;
    for (let shift = 0; ; shift += 7) {
      const byte = this.peek();
      this.#at += 1;
      if (shift > MAX_SHIFT) throw new CompressionError('integer is too large');
      number += (byte & 0x7f) * 2 ** shift;
      if (byte < 0x80) return number;
    }
  }

  text(): string {
    const isHuffman = (this.peek() & HUFFMAN) !== 0;
    const length = this.number(7);
    const end = this.#at + length;
    if (end > this.#bytes.length) throw new CompressionError('truncated string literal');
    const sent = this.#bytes.subarray(this.#at, end);
    this.#at = end;
    const text = isHuffman ? huffmanDecode(sent) : Buffer.from(sent);
    if (text === null) throw new CompressionError('invalid Huffman encoding');
    return text.toString('latin1');
  }
}
