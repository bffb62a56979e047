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
