// Reads the dates and times of day that spreadsheets and logs write. One of them does not show
// whether the day or the month comes first, or which day it is, so they are read together.
// Temporal validates them, but parses only ISO 8601, so a pattern finds their fields.

import { getOrCreate } from '../../util/index.ts';
import { HistoryError } from '../history-error.ts';
import { parseTimestamp, type Timestamp } from './timestamp.ts';

export type DateOrder = 'day-first' | 'month-first';
const DATE_ORDERS: readonly DateOrder[] = ['day-first', 'month-first'];

/** The time of one event, as the file has it. */
export interface WrittenTime {
  readonly text: string;
  readonly line: number;
  /** `2 * operation`, plus 1 for a completion. */
  readonly event: number;
}

interface Options {
  readonly file?: string | undefined;
  readonly dateOrder?: DateOrder | undefined;
}

const MONTHS = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');
const DATES = [
  /^(?<year>\d{4})[-./](?<month>\d\d?)[-./](?<day>\d\d?)/,
  /^(?<first>\d\d?)[-./] ?(?<second>\d\d?)(?:[-./] ?(?=\d{4})|[./])(?<year>\d{4}|\d\d)/,
  /^(?:[a-z]{3},? )?(?<day>\d\d?)\.?[-/ ](?<name>[a-z]{3,9})\.?[-/ ](?<year>\d{4}|\d\d)/i,
  /^(?:[a-z]{3},? )?(?<name>[a-z]{3,9})\.? (?<day>\d\d?),? (?<year>\d{4})/i,
];
const TIME =
  /^(?:,?\s+|[T:])?(\d\d?):(\d\d)(?::(\d\d)([.,]\d+)?)?(?:\s?([ap])\.?m\.?)?(?: ?(?:Z|(?:UTC|GMT)?([+-]\d\d(?::?\d\d)?)|UTC|GMT))?$/i;
const HOUR_US = 3_600_000_000;
const DAY_US = 24 * HOUR_US;

interface LocalTime {
  /** Undefined for a time of day. */
  readonly date: RegExpExecArray | undefined;
  readonly time: RegExpExecArray;
}

function split(text: string): LocalTime | undefined {
  let date: RegExpExecArray | undefined;
  for (const pattern of DATES) date ??= pattern.exec(text) ?? undefined;
  // A spreadsheet leaves out midnight.
  const time = TIME.exec(date === undefined ? text : text.slice(date[0].length) || '0:00');
  return time === null ? undefined : { date, time };
}

/** Whether a value has the form of a time that {@link parseLocalTimes} reads. */
export const isLocalTime = (value: unknown): value is string =>
  typeof value === 'string' && split(value.trim()) !== undefined;

/**
 * Returns the timestamp of each time, which may also be in ISO 8601.
 * @param written In the order of the lines.
 * @throws HistoryError if a time is invalid, or the order of the events is ambiguous.
 */
