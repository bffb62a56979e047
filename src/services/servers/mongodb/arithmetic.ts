import { addDecimals, decodeDecimal, divideDecimals, encodeDecimal, multiplyDecimals, numberToDecimal, subtractDecimals } from './decimal.ts';
import type { Decimal } from './decimal.ts';
import { badValue, notSimulated } from './errors.ts';
import { compare, isInt32, isSpecial, typeOf } from './values.ts';
import type { Special, Value } from './values.ts';

/** An int32, a double, an int64 or a Decimal128. */
export type Numeric = number | bigint | Special;

export const isNumeric = (value: Value | undefined): value is Numeric => typeOf(value) === 'number';

export function toDecimal(value: Numeric): Decimal {
  const decimal = typeof value === 'object' ? decodeDecimal(String(value.of)) : numberToDecimal(value);
  if (decimal === null || typeof decimal === 'number')
    throw notSimulated('Decimal128 arithmetic with NaN or Infinity');
  return decimal;
}

export const fromDecimal = (value: Decimal): Special => ({ kind: 'decimal', of: encodeDecimal(value) });

const isInteger = (value: Numeric): value is number | bigint => typeof value === 'bigint' || isInt32(value);

/** The result has the wider type of the two operands. An integer that overflows is widened. */
const createOperation =
  (
    onDecimals: (a: Decimal, b: Decimal) => Decimal,
    onIntegers: (a: bigint, b: bigint) => bigint,
    onDoubles: (a: number, b: number) => number,
  ) =>
  (a: Numeric, b: Numeric): Numeric => {
    if (typeof a === 'object' || typeof b === 'object') return fromDecimal(onDecimals(toDecimal(a), toDecimal(b)));
    if (!isInteger(a) || !isInteger(b)) return onDoubles(Number(a), Number(b));
    const result = onIntegers(BigInt(a), BigInt(b));
    const fitsInt32 = typeof a === 'number' && typeof b === 'number' && isInt32(Number(result));
    return fitsInt32 || BigInt.asIntN(64, result) !== result ? Number(result) : result;
  };

export const add = createOperation(addDecimals, (a, b) => a + b, (a, b) => a + b);
export const subtract = createOperation(subtractDecimals, (a, b) => a - b, (a, b) => a - b);
export const multiply = createOperation(multiplyDecimals, (a, b) => a * b, (a, b) => a * b);

export function divide(a: Numeric, b: Numeric): Numeric {
  if (compare(b, 0) === 0) throw badValue("can't $divide by zero");
  return isSpecial(a, 'decimal') || isSpecial(b, 'decimal')
    ? fromDecimal(divideDecimals(toDecimal(a), toDecimal(b)))
    : Number(a) / Number(b);
}
