import { MongoFailure } from './errors.ts';
import { isDocument, isList, shown } from './values.ts';
import type { Document, Value } from './values.ts';

const INDEX = /^\d+$/;

export const partsOf = (path: string): readonly string[] => path.split('.');

/** All that a query finds at a path: it goes into the documents of arrays. */
export function found(
  value: Value | undefined,
  parts: readonly string[],
): readonly (Value | undefined)[] {
  const [part, ...rest] = parts;
  if (part === undefined) return [value];
  if (isDocument(value)) return found(value.get(part), rest);
  if (!isList(value)) return [undefined];
  const item = INDEX.test(part) ? value[Number(part)] : undefined;
  const within = value.filter(isDocument).flatMap((one) => found(one, parts));
  return item === undefined ? within : [...found(item, rest), ...within];
}

/** With the items of arrays that lie at the path: a comparison holds for an array if it holds for one of them. */
export function candidates(document: Document, parts: readonly string[]): (Value | undefined)[] {
  return found(document, parts).flatMap((value) => (isList(value) ? [...value, value] : [value]));
}

/** An empty array sorts below null. */
const EMPTY: Value = { kind: 'minKey', of: '' };

/** What counts for sorting and for indexes: of an array its items. */
export function itemsAt(value: Value, parts: readonly string[]): readonly (Value | undefined)[] {
  return found(value, parts).flatMap<Value | undefined>((one) =>
    isList(one) ? (one.length > 0 ? one : [EMPTY]) : [one],
  );
}

/** The value at a path as expressions see it: of an array's documents the values of each. */
export function valueAt(value: Value | undefined, parts: readonly string[]): Value | undefined {
  const [part, ...rest] = parts;
  if (part === undefined) return value;
  if (isDocument(value)) return valueAt(value.get(part), rest);
  if (!isList(value)) return undefined;
  return value.map((one) => valueAt(one, parts)).filter((one) => one !== undefined);
}

/** A copy with another value at the path; `undefined` takes the field away. Documents on the way are made where there are none. */
function withChange(
  value: Value | undefined,
  parts: readonly string[],
  change: (before: Value | undefined) => Value | undefined,
  name = '',
): Value | undefined {
  const [part, ...rest] = parts;
  if (part === undefined) return change(value);
  if (isList(value) && INDEX.test(part)) {
    const after = withChange(value[Number(part)], rest, change, part);
    if (after === undefined && Number(part) >= value.length) return value;
    const items = [...value];
    while (items.length < Number(part)) items.push(null);
    items[Number(part)] = after ?? null;
    return items;
  }
  if (value !== undefined && !isDocument(value)) {
    if (change(undefined) === undefined) return value;
    throw new MongoFailure(
      28,
      'PathNotViable',
      `Cannot create field '${part}' in element {${name}: ${shown(value)}}`,
    );
  }
  const before = value?.get(part);
  const after = withChange(before, rest, change, part);
  if (after === before) return value;
  const fields = new Map(value);
  if (after === undefined) fields.delete(part);
  else fields.set(part, after);
  return fields;
}

/** A document stays one, whatever changes within it. */
export function changed(
  document: Document,
  path: string,
  change: (before: Value | undefined) => Value | undefined,
): Document {
  return withChange(document, partsOf(path), change) as Document;
}
