import {
  addDecimals,
  decodeDecimal,
  divideDecimals,
  encodeDecimal,
  multiplyDecimals,
  parseDecimal,
  roundDecimal,
  subtractDecimals,
  trimDecimal,
} from './decimal.ts';
import type { Decimal, Rounding } from './decimal.ts';
import { badValue, fail, notSimulated } from './errors.ts';
import { compare, isInt32, isSpecial, toBsonDouble, toExact, toNumber, typeOf } from './values.ts';
import type { Special, Value } from './values.ts';

/** MongoDB converts a double to a decimal with this many significant digits. */
const DOUBLE_DIGITS = 15;

/** An int32, a double, an int64 or a Decimal128. */
export type Numeric = number | bigint | Special;

export const isNumeric = (value: Value | undefined): value is Numeric => typeOf(value) === 'number';

const isInteger = (value: Numeric): boolean => typeof value === 'bigint' || isInt32(value);
const hasDecimal = (...values: Numeric[]): boolean =>
  values.some((value) => isSpecial(value, 'decimal'));
const toBigInt = (value: Numeric): bigint => BigInt(value as number | bigint);

export function toDecimal(value: Numeric): Decimal {
  let decimal: Decimal | number | null;
  if (isInteger(value)) decimal = { coefficient: toBigInt(value), exponent: 0 };
  else if (hasDecimal(value)) decimal = decodeDecimal(String((value as Special).of));
  else decimal = parseDecimal(toNumber(value).toPrecision(DOUBLE_DIGITS));
  if (decimal === null || typeof decimal === 'number')
    throw notSimulated('Decimal128 arithmetic with NaN or Infinity');
  return decimal;
}

export const fromDecimal = (value: Decimal): Special => ({
  kind: 'decimal',
  of: encodeDecimal(value),
});

/** Gives an integer the type of the widest operand, or a wider one if it does not fit. */
function fromInteger(result: bigint, ...operands: Numeric[]): Numeric {
  const fitsInt32 = operands.every(isInt32) && isInt32(Number(result));
  return fitsInt32 || BigInt.asIntN(64, result) !== result ? Number(result) : result;
}

const createOperation =
  (
    onDecimals: (a: Decimal, b: Decimal) => Decimal,
    onIntegers: (a: bigint, b: bigint) => bigint,
    onDoubles: (a: number, b: number) => number,
  ) =>
  (a: Numeric, b: Numeric): Numeric => {
    if (hasDecimal(a, b)) return fromDecimal(onDecimals(toDecimal(a), toDecimal(b)));
    return isInteger(a) && isInteger(b)
      ? fromInteger(onIntegers(toBigInt(a), toBigInt(b)), a, b)
      : toBsonDouble(onDoubles(toNumber(a), toNumber(b)));
  };

export const add = createOperation(
  addDecimals,
  (a, b) => a + b,
  (a, b) => a + b,
);
export const subtract = createOperation(
  subtractDecimals,
  (a, b) => a - b,
  (a, b) => a - b,
);
export const multiply = createOperation(
  multiplyDecimals,
  (a, b) => a * b,
  (a, b) => a * b,
);

const getRemainder = createOperation(
  (a, b) => {
    const exponent = Math.min(a.exponent, b.exponent);
    return {
      coefficient: roundDecimal(a, exponent).coefficient % roundDecimal(b, exponent).coefficient,
      exponent,
    };
  },
  (a, b) => a % b,
  (a, b) => a % b,
);

export const modulo = (a: Numeric, b: Numeric): Numeric =>
  compare(b, 0) === 0 ? fail(16_610, "can't $mod by zero") : getRemainder(a, b);

export function divide(a: Numeric, b: Numeric): Numeric {
  if (compare(b, 0) === 0) throw badValue("can't $divide by zero");
  return hasDecimal(a, b)
    ? fromDecimal(divideDecimals(toDecimal(a), toDecimal(b)))
    : toBsonDouble(toNumber(a) / toNumber(b));
}

/** Rounds to a number of decimal places, and keeps the type. */
export function round(rounding: Rounding, value: Numeric, places: Numeric = 0): Numeric {
  const exact = toExact(value);
  if (typeof exact === 'number') return value;
  const rounded = roundDecimal(exact, -toNumber(places), rounding);
  if (hasDecimal(value)) return fromDecimal(rounded);
  return isInteger(value)
    ? fromInteger(roundDecimal(rounded, 0).coefficient, value)
    : toBsonDouble(Number(`${rounded.coefficient}e${rounded.exponent}`));
}

export function squareRoot(value: Numeric): Numeric {
  if (hasDecimal(value)) throw notSimulated('$sqrt of a Decimal128');
  if (toNumber(value) < 0) fail(28_714, "$sqrt's argument must be greater than or equal to 0");
  return toBsonDouble(Math.sqrt(toNumber(value)));
}

/** Sums doubles with compensation for rounding, as MongoDB does: 0.1 + 0.2 + 0.3 is 0.6. */
export function sum(values: readonly (Value | undefined)[]): Numeric {
  let [total, error]: [Numeric, number] = [0, 0];
  const numbers = values.filter(isNumeric);
  for (const value of numbers.filter((one) => !hasDecimal(one))) {
    const next = add(total, value);
    if (!isInteger(next) && Number.isFinite(toNumber(next))) {
      const added = toNumber(next) - toNumber(total);
      error += toNumber(total) - (toNumber(next) - added) + (toNumber(value) - added);
    }
    total = next;
  }
  if (!isInteger(total)) total = toBsonDouble(toNumber(total) + error);
  const decimals = numbers.filter((one) => hasDecimal(one));
  if (decimals.length === 0) return total;
  // Unlike `$add`, this converts the sum of the doubles with all of its digits.
  const exact = toExact(total);
  return decimals.reduce(
    add,
    typeof exact === 'number' ? total : fromDecimal(trimDecimal(exact, 0)),
  );
}
