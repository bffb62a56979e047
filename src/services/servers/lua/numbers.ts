import { strtod } from '../../../redis/index.ts';
import type { LuaValue } from './value.ts';

/** Formats a number like C's `%.<digits>g`. */
export function formatGeneral(value: number, digits: number, keepsZeros = false): string {
  if (Number.isNaN(value)) return 'nan';
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf';
  if (value === 0) return Object.is(value, -0) ? '-0' : '0';
  const precision = Math.max(1, digits);
  const [mantissa, power] = value.toExponential(precision - 1).split('e') as [string, string];
  const exponent = Number(power);
  const isPlain = exponent >= -4 && exponent < precision;
  const text = isPlain ? value.toFixed(Math.max(0, precision - 1 - exponent)) : mantissa;
  const short = text.includes('.') && !keepsZeros ? text.replace(/\.?0+$/, '') : text;
  if (isPlain) return short;
  return `${short}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
}

export function formatNumber(value: number): string {
  return Number.isSafeInteger(value) && Math.abs(value) < 1e14 && !Object.is(value, -0)
    ? String(value)
    : formatGeneral(value, 14);
}

/** Coerces a value for arithmetic. Returns undefined if it is not a number or a numeric string. */
export function toNumber(value: LuaValue): number | undefined {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string') return undefined;
  return strtod(value.replace(/^[ \t-\r]+|[ \t-\r]+$/g, '')) ?? undefined;
}

/** Converts a string or number to text. Returns undefined for other types. */
export function toText(value: LuaValue): string | undefined {
  return typeof value === 'number'
    ? formatNumber(value)
    : typeof value === 'string'
      ? value
      : undefined;
}
