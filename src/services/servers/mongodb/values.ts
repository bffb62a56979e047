import { decodeDecimal, parseDecimal, subtractDecimals, trimDecimal } from './decimal.ts';
import type { Decimal } from './decimal.ts';

/**
 * A BSON value. A number is an int32 if it is an integer that fits, and a double otherwise. A double
 * with such a value is a `Special`. An int64 is a bigint.
 */
export type Value =
  | null
  | boolean
  | number
  | bigint
  | string
  | Special
  | Document
  | readonly Value[];

/** An immutable document with ordered fields. */
export type Document = ReadonlyMap<string, Value>;

export interface Special {
  readonly kind:
    | 'date'
    | 'objectId'
    | 'binData'
    | 'regex'
    | 'timestamp'
    | 'decimal'
    | 'double'
    | 'javascript'
    | 'undefined'
    | 'minKey'
    | 'maxKey';
  /**
   * Milliseconds for a date; hex digits for an ObjectId, binary data (its subtype first) and a
   * Decimal128; `pattern/flags` for a regular expression.
   */
  readonly of: string | number;
}

/** BSON types in sort order, with their names and numbers for `$type`. */
const TYPES = [
  ['minKey', -1],
  ['undefined', 6],
  ['null', 10],
  ['number', -2],
  ['string', 2],
  ['object', 3],
  ['array', 4],
  ['binData', 5],
  ['objectId', 7],
  ['bool', 8],
  ['date', 9],
  ['timestamp', 17],
  ['regex', 11],
  ['javascript', 13],
  ['maxKey', 127],
] as const;
/** Strings sort by their UTF-8 bytes, which differs from JavaScript's order only for these. */
const SURROGATE = /[\ud800-\udfff]/;
type TypeName = (typeof TYPES)[number][0];
const RANKS = new Map<string, number>(TYPES.map(([name], at) => [name, at]));
const NUMBERS = new Map<string | number, (value: Value) => boolean>([
  ['int', isInt32],
  [16, isInt32],
  ['long', (value) => typeof value === 'bigint'],
  [18, (value) => typeof value === 'bigint'],
  ['double', isDouble],
  [1, isDouble],
  ['decimal', (value) => isSpecial(value, 'decimal')],
  [19, (value) => isSpecial(value, 'decimal')],
]);

/** Stands for an empty array in a sort, and for a missing field in an expression. */
export const UNDEFINED: Special = { kind: 'undefined', of: '' };

export const toDocument = (fields: Readonly<Record<string, Value>>): Document =>
  new Map(Object.entries(fields));

export function isInt32(value: Value): boolean {
  return typeof value === 'number' && (value | 0) === value && !Object.is(value, -0);
}

function isDouble(value: Value): boolean {
  return typeof value === 'number' ? !isInt32(value) : isSpecial(value, 'double');
}

export const toBsonDouble = (value: number): number | Special =>
  isInt32(value) ? { kind: 'double', of: value } : value;

/** Converts a number of any BSON type to the nearest JavaScript number. */
export function toNumber(value: Value | undefined): number {
  if (isSpecial(value, 'double')) return Number(value.of);
  if (!isSpecial(value, 'decimal')) return Number(value);
  const exact = toExact(value);
  return typeof exact === 'number' ? exact : Number(`${exact.coefficient}e${exact.exponent}`);
}

export function isDocument(value: Value | undefined): value is Document {
  return value instanceof Map;
}

export function isList(value: Value | undefined): value is readonly Value[] {
  return Array.isArray(value);
}

export function isSpecial(value: Value | undefined, kind: Special['kind']): value is Special {
  return typeof value === 'object' && value !== null && 'kind' in value && value.kind === kind;
}

export function isNumber(value: Value | undefined): value is number | bigint {
  return typeof value === 'number' || typeof value === 'bigint';
}

export const toBsonDate = (ms: number): Special => ({ kind: 'date', of: ms });

/** Returns the type for sorting purposes, for which a Decimal128 is a number. */
export function typeOf(value: Value | undefined): TypeName {
  if (value === undefined || value === null) return 'null';
  if (isNumber(value)) return 'number';
  if (typeof value === 'string') return 'string';
  if (typeof value === 'boolean') return 'bool';
  if (isList(value)) return 'array';
  if (isDocument(value)) return 'object';
  return value.kind === 'decimal' || value.kind === 'double' ? 'number' : value.kind;
}

/** `type` is a name or a number, as `$type` accepts. */
export function isOfType(value: Value, type: Value): boolean {
  if (typeof type !== 'string' && typeof type !== 'number') return false;
  const narrower = NUMBERS.get(type);
  if (narrower !== undefined) return narrower(value);
  const [name, number] = TYPES[RANKS.get(typeOf(value))!]!;
  return type === name || type === number;
}

export const isOfKnownType = (type: Value): boolean =>
  typeof type === 'string'
    ? NUMBERS.has(type) || RANKS.has(type) || /^(?:symbol|dbPointer)$/.test(type)
    : isNumber(type);

