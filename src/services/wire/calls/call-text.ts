import { loadBuiltIn, cutToLine } from '../../../util/index.ts';

const buffer = loadBuiltIn('node:buffer');

const MAX_VALUE_LENGTH = 80;
/** The limit for a message body, a document or a row. */
export const MAX_BODY_LENGTH = 2000;
const MAX_LISTED_VALUES = 12;

/** Returns the text on one line, and cuts it off after `maxLength` characters. */
export function shorten(text: string, maxLength: number = MAX_VALUE_LENGTH): string {
  return cutToLine(text, maxLength);
}

/**
 * Shows bytes as text if they are text, and otherwise by their number.
 * @param byteCount The size of the whole, if `bytes` is only its start.
 */
export function formatBytes(
  bytes: Buffer,
  maxLength: number = MAX_VALUE_LENGTH,
  byteCount: number = bytes.length,
): string {
  const start = bytes.toString('utf8', 0, 4 * maxLength + 4);
  // The start of a text may end inside a character.
  const isValid =
    byteCount > bytes.length ? !start.slice(0, -1).includes('\ufffd') : buffer.isUtf8(bytes);
  const isText = isValid && !/[^\P{Cc}\s]/u.test(start);
  return isText ? shorten(start, maxLength) : `<${formatCount(byteCount, 'byte')}>`;
}

export function formatCount(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

export function formatList(values: readonly string[]): string {
  const shown = values.slice(0, MAX_LISTED_VALUES);
  return `[${[...shown, ...(values.length > shown.length ? ['...'] : [])].join(', ')}]`;
}

/** Returns the name of a code in a table, or else the code itself. */
export function findName(codes: Readonly<Record<string, number>>, code: number): string {
  return Object.keys(codes).find((name) => codes[name] === code) ?? String(code);
}

/** Builds a lookup table from rows whose names are separated by spaces. */
export function indexByName<T>(rows: readonly (readonly [string, T])[]): ReadonlyMap<string, T> {
  return new Map(rows.flatMap(([names, value]) => names.split(' ').map((name) => [name, value])));
}

/** Joins the parts that are not empty. */
export function joinWords(...parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join(' ');
}

/**
 * Replaces the parts of a path or a name that look like identifiers with `*`: those with a digit
 * (except a version such as `v2`), an escape or an `@`, and long runs of mixed-case letters.
 */
export function maskIdentifiers(name: string): string {
  return name.replaceAll(/[^/:]+/g, (part) => (isIdentifier(part) ? '*' : part));
}

function isIdentifier(part: string): boolean {
  if (/^v\d{1,2}$/.test(part)) return false;
  return (
    /[\d%@]/.test(part) ||
    (part.length >= 16 && /[A-Z]{2}.*[A-Z]{2}/.test(part) && /[a-z]/.test(part))
  );
}
