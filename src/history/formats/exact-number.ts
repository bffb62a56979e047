const ZERO = 0x30;
const NINE = 0x39;
/** So many digits fit into a small integer, with which processors are faster. */
const SMALL_DIGITS = 9;

/** Behind the digits that begin at `start`, or behind as many of them as a small integer has. */
export function digitsEnd(text: string, start: number): number {
  const limit = Math.min(text.length, start + SMALL_DIGITS);
  let end = start;
  while (end < limit && text.charCodeAt(end) >= ZERO && text.charCodeAt(end) <= NINE) end++;
  return end;
}

/** The number that the digits in `text[start, end)` write. */
export function integerOf(text: string, start: number, end: number): number {
  let integer = 0;
  for (let at = start; at < end; at++) integer = integer * 10 + text.charCodeAt(at) - ZERO;
  return integer;
}

/** Every decimal with so many digits survives as a double. */
const DOUBLE_DIGITS = 15;

/**
 * The number that `text` writes, such that different numbers stay different: a bigint where a double is no longer exact, and
 * the digits themselves where a fraction has more of them than a double.
 */
export function exactNumber(text: string): number | bigint | string {
  const value = Number(text);
  if (text.length <= DOUBLE_DIGITS) return value;
  if (/^[+-]?\d+$/.test(text)) return Number.isSafeInteger(value) ? value : BigInt(text);
  const digits = text
    .replace(/e.*$/i, '')
    .replace(/[^\d]/g, '')
    .replace(/^0+|0+$/g, '');
  // Up to 17 digits is how programs print a double; what is longer is a decimal of its own.
  return digits.length <= DOUBLE_DIGITS + 2 || !Number.isFinite(value) ? value : text;
}
