import type { Reply } from './reply.ts';

/** Range of Redis' signed 64-bit integers. */
export const MAX_INTEGER = 9_223_372_036_854_775_807n;
export const MIN_INTEGER = -9_223_372_036_854_775_808n;

/**
 * Parses a signed 64-bit integer as Redis does: no plus sign, leading zero or spaces. Returns null
 * if invalid.
 */
export function parseInteger(text: string): bigint | null {
  if (!/^(0|-?[1-9]\d{0,18})$/.test(text)) return null;
  const value = BigInt(text);
  return value > MAX_INTEGER || value < MIN_INTEGER ? null : value;
}

/**
 * Fast path of {@link parseInteger} that avoids a bigint. Returns null unless the text is unsigned
 * and has at most nine digits.
 */
export function parseSmallInteger(text: string): number | null {
  if (text.length === 0 || text.length > 9 || (text.length > 1 && text[0] === '0')) return null;
  let value = 0;
  for (let i = 0; i < text.length; i += 1) {
    const digit = text.charCodeAt(i) - 0x30;
    if (digit < 0 || digit > 9) return null;
    value = 10 * value + digit;
  }
  return value;
}

export function isInteger(text: string): boolean {
  return parseInteger(text) !== null;
}

/** Creates an integer reply: a number if that is exact, and otherwise a string of digits. */
export function integerReply(value: bigint): Reply {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : { integer: String(value) };
}

/**
 * Casts a double to a 64-bit integer as C does on x86: a value out of range becomes the minimum.
 */
export function castToInteger(number: number): bigint {
  if (!Number.isFinite(number)) return MIN_INTEGER;
  const whole = BigInt(Math.trunc(number));
  return whole > MAX_INTEGER || whole < MIN_INTEGER ? MIN_INTEGER : whole;
}
