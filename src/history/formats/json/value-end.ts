import type { Buffer } from 'node:buffer';

const SPACE = 0x20;
const QUOTE = 0x22;
const BACKSLASH = 0x5c;

/**
 * Where the JSON value ends that begins at `at`, or -1 when it has to be parsed to tell: when a string in it has escapes, or
 * the line ends first. Whatever stands between brackets is not looked at any closer.
 */
export function valueEnd(bytes: Buffer, at: number): number {
  const first = bytes[at]!;
  if (first === QUOTE) return stringEnd(bytes, at);
  const nests = first === 0x5b || first === 0x7b;
  let depth = 0;
  for (let i = at; i < bytes.length; i++) {
    const c = bytes[i]!;
    if (c === QUOTE) {
      i = stringEnd(bytes, i) - 1;
      if (i < 0) return -1;
    } else if (c === 0x5b || c === 0x7b) depth++;
    else if (c === 0x5d || c === 0x7d) {
      if (depth === 0) return i;
      if (--depth === 0 && nests) return i + 1;
    } else if (c < SPACE) return -1;
    else if (!nests && (c === 0x2c || c === SPACE)) return i;
  }
  return -1;
}

/** Behind the closing quote of the string that begins at `at`; -1 for one with escapes. */
export function stringEnd(bytes: Buffer, at: number): number {
  for (let i = at + 1; i < bytes.length; i++) {
    const c = bytes[i]!;
    if (c === QUOTE) return i + 1;
    if (c === BACKSLASH || c < SPACE) return -1;
  }
  return -1;
}
