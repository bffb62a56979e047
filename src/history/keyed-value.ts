/** The key and the value of an operation whose value is a `[key value]` pair or a map of both. */
export interface KeyedValue {
  readonly key: unknown;
  readonly value: unknown;
}

const VALUE: readonly string[] = ['value', 'val', 'v'];
/** The accepted field names for the two values of a compare-and-set. */
const PAIRS: readonly (readonly [from: string, to: string])[] = [
  ['from', 'to'],
  ['old', 'new'],
  ['expected', 'new'],
];

/**
 * Parses `{"key":"x"}`, `{"key":"x","value":5}` or `{"key":"x","from":1,"to":2}`. Returns undefined
 * if there are other fields.
 */
export function parseKeyedMap(value: unknown): KeyedValue | undefined {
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
  const pair = readCasPair(Object.fromEntries(fields));
  return pair !== undefined && fields.size === 3 ? { key, value: pair } : undefined;
}

/** Returns the `[from, to]` of a compare-and-set that is given as two named fields. */
export function readCasPair(
  fields: Readonly<Record<string, unknown>>,
): readonly unknown[] | undefined {
  return findCasFields(fields)?.map((name) => fields[name]);
}

/** Returns the names of the two fields that {@link readCasPair} reads. */
export function findCasFields(
  fields: Readonly<Record<string, unknown>>,
): readonly string[] | undefined {
  return PAIRS.find((pair) => pair.every((name) => name in fields));
}

/**
 * Parses a `[key value]` pair, a keyed map, or the `[key from to]` of a compare-and-set. Use it only
 * if the values are known to be keyed.
 */
export function parseKeyedValue(value: unknown, f?: string): KeyedValue | undefined {
  if (f === 'cas' && Array.isArray(value) && value.length === 3)
    return { key: value[0], value: [value[1], value[2]] };
  return Array.isArray(value) && value.length === 2
    ? { key: value[0], value: value[1] }
    : parseKeyedMap(value);
}