export function parseLocalTimes(written: readonly WrittenTime[], options: Options): Timestamp[] {
  const fail = (at: number, problem: string, expected: string, fix: string): never => {
    const { line, text } = written[at]!;
    const subject = `the time ${JSON.stringify(text)}`;
    throw new HistoryError({ file: options.file, line }, `${subject} ${problem}`, expected, fix);
  };
  const parts = written.map(({ text }) => split(text.trim()));
  const isTimeOfDay = (part: LocalTime | undefined): boolean => part !== undefined && !part.date;
  const undated = parts.findIndex(isTimeOfDay);
  if (undated >= 0 && !parts.every(isTimeOfDay))
    fail(undated, 'has no date', 'a date on every time, or on none', ADD_DATES);
  const read = (order: DateOrder): (Timestamp | undefined)[] => {
    const dates = new Map<string, string | undefined>();
    return parts.map((part, at) => {
      if (part === undefined) return parseTimestamp(written[at]!.text);
      const { date, time } = part;
      const day = date ? getOrCreate(dates, date[0], () => toIsoDate(date, order)) : '1970-01-01';
      return day === undefined ? undefined : toTimestamp(day, time);
    });
  };
  const hasTwoOrders = parts.some((part) => part?.date?.groups!['first'] !== undefined);
  const readings = (options.dateOrder ? [options.dateOrder] : DATE_ORDERS)
    .slice(0, hasTwoOrders ? 2 : 1)
    .map(read);
  const valid = readings.filter((times): times is Timestamp[] => !times.includes(undefined));
  if (valid.length === 0)
    fail(
      Math.max(...readings.map((times) => times.indexOf(undefined))),
      'is not valid',
      `existing dates and times, all ${options.dateOrder ?? 'with the day and the month in one order'}`,
      'Correct it, or write all times like 2026-01-31T23:59:58.',
    );
  if (undated >= 0)
    return addDays(valid[0]!, (at) =>
      fail(at, 'may be on another day than the one before it', 'a date', ADD_DATES),
    );
  const [first = valid[0]!, second] = valid.filter((times) => endsAfterStart(written, times));
  if (second === undefined) return first;
  const [order, otherOrder] = [sortEvents(first), sortEvents(second)];
  const moved = order.find((at, rank) => at !== otherOrder[rank]);
  // No locale puts the month first in a date with dots.
  if (moved === undefined || parts[moved]?.date?.[0].includes('.') === true) return first;
  return fail(
    moved,
    'has another place in the history if the month comes first',
    'dates that show whether the day or the month comes first',
    'Pass --date-order day-first or --date-order month-first (in the library: dateOrder).',
  );
}

const ADD_DATES = 'Write each time with its date, as in 2026-01-31T23:59:58.';

function toIsoDate({ groups }: RegExpExecArray, order: DateOrder): string | undefined {
  const { year, name, first, second } = groups!;
  const { day = order === 'day-first' ? first : second } = groups!;
  const { month = order === 'day-first' ? second : first } = groups!;
  const fields = {
    year: Number(year!.padStart(4, '20')),
    month: name === undefined ? Number(month) : MONTHS.indexOf(name.slice(0, 3).toLowerCase()) + 1,
    day: Number(day),
  };
  return unlessInvalid(() => Temporal.PlainDate.from(fields, { overflow: 'reject' }).toString());
}

function toTimestamp(day: string, time: RegExpExecArray): Timestamp | undefined {
  const [, hours, minute, second = '0', fraction = '', half, offset = ''] = time;
  const hour =
    half === undefined ? Number(hours) : (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0);
  const clock = unlessInvalid(() =>
    new Temporal.PlainTime(hour, Number(minute), Number(second)).toString(),
  );
  return clock === undefined ? undefined : parseTimestamp(`${day}T${clock}${fraction}${offset}`);
}

function unlessInvalid(convert: () => string): string | undefined {
  try {
    return convert();
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Puts each time of day on the day that is nearest to the time before it. */
function addDays(times: readonly Timestamp[], failAmbiguous: (at: number) => never): Timestamp[] {
  let days = 1;
  return times.map(({ us, restUs }, at) => {
    const step = us - (times[at - 1]?.us ?? us);
    const crossed = -Math.round(step / DAY_US);
    // After a long pause, the same day is as likely as the next.
    if (crossed !== 0 && Math.abs(step + crossed * DAY_US) > HOUR_US) failAmbiguous(at);
    days += crossed;
    const shifted = us + days * DAY_US;
    return { us: shifted, restUs: us - (shifted - days * DAY_US) + restUs };
  });
}

const compare = (a: Timestamp, b: Timestamp): number => a.us - b.us || a.restUs - b.restUs;

const sortEvents = (times: readonly Timestamp[]): number[] =>
  [...times.keys()].sort((a, b) => compare(times[a]!, times[b]!));

function endsAfterStart(written: readonly WrittenTime[], times: readonly Timestamp[]): boolean {
  const byEvent: (Timestamp | undefined)[] = [];
  return written.every(({ event }, at) => {
    byEvent[event] = times[at];
    const start = event % 2 === 1 ? byEvent[event - 1] : undefined;
    return start === undefined || compare(start, times[at]!) <= 0;
  });
}
