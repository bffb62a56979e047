// Lists the places of a response that a later request may take a value from.

import { parseSetCookie } from 'cookie';

import { getValueAt, type Path } from '../../../../../util/index.ts';
import { parsePairs } from './bodies.ts';
import type { Pair, ResponsePart, Source } from './recording.ts';

/** A recorded response and a live one have the same paths. */
export type ResponseValues = Readonly<Record<ResponsePart, unknown>> & {
  readonly cookie: Readonly<Record<string, string>>;
};

export interface ResponseValue extends Required<Omit<Source, 'index'>> {
  readonly text: string;
}

const MAX_LIST_ITEMS = 100;
/** Only attributes are read, so no HTML parser is needed. */
const FIELD_TAG = /<(?:input|meta)\s(?:"[^"]*"|'[^']*'|[^'"<>])*>/gi;
const ATTRIBUTE = /([\w-]+)\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+))/g;
const ENTITY = /&(?:#x([\da-f]{1,4})|#(\d{1,5})|(amp|quot|apos|lt|gt));/gi;
const ENTITIES: Readonly<Record<string, string>> = {
  amp: '&',
  quot: '"',
  apos: "'",
  lt: '<',
  gt: '>',
};

/** @param body The parsed JSON, or else the text. */
export function toResponseValues(body: unknown, headers: readonly Pair[]): ResponseValues {
  const lower = headers.map(([name, value]) => [name.toLowerCase(), value] as const);
  const header = Object.fromEntries(lower.filter(([name]) => name !== 'set-cookie'));
  const cookies = lower
    .filter(([name]) => name === 'set-cookie')
    // Some browsers record several cookies as the lines of one header.
    .flatMap(([, value]) => value.split('\n').map((line) => parseSetCookie(line)))
    .filter(({ name }) => name !== '');
  const fields = listFieldTags(typeof body === 'string' ? body : '').flatMap(
    ({ name, type, value, content }) =>
      name === undefined ? [] : [[name, type === 'hidden' ? value : content] as const],
  );
  const [path = '', query = ''] = toLocalUrl(header['location'] ?? '').split('?');
  return {
    body,
    header,
    cookie: Object.fromEntries(cookies.map(({ name, value = '' }) => [name, value])),
    // The first form of a page wins.
    html: Object.fromEntries(fields.reverse()),
    location: {
      path: path.split('/').map(decodeText),
      query: Object.fromEntries(parsePairs(query)),
    },
  };
}

/** Lists the attributes of each `input` and `meta` element. */
export function listFieldTags(html: string): Partial<Record<string, string>>[] {
  return [...html.matchAll(FIELD_TAG)].map(([tag]) =>
    Object.fromEntries(
      [...tag.matchAll(ATTRIBUTE)].map(([, name, double, single, bare]) => [
        name!.toLowerCase(),
        (double ?? single ?? bare!).replace(ENTITY, decodeEntity),
      ]),
    ),
  );
}

function decodeEntity(_: string, hex?: string, decimal?: string, name?: string): string {
  if (name !== undefined) return ENTITIES[name.toLowerCase()]!;
  return String.fromCharCode(hex === undefined ? Number(decimal) : parseInt(hex, 16));
}

export function listResponseValues(values: ResponseValues): ResponseValue[] {
  return (['body', 'html', 'cookie', 'header', 'location'] as const).flatMap((part) =>
    listLeaves(values[part]).map(([path, text]) => ({ part, path, text })),
  );
}

export function readSource(values: ResponseValues, { part = 'body', path }: Source): unknown {
  return getValueAt(values[part], path);
}

/** Removes the origin and the fragment. */
export function toLocalUrl(url: string): string {
  return url.replace(/^(?:\w+:)?\/\/[^/?]*|#.*/g, '');
}

export function decodeText(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export function listLeaves(value: unknown, path: Path = []): (readonly [Path, string])[] {
  if (typeof value === 'number' || (typeof value === 'string' && value !== ''))
    return [[path, String(value)]];
  if (Array.isArray(value))
    return value.slice(0, MAX_LIST_ITEMS).flatMap((item, at) => listLeaves(item, [...path, at]));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, item]) => listLeaves(item, [...path, key]));
}