/** Compares in BSON sort order. The result is negative if `a` sorts first. */
export function compare(a: Value | undefined, b: Value | undefined): number {
  const [left, right] = [typeOf(a), typeOf(b)];
  if (left !== right) return RANKS.get(left)! - RANKS.get(right)!;
  if (a === undefined || b === undefined || a === null || b === null) return 0;
  if (isList(a) && isList(b)) return compareAll(a, b);
  if (isDocument(a) && isDocument(b)) return compareFields([...a], [...b]);
  if (isSpecial(a, 'decimal') || isSpecial(b, 'decimal')) {
    const [x, y] = [toExact(a), toExact(b)];
    if (typeof x === 'number' || typeof y === 'number')
      return compare(typeof x === 'number' ? x : 0, typeof y === 'number' ? y : 0);
    return Math.sign(Number(subtractDecimals(x, y).coefficient));
  }
  // NaN sorts below all other numbers.
  if (Number.isNaN(a) || Number.isNaN(b)) return Number(Number.isNaN(b)) - Number(Number.isNaN(a));
  if (typeof a === 'string') return compareText(a, b as string);
  if (left === 'binData' || left === 'regex' || left === 'javascript')
    return compareAll(listParts(a), listParts(b));
  const [x, y] = [plain(a), plain(b)];
  return Number(x > y) - Number(x < y);
}

function compareText(a: string, b: string): number {
  if (SURROGATE.test(a) || SURROGATE.test(b)) return Buffer.compare(Buffer.from(a), Buffer.from(b));
  return Number(a > b) - Number(a < b);
}

/** Binary data sorts by length, subtype and bytes, and a regular expression by pattern and flags. */
function listParts(value: Value): readonly Value[] {
  const { kind, of } = value as Special;
  const text = String(of);
  if (kind !== 'regex') return kind === 'binData' ? [text.length, text] : [text];
  const end = text.lastIndexOf('/');
  return [text.slice(0, end), text.slice(end + 1)];
}

/** Returns the value of a number of any type as a decimal, unless it is NaN or infinite. */
export function toExact(value: Value): Decimal | number {
  if (isSpecial(value, 'decimal')) return decodeDecimal(String(value.of));
  return (
    parseDecimal(typeof value === 'number' ? value.toPrecision(34) : toKey(value)) ?? Number(value)
  );
}

/** A decimal that equals a double or an int64 has the same key. */
function toDecimalKey(value: Special): string {
  const exact = toExact(value);
  if (typeof exact === 'number') return String(exact);
  const { coefficient, exponent } = trimDecimal(exact, 0);
  const double = Number(`${coefficient}e${exponent}`);
  if (compare(value, double) === 0) return toKey(double);
  return exponent < 0 ? `${coefficient}E${exponent}` : `${coefficient}${'0'.repeat(exponent)}`;
}

function plain(value: Value): string | number | bigint | boolean {
  if (typeof value !== 'object') return value;
  const { kind, of } = value as Special;
  return kind === 'timestamp' ? Buffer.from(String(of), 'hex').readBigUInt64LE() : of;
}

function compareAll(a: readonly Value[], b: readonly Value[]): number {
  for (const [at, value] of a.entries()) {
    if (at >= b.length) return 1;
    const difference = compare(value, b[at]);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

type Fields = readonly (readonly [string, Value])[];
function compareFields(a: Fields, b: Fields): number {
  for (const [at, [name, value]] of a.entries()) {
    const other = b[at];
    if (other === undefined) return 1;
    const difference =
      compare(typeOf(value), typeOf(other[1])) &&
      RANKS.get(typeOf(value))! - RANKS.get(typeOf(other[1]))!;
    const next = difference || compare(name, other[0]) || compare(value, other[1]);
    if (next !== 0) return next;
  }
  return a.length - b.length;
}

/** Returns a canonical string that is equal exactly for equal values. */
export function toKey(value: Value | undefined): string {
  if (value === undefined || value === null) return 'null';
  // JavaScript prints only the first digits of a large double, which differ from those of an int64.
  if (isNumber(value)) return String(Number.isInteger(value) ? BigInt(value) : value);
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'boolean') return String(value);
  if (isList(value)) return `[${value.map(toKey).join()}]`;
  if (isDocument(value))
    return `{${[...value].map(([name, one]) => `${JSON.stringify(name)}:${toKey(one)}`).join()}}`;
  if (value.kind === 'double') return String(value.of);
  return value.kind === 'decimal' ? toDecimalKey(value) : `${value.kind}(${value.of})`;
}

/** Unlike {@link isEqual}, this distinguishes an int32 from an int64, and 1.5 from 1.50. */
export function isIdentical(a: Value, b: Value): boolean {
  if (Object.is(a, b)) return true;
  if (isDocument(a) && isDocument(b)) return isIdentical([...a], [...b]);
  if (isList(a) && isList(b))
    return a.length === b.length && a.every((item, at) => isIdentical(item, b[at]!));
  if (typeof a !== 'object' || a === null || !('kind' in a)) return false;
  return isSpecial(b, a.kind) && a.of === b.of;
}

export const isEqual = (a: Value | undefined, b: Value | undefined): boolean =>
  toKey(a) === toKey(b);

/** Formats a value as in MongoDB's error messages. */
export function formatValue(value: Value | undefined): string {
  if (isDocument(value))
    return `{ ${[...value].map(([name, one]) => `${name}: ${formatValue(one)}`).join(', ')} }`;
  if (isList(value)) return `[ ${value.map(formatValue).join(', ')} ]`;
  if (isSpecial(value, 'objectId')) return `ObjectId('${value.of}')`;
  if (isSpecial(value, 'date')) return `new Date(${value.of})`;
  return toKey(value);
}

export function isTrue(value: Value | undefined): boolean {
  return (
    value !== undefined &&
    value !== null &&
    value !== false &&
    !(typeOf(value) === 'number' && compare(value, 0) === 0)
  );
}
