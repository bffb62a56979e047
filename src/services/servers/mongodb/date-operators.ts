import { notSimulated } from './errors.ts';
import { isDocument, isSpecial } from './values.ts';
import type { Value } from './values.ts';

type Result = Value | undefined;

/** Dates are evaluated in UTC. A time zone is reported as not simulated. */
const partOf =
  (part: (date: Date) => number) =>
  (value: Result): Result => {
    if (isDocument(value)) throw notSimulated('a time zone in an expression');
    return isSpecial(value, 'date') ? part(new Date(value.of)) : null;
  };

const padded = (value: number, length = 2): string => String(value).padStart(length, '0');

const FORMATS = new Map<string, (date: Date) => string>([
  ['%Y', (date) => padded(date.getUTCFullYear(), 4)],
  ['%m', (date) => padded(date.getUTCMonth() + 1)],
  ['%d', (date) => padded(date.getUTCDate())],
  ['%H', (date) => padded(date.getUTCHours())],
  ['%M', (date) => padded(date.getUTCMinutes())],
  ['%S', (date) => padded(date.getUTCSeconds())],
  ['%L', (date) => padded(date.getUTCMilliseconds(), 3)],
  ['%z', () => '+0000'],
  ['%%', () => '%'],
]);

/** Date expression operators. */
export const dateOperators = new Map<string, (value: Result) => Result>([
  ['$year', partOf((date) => date.getUTCFullYear())],
  ['$month', partOf((date) => date.getUTCMonth() + 1)],
  ['$dayOfMonth', partOf((date) => date.getUTCDate())],
  ['$dayOfWeek', partOf((date) => date.getUTCDay() + 1)],
  ['$hour', partOf((date) => date.getUTCHours())],
  ['$minute', partOf((date) => date.getUTCMinutes())],
  ['$second', partOf((date) => date.getUTCSeconds())],
  ['$millisecond', partOf((date) => date.getUTCMilliseconds())],
  [
    '$toDate',
    (value) => {
      if (value === undefined || value === null || isSpecial(value, 'date')) return value;
      return {
        kind: 'date',
        of: new Date(typeof value === 'string' ? value : Number(value)).getTime(),
      };
    },
  ],
  [
    '$dateToString',
    (value) => {
      if (!isDocument(value)) return null;
      if (value.has('timezone')) throw notSimulated('a time zone in an expression');
      const date = value.get('date');
      if (!isSpecial(date, 'date')) return value.get('onNull') ?? null;
      const format = (value.get('format') as string | undefined) ?? '%Y-%m-%dT%H:%M:%S.%LZ';
      return format.replaceAll(/%./g, (code) => {
        const write = FORMATS.get(code);
        if (write === undefined) throw notSimulated(`${code} in a format of dates`);
        return write(new Date(date.of));
      });
    },
  ],
]);
