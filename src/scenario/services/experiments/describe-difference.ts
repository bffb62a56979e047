import { isRecord } from '../../../util/index.ts';
import { ANY, toText } from './noise.ts';

/** Describes each value by what it does not share with all the others. */
export function describeDifference(values: readonly unknown[]): string[] {
  if (values.every((value) => Array.isArray(value))) return describeLists(values as unknown[][]);
  if (!values.every(isRecord)) return values.map(describeValue);
  const keys = [...new Set(values.flatMap((value) => Object.keys(value)))].filter(
    (key) => new Set(values.map((value) => toText(value[key]))).size > 1,
  );
  const parts = keys.map((key) => describeDifference(values.map((value) => value[key])));
  return values.map((_, index) =>
    keys.map((key, at) => `${key}: ${parts[at]![index]!}`).join(', '),
  );
}

function describeLists(lists: readonly (readonly unknown[])[]): string[] {
  const rests = lists.map((list) => [...list]);
  for (const item of lists[0]!) {
    const indexes = rests.map((rest) => rest.findIndex((other) => toText(other) === toText(item)));
    if (!indexes.includes(-1))
      for (const [at, rest] of rests.entries()) rest.splice(indexes[at]!, 1);
  }
  if (rests.every((rest) => rest.length === 1))
    return describeDifference(rests.map(([item]) => item));
  return rests.map((rest, at) => {
    const { length } = lists[at]!;
    const count = `${length} ${length === 1 ? 'item' : 'items'}`;
    return rest.length === 0
      ? count
      : `${count}${rest.length < length ? ', including' : ':'} ${describeItems(rest)}`;
  });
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
