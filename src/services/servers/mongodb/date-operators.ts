import { notSimulated } from './errors.ts';
import { isDocument, isSpecial } from './values.ts';
import type { Value } from './values.ts';

type Result = Value | undefined;

/** Dates are evaluated in UTC. A time zone is reported as not simulated. */
const createDatePartOperator =
  (part: (date: Date) => number) =>
  (value: Result): Result => {
    if (isDocument(value)) throw notSimulated('a time zone in an expression');
    return isSpecial(value, 'date') ? part(new Date(value.of)) : null;
  };

const pad = (value: number, length = 2): string => String(value).padStart(length, '0');

const FORMATS = new Map<string, (date: Date) => string>([
  ['%Y', (date) => pad(date.getUTCFullYear(), 4)],
  ['%m', (date) => pad(date.getUTCMonth() + 1)],
  ['%d', (date) => pad(date.getUTCDate())],
  ['%H', (date) => pad(date.getUTCHours())],
  ['%M', (date) => pad(date.getUTCMinutes())],
  ['%S', (date) => pad(date.getUTCSeconds())],
  ['%L', (date) => pad(date.getUTCMilliseconds(), 3)],
  ['%z', () => '+0000'],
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
