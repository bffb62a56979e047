/** What an operation's value says when it names its key itself: `[key value]`, or a map of both. */
export interface KeyedValue {
  readonly key: unknown;
  readonly value: unknown;
}

const VALUE: readonly string[] = ['value', 'val', 'v'];
/** A compare-and-set in a map names its two values. */
const PAIRS: readonly (readonly [from: string, to: string])[] = [
  ['from', 'to'],
  ['old', 'new'],
  ['expected', 'new'],
];

/** `{"key":"x","value":5}`, `{"key":"x"}` of a read, `{"key":"x","from":1,"to":2}`; undefined for anything that says more. */
export function keyedMap(value: unknown): KeyedValue | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  const fields = new Map(
    Object.entries(value).map(([name, held]) => [name.toLowerCase(), held as unknown]),
  );
  const name = ['key', 'k'].find((one) => fields.has(one));
  if (name === undefined) return undefined;
  const key = fields.get(name);
  if (fields.size === 1) return { key, value: null };
  const held = VALUE.find((one) => fields.has(one));
  if (held !== undefined) return fields.size === 2 ? { key, value: fields.get(held) } : undefined;
  const pair = swapIn(Object.fromEntries(fields));
  return pair !== undefined && fields.size === 3 ? { key, value: pair } : undefined;
}

/** `[from to]` of a compare-and-set whose fields name them. */
export function swapIn(fields: Readonly<Record<string, unknown>>): readonly unknown[] | undefined {
  return swapNames(fields)?.map((name) => fields[name]);
}

/** The names of the two fields that {@link swapIn} reads. */
export function swapNames(
  fields: Readonly<Record<string, unknown>>,
): readonly string[] | undefined {
  return PAIRS.find((pair) => pair.every((name) => name in fields));
}

/** The same, and `[key value]`: for whoever knows that values are keyed. */
export function keyedValue(value: unknown): KeyedValue | undefined {
  return Array.isArray(value) && value.length === 2
    ? { key: value[0], value: value[1] }
    : keyedMap(value);
}
