const BYTES: readonly string[] = Array.from({ length: 256 }, (_, byte) =>
  byte.toString(16).padStart(2, '0'),
);

/**
 * Formats a 32-bit word as eight hexadecimal digits. It uses a table, because `toString(16)` is
 * slow above 31 bits.
 */
export function toHex32(word: number): string {
  const high = BYTES[word >>> 24]! + BYTES[(word >>> 16) & 0xff]!;
  return high + BYTES[(word >>> 8) & 0xff]! + BYTES[word & 0xff]!;
}
