// IEEE 754-2008 decimal128 in the binary integer encoding, as BSON stores it.
import { notSimulated } from './errors.ts';

const DIGITS = 34;
const BIAS = 6176;
const MAX_EXPONENT = 6111;

/** The number `coefficient * 10 ** exponent`. Trailing zeros are kept, so 1.50 is not 1.5. */
export interface Decimal {
  readonly coefficient: bigint;
  readonly exponent: number;
}

const abs = (value: bigint): bigint => (value < 0n ? -value : value);
const countDigits = (value: bigint): number => String(abs(value)).length;
const scale = (value: bigint, places: number): bigint =>
  value * BigInt('1'.padEnd(places + 1, '0'));

/** Decodes little-endian hexadecimal digits. NaN and the infinities are returned as numbers. */
export function decodeDecimal(hex: string): Decimal | number {
  const bits = BigInt(`0x${Buffer.from(hex, 'hex').reverse().toString('hex')}`);
  const sign = bits >> 127n === 1n ? -1n : 1n;
  if (((bits >> 125n) & 3n) === 3n)
    return ((bits >> 122n) & 1n) === 1n ? NaN : Number(sign) * Infinity;
  return {
    coefficient: sign * BigInt.asUintN(113, bits),
    exponent: Number((bits >> 113n) & 0x3fffn) - BIAS,
  };
}

/** Rounds to 34 digits and encodes the result. */
export function encodeDecimal(exact: Decimal): string {
  let value = exact;
  while (countDigits(value.coefficient) > DIGITS)
    value = roundDecimal(value, value.exponent + countDigits(value.coefficient) - DIGITS);
  const { coefficient, exponent } = value;
  if (exponent < -BIAS || exponent > MAX_EXPONENT) throw notSimulated('a Decimal128 overflow');
  const bits =
    (BigInt(coefficient < 0n) << 127n) | (BigInt(exponent + BIAS) << 113n) | abs(coefficient);
  return Buffer.from(bits.toString(16).padStart(32, '0'), 'hex').reverse().toString('hex');
}

export function parseDecimal(text: string): Decimal | null {
  const match = /^([-+]?)(?=\.?\d)(\d*)\.?(\d*)(?:e([-+]?\d+))?$/i.exec(text);
  if (match === null) return null;
  const [, sign, whole, fraction = '', exponent = '0'] = match;
  return {
    coefficient: BigInt(`${sign === '-' ? '-' : ''}${whole!}${fraction}`),
    exponent: Number(exponent) - fraction.length,
  };
}

/** `nearest` rounds ties to even. */
export type Rounding = 'nearest' | 'truncate' | 'floor' | 'ceil';

/** Rounds to a multiple of `10 ** exponent`. */
export function roundDecimal(
  value: Decimal,
  exponent: number,
  rounding: Rounding = 'nearest',
): Decimal {
  const places = exponent - value.exponent;
  if (places <= 0) return { coefficient: scale(value.coefficient, -places), exponent };
  const unit = scale(1n, places);
  const isNegative = value.coefficient < 0n;
  const [low, rest] = [abs(value.coefficient) / unit, 2n * (abs(value.coefficient) % unit)];
  const growsAway =
    rounding === 'nearest'
      ? rest > unit || (rest === unit && low % 2n === 1n)
      : rest > 0n && rounding === (isNegative ? 'floor' : 'ceil');
  const rounded = growsAway ? low + 1n : low;
  return { coefficient: isNegative ? -rounded : rounded, exponent };
}

export function addDecimals(a: Decimal, b: Decimal): Decimal {
  const exponent = Math.min(a.exponent, b.exponent);
  return {
    coefficient: roundDecimal(a, exponent).coefficient + roundDecimal(b, exponent).coefficient,
    exponent,
  };
}

export const subtractDecimals = (a: Decimal, b: Decimal): Decimal =>
  addDecimals(a, { ...b, coefficient: -b.coefficient });

export const multiplyDecimals = (a: Decimal, b: Decimal): Decimal => ({
  coefficient: a.coefficient * b.coefficient,
  exponent: a.exponent + b.exponent,
});

export function divideDecimals(a: Decimal, b: Decimal): Decimal {
  const places = 2 * DIGITS + 1;
  const dividend = scale(a.coefficient, places);
  const preferred = a.exponent - b.exponent;
  const quotient = { coefficient: dividend / b.coefficient, exponent: preferred - places };
  if (dividend % b.coefficient === 0n) return trimDecimal(quotient, preferred);
  // The extra digit keeps an inexact quotient from looking like a tie.
  const extra = quotient.coefficient < 0n ? -1n : 1n;
  return { coefficient: quotient.coefficient * 10n + extra, exponent: quotient.exponent - 1 };
}

/** Removes trailing zeros until the exponent reaches `maxExponent`. */
export function trimDecimal({ coefficient, exponent }: Decimal, maxExponent: number): Decimal {
  while (exponent < maxExponent && coefficient % 10n === 0n) {
    coefficient /= 10n;
    exponent += 1;
  }
  return { coefficient, exponent };
}

export function formatDecimal({ coefficient, exponent }: Decimal): string {
  const [sign, digits] = [coefficient < 0n ? '-' : '', String(abs(coefficient))];
  const adjusted = exponent + digits.length - 1;
  if (exponent > 0 || adjusted < -6)
    return `${sign}${digits.replace(/^(.)(?=.)/, '$1.')}E${adjusted < 0 ? '' : '+'}${adjusted}`;
  const padded = digits.padStart(1 - exponent, '0');
  return exponent === 0
    ? sign + digits
    : `${sign}${padded.slice(0, exponent)}.${padded.slice(exponent)}`;
}
