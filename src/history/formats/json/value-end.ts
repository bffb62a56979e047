import type { Buffer } from 'node:buffer';

const SPACE = 0x20;
const QUOTE = 0x22;
const BACKSLASH = 0x5c;

/**
 * Returns the offset after the JSON value that starts at `at`, without validating it. Returns -1 if
 * it contains an escape or the line ends first.
 */
export function findValueEnd(bytes: Buffer, at: number): number {
  const first = bytes[at]!;
  if (first === QUOTE) return findStringEnd(bytes, at);
  const nests = first === 0x5b || first === 0x7b;
  let depth = 0;
  for (let i = at; i < bytes.length; i++) {
    const c = bytes[i]!;
    if (c === QUOTE) {
      i = findStringEnd(bytes, i) - 1;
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

/**
 * Returns the offset after the string that starts at `at`, or -1 if it contains an escape or is not
 * terminated.
 */
export function findStringEnd(bytes: Buffer, at: number): number {
  for (let i = at + 1; i < bytes.length; i++) {
    const c = bytes[i]!;
    if (c === QUOTE) return i + 1;
    if (c === BACKSLASH || c < SPACE) return -1;
  }
  return -1;
}
