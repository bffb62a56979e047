import { TimeZone } from '../../../util/index.ts';
import { fail, notSimulated } from './errors.ts';
import { isDocument, isInt32, isSpecial, toBsonDate, toNumber, typeOf } from './values.ts';
import type { Document, Value } from './values.ts';

type Result = Value | undefined;

const MINUTE_MS = 60_000;
const UTC_OFFSET = /^([+-])(\d\d)(?::?(\d\d))?$/;

const createDatePartOperator =
  (part: (date: Date) => number) =>
  (value: Result): Result => {
    const date = toDate(isDocument(value) ? value.get('date') : value);
    if (date === null) return null;
    const offsetMs = isDocument(value) ? getOffsetMs(value, date) : 0;
    return offsetMs === null ? null : part(new Date(date.getTime() + offsetMs));
  };

/** Returns local time minus UTC in the operand's `timezone`, or null if that is null. */
function getOffsetMs(operand: Document, date: Date): number | null {
  if (!operand.has('timezone')) return 0;
  const name = operand.get('timezone') ?? null;
  if (name === null) return null;
  if (typeof name !== 'string')
    return fail(40_517, `timezone must evaluate to a string, found ${typeOf(name)}`);
  const [, sign, hours, minutes = 0] = UTC_OFFSET.exec(name) ?? [];
  if (sign !== undefined)
    return (sign === '+' ? 1 : -1) * (Number(hours) * 60 + Number(minutes)) * MINUTE_MS;
  const zone = TimeZone.findIgnoringCase(name);
  if (zone === null) return fail(40_485, `unrecognized time zone identifier: "${name}"`);
  return zone.getOffsetMs(date.getTime());
}

function toDate(value: Result): Date | null {
  if (value === undefined || value === null) return null;
  if (isSpecial(value, 'date')) return new Date(value.of);
  if (isSpecial(value, 'objectId'))
    return new Date(Number.parseInt(String(value.of).slice(0, 8), 16) * 1_000);
  if (isSpecial(value, 'timestamp')) throw notSimulated('a timestamp as a date');
  return fail(16_006, `can't convert from BSON type ${typeOf(value)} to Date`);
}

/** Parses an ISO 8601 date, which is in UTC unless it has an offset. */
function parseDate(text: string): number {
  const match = /^\d{4}-\d\d-\d\d(T\d\d:\d\d(?::\d\d(?:\.\d+)?)?(Z|[-+]\d\d:\d\d)?)?$/.exec(text);
  if (match === null) throw notSimulated('$toDate of a string that is not in ISO 8601 format');
  return new Date(match[1] !== undefined && match[2] === undefined ? `${text}Z` : text).getTime();
}

export function convertToDate(value: Value): Value {
  if (isInt32(value)) fail(241, 'Unsupported conversion from int to date');
  if (typeof value === 'string') return toBsonDate(parseDate(value));
  return toBsonDate(
    typeOf(value) === 'number' ? Math.trunc(toNumber(value)) : toDate(value)!.getTime(),
  );
}

export const formatDate = (value: Value): string => toDate(value)!.toISOString();

const pad = (value: number, length = 2): string => String(value).padStart(length, '0');

function formatOffset(offsetMs: number): string {
  const minutes = Math.trunc(Math.abs(offsetMs) / MINUTE_MS);
  return `${offsetMs < 0 ? '-' : '+'}${pad(Math.trunc(minutes / 60))}${pad(minutes % 60)}`;
}

/** The UTC fields of `date` hold the local time. */
const FORMATS = new Map<string, (date: Date, offsetMs: number) => string>([
  ['%Y', (date) => pad(date.getUTCFullYear(), 4)],
  ['%m', (date) => pad(date.getUTCMonth() + 1)],
  ['%d', (date) => pad(date.getUTCDate())],
  ['%H', (date) => pad(date.getUTCHours())],
  ['%M', (date) => pad(date.getUTCMinutes())],
  ['%S', (date) => pad(date.getUTCSeconds())],
  ['%L', (date) => pad(date.getUTCMilliseconds(), 3)],
  ['%z', (_, offsetMs) => formatOffset(offsetMs)],
  ['%%', () => '%'],
]);

/** Date expression operators. */
export const dateOperators = new Map<string, (value: Result) => Result>([
  ['$year', createDatePartOperator((date) => date.getUTCFullYear())],
  ['$month', createDatePartOperator((date) => date.getUTCMonth() + 1)],
  ['$dayOfMonth', createDatePartOperator((date) => date.getUTCDate())],
  ['$dayOfWeek', createDatePartOperator((date) => date.getUTCDay() + 1)],
  ['$hour', createDatePartOperator((date) => date.getUTCHours())],
  ['$minute', createDatePartOperator((date) => date.getUTCMinutes())],
  ['$second', createDatePartOperator((date) => date.getUTCSeconds())],
  ['$millisecond', createDatePartOperator((date) => date.getUTCMilliseconds())],
  [
    '$dateToString',
    (value) => {
      if (!isDocument(value)) return null;
      const date = toDate(value.get('date'));
      if (date === null) return value.get('onNull') ?? null;
      const offsetMs = getOffsetMs(value, date);
      if (offsetMs === null) return null;
      const isUtc = !value.has('timezone') || value.get('timezone') === 'UTC';
      const format =
        (value.get('format') as string | undefined) ?? `%Y-%m-%dT%H:%M:%S.%L${isUtc ? 'Z' : ''}`;
      return format.replaceAll(/%./g, (code) => {
        const write = FORMATS.get(code);
        if (write === undefined) throw notSimulated(`${code} in a format of dates`);
        return write(new Date(date.getTime() + offsetMs), offsetMs);
      });
    },
  ],
]);
