/**
 * A time in microseconds, as the sum of two doubles, because epoch nanoseconds have 19 digits and a
 * double holds 16. `us` is the nearest double and `restUs` is its rounding error.
 */
export interface Timestamp {
  readonly us: number;
  readonly restUs: number;
}

const NS_PER_US = 1000n;
const US_PER_SECOND = 1e6;
const US_PER_MINUTE = 60 * US_PER_SECOND;
/**
 * Integers from this value on are read as nanoseconds since 1970, because as microseconds they
 * would be after the year 5138.
 */
const MIN_NANOSECONDS = 100_000_000_000_000_000n;
/** The number of days from 1 March of the year 0 to 1 January 1970. */
const DAYS_BEFORE_1970 = 719_468;
/** The number of fractional digits that are parsed, which exceeds the precision of any clock. */
const FRACTION_DIGITS = 15;

const DATE =
  /^(\d{4})-(\d\d)-(\d\d)[T ](\d\d):(\d\d)(?::(\d\d)(?:[.,](\d+))?)? ?(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)?(?: [A-Z]{3,5})?(?: m=\S+)?$/i;
const DECIMAL = /^([+-]?\d+)(?:\.(\d*))?$/;

/** Converts an integer number of nanoseconds to a timestamp. */
export function fromNanoseconds(ns: bigint): Timestamp {
  return sum(Number(ns / NS_PER_US), Number(ns % NS_PER_US) / Number(NS_PER_US));
}

/** Converts a timestamp to integer nanoseconds, for exact comparison. */
export function toNanoseconds({ us, restUs }: Timestamp): bigint {
  const whole = Math.floor(us);
  return BigInt(whole) * NS_PER_US + BigInt(Math.round((us - whole + restUs) * Number(NS_PER_US)));
}

/**
 * Parses a time given as a number, a numeric string or an ISO 8601 date, which defaults to UTC.
 * `text` is the source text of a number with more digits than a double holds. Returns undefined for
 * anything else.
 */
export function parseTimestamp(value: unknown, text?: string): Timestamp | undefined {
  if (typeof value === 'number' && text === undefined)
    return Number.isFinite(value) ? { us: value, restUs: 0 } : undefined;
  if (typeof value === 'bigint') return fromInteger(value);
  const written = (text ?? (typeof value === 'string' ? value : '')).trim();
  const decimal = DECIMAL.exec(written);
  if (decimal !== null) {
    const [, whole, fraction = ''] = decimal as unknown as [string, string, string?];
    if (/^0*$/.test(fraction)) return fromInteger(BigInt(whole));
    const part = Number(`0.${fraction.slice(0, FRACTION_DIGITS)}`);
    return sum(Number(whole), whole.startsWith('-') ? -part : part);
  }
  return typeof value === 'number' ? { us: value, restUs: 0 } : parseDate(written);
}

function fromInteger(value: bigint): Timestamp {
  return value >= MIN_NANOSECONDS ? fromNanoseconds(value) : sum(Number(value), 0);
}

function parseDate(text: string): Timestamp | undefined {
  const match = DATE.exec(text);
  if (match === null) return undefined;
  const part = (index: number): number => Number(match[index] ?? 0);
  const days = daysSince1970(part(1), part(2), part(3));
  const seconds = ((days * 24 + part(4)) * 60 + part(5)) * 60 + part(6);
  const zone = /^([+-])(\d\d):?(\d\d)?$/.exec(match[8] ?? '');
  const aheadMinutes =
    zone === null ? 0 : (zone[1] === '-' ? -1 : 1) * (60 * Number(zone[2]) + Number(zone[3] ?? 0));
  const digits = (match[7] ?? '').padEnd(FRACTION_DIGITS, '0');
  const wholeUs = Number(digits.slice(0, 6));
  return sum(
    seconds * US_PER_SECOND - aheadMinutes * US_PER_MINUTE + wholeUs,
    Number(`0.${digits.slice(6, FRACTION_DIGITS)}`),
  );
}

/**
 * Converts a Gregorian date to days since 1970. The calculation starts each year in March, so that
 * the leap day comes last.
 */
function daysSince1970(year: number, month: number, day: number): number {
  const y = month <= 2 ? year - 1 : year;
  const dayOfYear = Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day - 1;
  const leapDays = Math.floor(y / 4) - Math.floor(y / 100) + Math.floor(y / 400);
  return 365 * y + leapDays + dayOfYear - DAYS_BEFORE_1970;
}

/** Adds an integer and a fraction, and keeps the rounding error. */
function sum(whole: number, part: number): Timestamp {
  const us = whole + part;
  return { us, restUs: whole - us + part };
}
