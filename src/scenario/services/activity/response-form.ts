// Many services refuse a request with a status below 400. A response to the same request that did
// succeed shows this, whatever the fields are called.

import { maskIdentifiers, readJson } from '../../../services/wire/index.ts';
import type { Exchange } from '../../../sim/index.ts';
import { isRecord } from '../../../util/index.ts';

/** Reaches the fields of a GraphQL result. */
const MAX_DEPTH = 3;

/** Whether a response leads elsewhere than the usual one, or has other fields in place of its own. */
export function hasOtherForm(one: Exchange, usual: Exchange): boolean {
  if (findTarget(one) !== findTarget(usual)) return true;
  const [ours, theirs] = [listFields(one), listFields(usual)];
  const hasMore = (a: Fields, b: Fields): boolean => [...a.keys()].some((key) => !b.has(key));
  return hasMore(ours, theirs) && hasMore(theirs, ours);
}

/** Whether a boolean differs, as in `reserved: false`. */
export function hasOtherFlags(one: Exchange, usual: Exchange): boolean {
  const theirs = listFields(usual);
  return [...listFields(one)].some(
    ([field, value]) => typeof value === 'boolean' && theirs.get(field) === !value,
  );
}

/** Returns the page that a response redirects to, without what differs between items. */
function findTarget({ status, response }: Exchange): string | null {
  const location = status! >= 300 ? response?.headers['location'] : undefined;
  if (location === undefined) return null;
  const path = location.replace(/^(?:\w+:)?\/\/[^/]*|[?#].*/g, '');
  // The last of several segments may be the name of a new item.
  return maskIdentifiers(path).replace(/(?<=.)\/[^/]*$/, '/');
}

type Fields = ReadonlyMap<string, unknown>;

/** Lists the fields that have a value. A list counts as one field. */
function listFields({ response }: Exchange): Fields {
  const fields = new Map<string, unknown>();
  const visit = (value: unknown, path: string, depth: number): void => {
    if (Array.isArray(value)) {
      if (value.length > 0 || depth === 0) fields.set(`${path}[]`, value);
    } else if (isRecord(value) && depth < MAX_DEPTH)
      for (const [key, item] of Object.entries(value))
        visit(item, `${path}/${maskIdentifiers(key)}`, depth + 1);
    else if (value !== null && value !== undefined) fields.set(path, value);
  };
  visit(readJson(response), '', 0);
  return fields;
}
