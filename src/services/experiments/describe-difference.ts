import { compareText, isRecord } from '../../util/index.ts';
import { ANY, toText } from './noise.ts';

/** One field or list in which values differ. */
export interface Change {
  /** The keys that lead to it. */
  readonly field: readonly string[];
  /** The same with the names of list items: `members.bob.role`. */
  readonly path: readonly string[];
  /** The text of each value at that path. */
  readonly texts: readonly string[];
}

/** Describes the first value by all that differs, and each other by what differs from the first. */
export function describeDifference(values: readonly unknown[]): string[] {
  const changes = listChanges(values);
  // A wrapper around the whole result, such as `data`, only takes space.
  const { length: skipped } = findWrappers(values);
  return values.map((_, index) => {
    const own = changes.filter(({ texts }) => index === 0 || texts[index] !== texts[0]);
    if (own.length === 0) return 'as in this run';
    return own
      .map(({ path, texts }) =>
        [path.slice(skipped).join('.'), texts[index]!].filter(Boolean).join(': '),
      )
      .join(', ');
  });
}

function findWrappers(values: readonly unknown[]): string[] {
  const keys = values.every(isRecord) ? [...new Set(values.flatMap(Object.keys))] : [];
  const inner = keys.length === 1 ? values.map((value) => (value as never)[keys[0]!]) : [null];
  return inner.every((value) => isRecord(value) || Array.isArray(value))
    ? [keys[0]!, ...findWrappers(inner)]
    : [];
}

export function listChanges(values: readonly unknown[]): Change[] {
  if (new Set(values.map(toText)).size === 1) return [];
  if (values.every((value) => Array.isArray(value))) return listItemChanges(values);
  if (!values.every(isRecord)) return [{ field: [], path: [], texts: values.map(describeValue) }];
  return [...new Set(values.flatMap(Object.keys))].flatMap((key) =>
    listChanges(values.map((value) => value[key])).map(({ field, path, texts }) => ({
      field: [key, ...field],
      path: [key, ...path],
      texts,
    })),
  );
}

function listItemChanges(lists: readonly (readonly unknown[])[]): Change[] {
  const rests = lists.map((list) => [...list]);
  for (const item of lists[0]!) {
    const indexes = rests.map((rest) => rest.findIndex((other) => toText(other) === toText(item)));
    if (!indexes.includes(-1))
      for (const [at, rest] of rests.entries()) rest.splice(indexes[at]!, 1);
  }
  const key = findNamingKey(lists, rests);
  if (key !== undefined)
    return rests[0]!.flatMap((first) => {
      const name = getField(first, key);
      const items = rests.map((rest) => rest.find((item) => getField(item, key) === name));
      const label = typeof name === 'string' ? name : `[${key} ${toText(name)}]`;
      return listChanges(items).map((change) => ({ ...change, path: [label, ...change.path] }));
    });
  if (rests.every((rest) => rest.length === 1)) return listChanges(rests.map(([item]) => item));
  const texts = rests.map((rest, at) => {
    const { length } = lists[at]!;
    const count = `${length} ${length === 1 ? 'item' : 'items'}`;
    return rest.every((item) => describeValue(item) === '{}')
      ? count
      : `${count}${rest.length < length ? ', including' : ':'} ${describeItems(rest)}`;
  });
  return [{ field: [], path: [], texts }];
}

const getField = (item: unknown, key: string): unknown => (isRecord(item) ? item[key] : undefined);

/** Returns a field that tells the items of each list apart, and pairs up those that differ. */
function findNamingKey(
  lists: readonly (readonly unknown[])[],
  rests: readonly (readonly unknown[])[],
): string | undefined {
  const [first] = rests[0]!;
  if (!isRecord(first) || lists[0]!.length < 2) return undefined;
  const listNames = (items: readonly unknown[], key: string): string[] =>
    items.map((item) => toText(getField(item, key))).sort(compareText);
  const keys = Object.keys(first).filter(
    (key) =>
      typeof first[key] !== 'object' &&
      lists.every((list) => new Set(listNames(list, key)).size === list.length) &&
      new Set(rests.map((rest) => listNames(rest, key).join())).size === 1,
  );
  return keys.find((key) => typeof first[key] === 'string') ?? keys[0];
}

function describeItems(items: readonly unknown[]): string {
  const texts = items.map(describeValue);
  return [...new Set(texts)]
    .map((text) => {
      const count = texts.filter((other) => other === text).length;
      return count === 1 ? text : `${count} x ${text}`;
    })
    .join(', ');
}

/** Leaves out the fields that are not compared. */
function describeValue(value: unknown): string {
  if (value === undefined) return 'none';
  if (Array.isArray(value) || !isRecord(value)) return toText(value);
  const fields = Object.entries(value).filter(([, item]) => item !== ANY && item !== null);
  return `{${fields.map(([key, item]) => `${key}: ${describeValue(item)}`).join(', ')}}`;
}
