import { Buffer } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

import { readMemoryFile } from '../output/no-files.ts';
import { EncodingError, TextStream } from './text-stream.ts';

/**
 * Decodes the bytes of a whole file. It accepts UTF-8 and UTF-16, with or without a byte-order
 * mark, and gzip.
 * @throws TextError with the line that contains invalid bytes.
 */
export function decodeText(bytes: Uint8Array): string {
  const raw = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const plain = isGzip(raw) ? gunzipSync(raw) : raw;
  try {
    const stream = new TextStream(plain);
    const text = stream.write(plain);
    return text.toString('utf8') + stream.end().toString('utf8');
  } catch (error) {
    if (error instanceof EncodingError) throw error.at(countLines(error.before));
    throw error;
  }
}

/**
 * Reads and decodes a text file.
 * @throws TextError like {@link decodeText}, or an error from `node:fs`.
 */
export function readTextFile(path: string | URL): string {
  const inMemory = typeof path === 'string' ? readMemoryFile(path) : undefined;
  return inMemory ?? decodeText(readFileSync(path));
}

export function isGzip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b;
}

/** Returns the number of the line on which `before` ends. */
function countLines(before: Buffer): number {
  let line = 1;
  for (let at = before.indexOf(0x0a); at >= 0; at = before.indexOf(0x0a, at + 1)) line++;
  return line;
}
