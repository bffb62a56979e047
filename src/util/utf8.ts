const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** Returns the length of a string in UTF-8 bytes, which is how servers measure it. */
export function byteLength(text: string): number {
  for (let at = 0; at < text.length; at += 1)
    if (text.charCodeAt(at) > 0x7f) return encoder.encode(text).length;
  return text.length;
}

/** Truncates a string to `maxBytes` of UTF-8. A character that is split becomes U+FFFD. */
export function truncateToBytes(text: string, maxBytes: number): string {
  // Each UTF-16 code unit takes at least one byte, so only the first `maxBytes` units need
  // encoding.
  return decoder.decode(encoder.encode(text.slice(0, maxBytes)).subarray(0, maxBytes));
}

/**
 * Compares strings by their UTF-8 bytes, which is code point order. JavaScript's `<` differs,
 * because it sorts surrogate pairs before U+E000 to U+FFFF.
 */
export function compareBytes(a: string, b: string): number {
  if (a === b) return 0;
  let at = 0;
  while (a.charCodeAt(at) === b.charCodeAt(at)) at += 1;
  if (at === a.length || at === b.length) return a.length - b.length;
  return rank(a.charCodeAt(at)) - rank(b.charCodeAt(at));
}

/** Maps a UTF-16 code unit to a sort key that puts surrogates last. */
function rank(unit: number): number {
  return unit >= 0xd800 && unit <= 0xdfff ? unit + 0x10000 : unit;
}
