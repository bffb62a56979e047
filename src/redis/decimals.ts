import { strtod } from './floats.ts';

/** Number of decimal places with which Redis formats a sum. */
const DIGITS = 17;
const SCALE = powerOfTen(DIGITS);
/** Number of significand bits in an x86 long double. */
const BITS = 64;

/** A non-negative rational number. */
type Fraction = readonly [numerator: bigint, denominator: bigint];

/**
 * Adds two decimal strings as INCRBYFLOAT does. Redis uses long doubles, so 0.1 + 0.2 gives 0.3.
 * Returns null if an operand is not a number, and undefined if the sum is not finite.
 */
export function addDecimals(a: string, b: string): string | null | undefined {
  const [x, y] = [strtod(a), strtod(b)];
  if (x === null || y === null || Number.isNaN(x) || Number.isNaN(y)) return null;
  if (!Number.isFinite(x + y)) return undefined;
  const [[p, q], [r, s]] = [parseLongDouble(a, x), parseLongDouble(b, y)];
  const sum = p * s * (x < 0 ? -1n : 1n) + r * q * (y < 0 ? -1n : 1n);
  const [n, d] = roundToLongDouble([sum < 0n ? -sum : sum, q * s]);
  const digits = String(divideRounded(n * SCALE, d)).padStart(DIGITS + 1, '0');
  const text = `${digits.slice(0, -DIGITS)}.${digits.slice(-DIGITS)}`.replace(/\.?0+$/, '');
  return sum < 0n && text !== '0' ? `-${text}` : text;
}

/** Returns the absolute value of `text`, rounded to long double precision. */
function parseLongDouble(text: string, value: number): Fraction {
  const parts = /^[+-]?(\d*)\.?(\d*)(?:e([+-]?\d+))?$/i.exec(text);
  // The text is hexadecimal, which a double represents exactly.
  if (parts === null) return [BigInt(Math.round(Math.abs(value) * 1_048_576)), 1_048_576n];
  const [, whole = '', fraction = '', power = '0'] = parts;
  const shift = Number(power) - fraction.length;
  const digits = BigInt(`${whole}${fraction}`);
  return roundToLongDouble(
    shift >= 0 ? [digits * powerOfTen(shift), 1n] : [digits, powerOfTen(-shift)],
  );
}

/** Rounds to the nearest value with a significand of `BITS` bits. */
function roundToLongDouble([n, d]: Fraction): Fraction {
  if (n === 0n) return [0n, 1n];
  let shift = BITS - (n.toString(2).length - d.toString(2).length);
  const scaled = (): bigint =>
    shift >= 0 ? divideRounded(n << BigInt(shift), d) : divideRounded(n, d << BigInt(-shift));
  if (scaled().toString(2).length > BITS) shift -= 1;
  const significand = scaled();
  return shift >= 0 ? [significand, 1n << BigInt(shift)] : [significand << BigInt(-shift), 1n];
}

/** Divides and rounds to the nearest integer, ties to even. */
function divideRounded(n: bigint, d: bigint): bigint {
  const whole = n / d;
  const twice = 2n * (n % d);
  return twice > d || (twice === d && whole % 2n === 1n) ? whole + 1n : whole;
}

function powerOfTen(power: number): bigint {
  return BigInt(`1${'0'.repeat(power)}`);
}
