/** Names of fields that hold a program's dependencies rather than its state. */
const DEPENDENCY_FIELDS: ReadonlySet<string> = new Set([
  'env',
  'port',
  'config',
  'observer',
  'monitor',
]);
const MAX_DEPTH = 8;

/** A JSON value. */
export type PlainData =
  | null
  | boolean
  | number
  | string
  | readonly PlainData[]
  | { readonly [name: string]: PlainData };

/**
 * Returns a program's public fields as plain data, including maps and sets, but without its env,
 * configuration and observer. To expose private fields, a protocol defines a `view`.
 */
export function programData(program: object | null): PlainData {
  return program === null ? null : toPlainData(program, new Set(), 0, false);
}

/** Like {@link programData}, for a value that was chosen to be shown, so no field is left out. */
export function toCompleteData(value: unknown): PlainData {
  return toPlainData(value, new Set(), 0, true);
}

function toPlainData(
  value: unknown,
  ancestors: Set<unknown>,
  depth: number,
  isComplete: boolean,
): PlainData {
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return value;
    case 'number':
      return Number.isFinite(value) ? value : String(value);
    case 'bigint':
    case 'symbol':
      return String(value);
    case 'undefined':
    case 'function':
      return null;
    case 'object':
      break;
  }
  if (value === null) return null;
  if (isComplete && Object.prototype.toString.call(value) === '[object Date]')
    return (value as Date).toJSON();
  if (ancestors.has(value) || depth > MAX_DEPTH) return '...';
  ancestors.add(value);
  const result = convertContainer(value, isComplete, (inner) =>
    toPlainData(inner, ancestors, depth + 1, isComplete),
  );
  ancestors.delete(value);
  return result;
}

function convertContainer(
  value: object,
  isComplete: boolean,
  inner: (value: unknown) => PlainData,
): PlainData {
  if (Array.isArray(value)) return value.map((item) => inner(item));
  if (ArrayBuffer.isView(value)) return Array.from(value as unknown as Iterable<unknown>, inner);
  if (value instanceof Set) return [...value].map((item) => inner(item));
  const entries =
    value instanceof Map
      ? [...value].map(([key, field]) => [formatKey(key), field] as const)
      : Object.entries(value).filter(
          ([name, field]) =>
            (isComplete || !DEPENDENCY_FIELDS.has(name)) && typeof field !== 'function',
        );
  const fields = entries.map(([name, field]) => [name, inner(field)] as const);
  // Omit objects that have only private state.
  return Object.fromEntries(fields.filter(([, field]) => isComplete || !isEmptyObject(field)));
}

function formatKey(key: unknown): string {
  return typeof key === 'string' ? key : JSON.stringify(key);
}

function isEmptyObject(field: PlainData): boolean {
  return (
    typeof field === 'object' &&
    field !== null &&
    !Array.isArray(field) &&
    Object.keys(field).length === 0
  );
}
