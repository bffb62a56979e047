import { guessValue, sampleJsonSchema, UniqueText } from '../../project/index.ts';
import { findAllowedValue, isConflict } from './messages.ts';
import { PASSWORD, toSingular } from './names.ts';
import { Fresh, type Field } from './template.ts';

const sample = (schema: object, name: string): unknown => sampleJsonSchema(schema, name);
const sampleFormat = (format: string) => (name: string) => [
  sample({ type: 'string', format }, name),
];
const listArrays = (name: string): unknown[] => [[guessValue(toSingular(name))], [{}], []];

/** The values that the words of an error message suggest. */
const HINTS: readonly (readonly [RegExp, (name: string) => unknown[]])[] = [
  [/array|\.(map|forEach|filter|reduce|join) is not a|not iterable/i, listArrays],
  [/boolean|true or false/i, () => [true]],
  [/object ?id|mongo(db)? ?id/i, sampleFormat('objectid')],
  [/uuid|guid/i, () => [new Fresh('uuid')]],
  [/\b(number|numeric|int|integer|bigint|decimal|float|double|positive|NaN)\b/i, () => [1, 100]],
  [/e-?mail/i, sampleFormat('email')],
  [/\b(url|uri)\b/i, sampleFormat('uri')],
  [
    /\bdate|timestamp|ISO ?8601/i,
    (name) => ['date-time', 'date'].flatMap((one) => sampleFormat(one)(name)),
  ],
  [/phone|mobile/i, sampleFormat('phone')],
  [/\bobject\b|\bjson\b/i, () => [{}]],
  [/\bstring\b/i, (name) => [guessValue(name, 'string')]],
];
const PASSWORDS = ['Secret1!pass', 'Secret1pass', 'Secret-password-1234!'];
/** The digits of the number in a {@link UniqueText}. */
const MIN_DIGITS = 3;

/**
 * Lists the values to try for a field that the service complained about, the best first.
 * @param type The type that its schema requires.
 */
export function listAlternatives(
  { address, name, value }: Field,
  complaint: string,
  type: unknown,
): unknown[] {
  if (PASSWORD.test(name)) return PASSWORDS;
  const allowed = findAllowedValue(complaint);
  const values = [
    ...(allowed === undefined ? [] : [allowed]),
    ...(isConflict(complaint) ? listUniqueValues(value) : []),
    ...listWithinBounds(name, value, complaint),
    ...HINTS.filter(([pattern]) => pattern.test(complaint)).flatMap(([, list]) => list(name)),
    guessValue(name),
    1,
    true,
    ...listArrays(name).slice(0, 1),
    {},
  ];
  const isItem = typeof address.at(-1) === 'number';
  if (type === 'string')
    return values.map((one) => (typeof one === 'number' ? String(one) : one)).filter(isText);
  return values.filter((one) => !isItem || !Array.isArray(one));
}

function isText(value: unknown): boolean {
  return typeof value === 'string' || value instanceof UniqueText || value instanceof Fresh;
}

export function listUniqueValues(value: unknown): unknown[] {
  if (typeof value === 'number') return [new Fresh('number')];
  if (typeof value !== 'string') return [];
  if (/^[\da-f]{8}-[\da-f-]{27}$/i.test(value)) return [new Fresh('uuid')];
  const at = value.includes('@') ? value.indexOf('@') : value.length;
  return [new UniqueText(value.slice(0, at), value.slice(at))];
}

function listWithinBounds(name: string, value: unknown, complaint: string): unknown[] {
  const bound =
    /(?:at least|at most|between|minimum|maximum|(?:more|less|longer|shorter|greater) than|exactly|must be|[<>]=?)\D{0,30}(\d{1,4})\b/i;
  const limit = Number(bound.exec(complaint)?.[1] ?? NaN);
  if (Number.isNaN(limit)) return [];

  if (!isText(value) || !/char|length|long|short|digit|letter/i.test(complaint))
    return [limit, limit + 1];
  if (/digit/i.test(complaint)) return ['1'.repeat(limit)];
  const letters = name.toLowerCase().replaceAll(/[^a-z]/g, '');
  const pad = (length: number): string => letters.padEnd(length, 'x').slice(0, length);
  return [new UniqueText(pad(Math.max(limit - MIN_DIGITS, 1))), pad(limit)];
}
