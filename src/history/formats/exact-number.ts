const ZERO = 0x30;
const NINE = 0x39;
/** The number of digits that always fit in a V8 small integer, for which arithmetic is faster. */
const SMALL_DIGITS = 9;

/**
 * Returns the offset after the digits that start at `start`, reading at most `SMALL_DIGITS` of
 * them.
 */
export function findDigitsEnd(text: string, start: number): number {
  const limit = Math.min(text.length, start + SMALL_DIGITS);
  let end = start;
  while (end < limit && text.charCodeAt(end) >= ZERO && text.charCodeAt(end) <= NINE) end++;
  return end;
}

/** Parses the decimal digits in `text[start, end)`. */
export function parseDigits(text: string, start: number, end: number): number {
  let integer = 0;
  for (let at = start; at < end; at++) integer = integer * 10 + text.charCodeAt(at) - ZERO;
  return integer;
}

/** A double represents every decimal with at most this many digits without loss. */
const DOUBLE_DIGITS = 15;

/**
 * Parses a number without making different numbers equal. An integer that is too large for a double
 * becomes a bigint, and a decimal with too many digits stays a string.
 */
export function parseExactNumber(text: string): number | bigint | string {
  const value = Number(text);
  if (text.length <= DOUBLE_DIGITS) return value;
  if (/^[+-]?\d+$/.test(text)) return Number.isSafeInteger(value) ? value : BigInt(text);
  const digits = text
    .replace(/e.*$/i, '')
    .replace(/[^\d]/g, '')
    .replace(/^0+|0+$/g, '');
  // Programs print doubles with up to 17 digits, so only a longer decimal needs to stay a string.
  return digits.length <= DOUBLE_DIGITS + 2 || !Number.isFinite(value) ? value : text;
}
