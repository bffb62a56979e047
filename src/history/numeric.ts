/**
 * A lossless number: a `number` if a double can hold it, a `bigint` for a larger integer, or a
 * string of digits for a longer decimal. Create one with {@link toNumeric}.
 */
export type Numeric = number | bigint | string;

/** A fixed-point decimal with the value `units / 10 ** scale`, where `scale >= 0`. */
interface Decimal {
  readonly units: bigint;
  readonly scale: number;
}

const DECIMAL = /^([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d{1,3}))?$/i;

/**
 * A double is assumed to contain rounding error if it has more significant digits than this and
 * more decimals than a currency.
 */
const MAX_EXACT_DIGITS = 13;
const MAX_CURRENCY_DECIMALS = 4;
/**
 * A numeric string is treated as exact up to this many decimals. With more, it may be a printed
 * double.
 */
const MAX_EXACT_TEXT_DECIMALS = 8;
const RELATIVE_TOLERANCE = 1e-9;
const MAX_TOLERANCE = 1e-3;

/**
 * Parses a number or a numeric string, which is how SQL drivers return 64-bit integers. Returns
 * undefined for anything else.
 */
export function toNumeric(value: unknown): Numeric | undefined {
  if (typeof value === 'number') return Number.isFinite(value) ? value : undefined;
  if (typeof value === 'bigint') return fromDecimal({ units: value, scale: 0 });
  if (typeof value !== 'string' || !DECIMAL.test(value.trim())) return undefined;
  const decimal = toDecimal(value.trim());
  const numeric = fromDecimal(decimal);
  if (typeof numeric !== 'string' || decimal.scale <= MAX_EXACT_TEXT_DECIMALS) return numeric;
  return String(Number(value)) === value ? Number(value) : numeric;
}

export const isNumeric = (value: unknown): boolean => toNumeric(value) !== undefined;

/** Adds exactly: 0.1 + 0.2 is 0.3. */
export function addNumerics(a: Numeric, b: Numeric): Numeric {
  if (isSafeInteger(a) && isSafeInteger(b) && isSafeInteger(a + b)) return a + b;
  if (isRounded(a) || isRounded(b)) return Number(a) + Number(b);
  const [x, y, scale] = align(a, b);
  return fromDecimal({ units: x + y, scale });
}

export function negate(value: Numeric): Numeric {
  if (typeof value === 'string') return value.startsWith('-') ? value.slice(1) : `-${value}`;
  return typeof value === 'bigint' ? -value : 0 - value;
}

export const sumNumerics = (values: readonly Numeric[]): Numeric => values.reduce(addNumerics, 0);

/** Compares exactly, for sorting. Accepts `Infinity` and `-Infinity`. */
export function compareNumerics(a: Numeric, b: Numeric): number {
  if (typeof a !== 'string' && typeof b !== 'string') return a < b ? -1 : a > b ? 1 : 0;
  if (Number(a) !== Number(b)) return Number(a) < Number(b) ? -1 : 1;
  const [x, y] = align(a, b);
  return x < y ? -1 : x > y ? 1 : 0;
}

/**
 * Compares for equality, tolerating only the rounding error of a double such as
 * 0.30000000000000004.
 */
export function numericsMatch(a: Numeric, b: Numeric): boolean {
  if (compareNumerics(a, b) === 0) return true;
  if (!isRounded(a) && !isRounded(b)) return false;
  const [x, y] = [Number(a), Number(b)];
  const tolerance = RELATIVE_TOLERANCE * Math.max(1, Math.abs(x), Math.abs(y));
  return Math.abs(x - y) <= Math.min(tolerance, MAX_TOLERANCE);
}

/** Whether `a < b` by more than a rounding error. */
export const isBelow = (a: Numeric, b: Numeric): boolean =>
  compareNumerics(a, b) < 0 && !numericsMatch(a, b);

const isSafeInteger = (value: Numeric): value is number => Number.isSafeInteger(value);

function isRounded(value: Numeric): boolean {
  if (typeof value !== 'number' || Number.isInteger(value)) return false;
  const { units, scale } = toDecimal(value);
  return scale > MAX_CURRENCY_DECIMALS && getDigits(units).length > MAX_EXACT_DIGITS;
}

const shiftLeft = (units: bigint, count: number): bigint => BigInt(`${units}${'0'.repeat(count)}`);

const getDigits = (units: bigint): string => String(units < 0n ? -units : units);

function toDecimal(value: Numeric): Decimal {
  const [, sign = '', whole = '', fraction = '', exponent = '0'] = DECIMAL.exec(String(value))!;
  const units = BigInt(`${sign}${whole}${fraction}`);
  const scale = fraction.length - Number(exponent);
  return scale < 0 ? { units: shiftLeft(units, -scale), scale: 0 } : { units, scale };
}

function fromDecimal({ units, scale }: Decimal): Numeric {
  const digits = getDigits(units).padStart(scale + 1, '0');
  const whole = `${units < 0n ? '-' : ''}${digits.slice(0, digits.length - scale)}`;
  const fraction = digits.slice(digits.length - scale).replace(/0+$/, '');
  if (fraction === '') return Number.isSafeInteger(Number(whole)) ? Number(whole) : BigInt(whole);
  const text = `${whole}.${fraction}`;
  return text.replace(/^[-0.]+|\./g, '').length <= MAX_EXACT_DIGITS ? Number(text) : text;
}

function align(a: Numeric, b: Numeric): [a: bigint, b: bigint, scale: number] {
  const [x, y] = [toDecimal(a), toDecimal(b)];
  const scale = Math.max(x.scale, y.scale);
  const widen = (one: Decimal): bigint => shiftLeft(one.units, scale - one.scale);
  return [widen(x), widen(y), scale];
}
