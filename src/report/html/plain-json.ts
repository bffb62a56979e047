/**
 * Converts a value to plain JSON data. User-defined nodes may hold values that `JSON.stringify`
 * rejects or empties (bigint, symbol, Map, Set), and these become strings, objects or lists.
 * Returns the value itself if it is already plain.
 */
export function toPlainJson(value: unknown): unknown {
  return isPlain(value) ? value : (convertToJson(value) ?? null);
}

function isPlain(value: unknown): boolean {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return true;
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  if (typeof value !== 'object') return false;
  if (Array.isArray(value)) return value.every(isPlain);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) return false;
  for (const key in value)
    if (!isPlain((value as Readonly<Record<string, unknown>>)[key])) return false;
  return true;
}

function convertToJson(value: unknown): unknown {
  const text = JSON.stringify(value, (_, inner: unknown) => {
    if (typeof inner === 'bigint' || typeof inner === 'symbol') return String(inner);
    if (inner instanceof Map) return Object.fromEntries(inner as Map<string, unknown>);
    return inner instanceof Set ? [...(inner as Set<unknown>)] : inner;
  }) as string | undefined;
  return text === undefined ? undefined : (JSON.parse(text) as unknown);
}
