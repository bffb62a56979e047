import { Buffer } from 'node:buffer';
import { gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeText } from '../../../src/util/text/decode-text.ts';
import { TextStream } from '../../../src/util/text/text-stream.ts';
import { matchMessage } from '../../message.ts';

const swapped = (text: string): Buffer => Buffer.from(text, 'utf16le').swap16();
/** The supported encodings. */
const ENCODINGS: readonly [name: string, encode: (text: string) => Buffer][] = [
  ['UTF-8', (text) => Buffer.from(text)],
  ['UTF-8 with mark', (text) => Buffer.from(`\ufeff${text}`)],
  ['UTF-16LE', (text) => Buffer.from(text, 'utf16le')],
  ['UTF-16LE with mark', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['UTF-16BE', (text) => swapped(text)],
  ['UTF-16BE with mark', (text) => swapped(`\ufeff${text}`)],
];

function inChunks(bytes: Buffer, sizes: readonly number[]): string {
  const stream = new TextStream(bytes);
  const parts: Buffer[] = [];
  let at = 0;
  for (let i = 0; at < bytes.length; i++) {
    const size = sizes[i % sizes.length]!;
    parts.push(Buffer.from(stream.write(Buffer.from(bytes.subarray(at, at + size)))));
    at += size;
  }
  return Buffer.concat([...parts, stream.end()]).toString('utf8');
}

describe('decoding a file', () => {
  it.each(ENCODINGS)('gives the same text for %s, wherever the chunks are cut', (_, encode) => {
    const text = fc
      .string({ unit: 'binary', maxLength: 40 })
      .map((s) => `{}${s}`.replaceAll('\r', ''));
    fc.assert(
      fc.property(text, fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1 }), (s, sizes) => {
        expect(inChunks(encode(s), sizes)).toBe(s);
        expect(decodeText(encode(s))).toBe(s);
      }),
      { numRuns: 300 },
    );
  });

  it('accepts gzip', () => {
    expect(decodeText(gzipSync(swapped('\ufeffé')))).toBe('é');
  });

  it.each(ENCODINGS)('converts lone carriage returns to newlines in %s', (_, encode) => {
    expect(decodeText(encode('a\rb\rc\r'))).toBe('a\nb\nc\n');
    expect(decodeText(encode('a\r\nb\r\n'))).toBe('a\r\nb\r\n');
    // The first chunk must contain a lone CR. Later chunks may end anywhere.
    expect(inChunks(encode('\ufeffa\rb\r\nc\rd\r\n'.slice(1)), [8, 1, 1, 3])).toBe(
      'a\nb\r\nc\nd\r\n',
    );
  });

  it('rejects invalid UTF-8 with its line', () => {
    const latin1 = Buffer.from('one\ntwo caf\xe9\nthree\n', 'latin1');
    expect(() => decodeText(latin1)).toThrow(
      matchMessage('line 2', '0xe9', '"two caf"', 'UTF-8', 'iconv'),
    );
    expect(() => decodeText(Buffer.from('caf\xe9', 'latin1'))).toThrow(
      matchMessage('line 1', '0xe9'),
    );
    expect(() => decodeText(Buffer.from([0x61, 0xed, 0xa0, 0x80]))).toThrow(
      matchMessage('line 1', '0xed'),
    );
  });

  it('rejects truncated or invalid UTF-16', () => {
    const text = Buffer.from('\ufeffa\nb', 'utf16le');
    expect(() => decodeText(text.subarray(0, text.length - 1))).toThrow(/^line \d: .*UTF-16LE/);
    const lone = Buffer.concat([text, Buffer.from([0x00, 0xd8, 0x61, 0x00])]);
    expect(() => decodeText(lone)).toThrow(/^line 2: .*UTF-16LE/);
  });

  it.each([
    ['a zip archive', Buffer.from('PK\x03\x04...')],
    ['zstd', Buffer.from([0x28, 0xb5, 0x2f, 0xfd, 0, 0])],
    ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0])],
    ["Jepsen's binary test file", Buffer.from('JEPSEN\0\0')],
  ])('rejects %s', (name, bytes) => {
    expect(() => decodeText(bytes)).toThrow(name);
  });
});
