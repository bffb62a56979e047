// The result of the user's `setup`: a session, a token, a user, or values for fields.

import { isRecord } from '../../../util/index.ts';
import { getResource, normalizeName } from './names.ts';
import { getAt, Given, listChildren, type Field, type Key } from './template.ts';

type Texts = Readonly<Record<string, string>>;

/** Headers and cookies that every request sends. */
export interface GivenSession {
  /** Their place in `data`: under `auth`, or at the top. */
  readonly path: readonly Key[];
  readonly headers: Texts;
  readonly cookies: Texts;
}

export function findGivenSession(data: unknown): GivenSession | null {
  for (const path of [['auth'], []]) {
    const [headers, cookies] = ['headers', 'cookies'].map((key) => getAt(data, [...path, key]));
    if (isRecord(headers) || isRecord(cookies))
      return { path, headers: toTexts(headers, true), cookies: toTexts(cookies, false) };
  }
  return null;
}

function toTexts(fields: unknown, ignoresCase: boolean): Texts {
  const entries = Object.entries(isRecord(fields) ? fields : {})
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => [ignoresCase ? name.toLowerCase() : name, String(value)] as const);
  return Object.fromEntries(entries);
}

/** Returns the value with the field's name. `boardId` is also the parameter of `/boards/{id}`. */
export function findGivenValue(
  data: unknown,
  { address, name }: Pick<Field, 'address' | 'name'>,
  route: string,
): Given | undefined {
  const resource = getResource(route.split(`{${name}}`)[0]!);
  const names = [name, ...(address[0] === 'path' ? [`${resource} ${name}`] : [])];
  const found = listChildren(data).find(
    ([key, value]) =>
      value !== undefined &&
      !isRecord(value) &&
      names.some((one) => one === key || (/\w/.test(one) && isSameName(one, String(key)))),
  );
  // The item of a list has the name of the list.
  return found === undefined || typeof address.at(-1) === 'number'
    ? undefined
    : new Given([found[0]]);
}

function isSameName(one: string, other: string): boolean {
  return normalizeName(one) === normalizeName(other);
}
