// Text is UTF-8, unless a byte-order mark says that it is UTF-16. The mark is removed.

import { readFileSync } from 'node:fs';
import { TextDecoder } from 'node:util';

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

import { readMemoryFile } from '../output/no-files.ts';

const SHOWN_CHARACTERS = 24;

/** Thrown when a file is not valid text. */
export class TextError extends Error {
  /** The line number, starting at 1. */
  readonly line: number;
  readonly problem: string;
  readonly expected = 'text in UTF-8, or in UTF-16 with a byte-order mark';
  readonly fix = 'Check that this is the right file, and save it as UTF-8.';

  /** `bytes` are those that a decoder for `encoding` has rejected. */
  constructor(bytes: Uint8Array, encoding: string) {
    super();
    // A chunk of a stream may start inside a valid character.
    const text = new TextDecoder(encoding).decode(bytes);
    const lines = text.slice(0, text.search(/[^\ufffd]\ufffd/) + 1).split('\n');
    const before = lines.at(-1)!.slice(-SHOWN_CHARACTERS);
    const place =
      before === '' ? 'the start of the line' : `the text after ${JSON.stringify(before)}`;
    this.name = 'TextError';
    this.line = lines.length;
    this.problem = `${place} is not valid ${encoding.toUpperCase()}`;
    this.message = `line ${this.line}: ${this.problem}; expected ${this.expected}. ${this.fix}`;
  }
}

/**
 * Decodes a whole file. Replacing invalid bytes could make two different values equal.
 * @throws TextError with the line that contains invalid bytes.
 */
export function decodeText(bytes: Uint8Array): string {
  const encoding = getBOMEncoding(bytes) ?? 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new TextError(bytes, encoding);
  }
}

/** Replaces invalid bytes, as Node.js does in source files. The bytes may end inside a character. */
export function decodeLeniently(bytes: Uint8Array): string {
  return new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8').decode(bytes);
}

/**
 * Reads and decodes a text file.
 * @throws TextError like {@link decodeText}, or an error from `node:fs`.
 */
export function readTextFile(path: string | URL): string {
  const inMemory = typeof path === 'string' ? readMemoryFile(path) : undefined;
  return inMemory ?? decodeText(readFileSync(path));
}
