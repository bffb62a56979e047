import { isMapping } from '../../../util/index.ts';
import { DocumentNode } from './document.ts';
import { isPlaceholder, UniqueText } from './placeholders.ts';

const MAX_DEPTH = 5;
/** Schemas that refer to each other multiply a sample at every level. */
const MAX_VALUES = { request: 200, 'full-request': 200, response: 2_000 };
const MAX_ITEMS = 10;
const MAX_TEXT_LENGTH = 256;
/** The most digits that a client puts into a {@link UniqueText}. */
const UNIQUE_DIGITS = 3;

const FORMATS: Readonly<Record<string, string | UniqueText>> = {
  email: new UniqueText('user', '@example.com'),
  password: 'Secret-password-1',
  uuid: '00000000-0000-4000-8000-000000000001',
  date: '2026-06-01',
  'date-time': '2026-06-01T12:00:00Z',
  time: '12:00:00Z',
  uri: 'https://example.com/',
  url: 'https://example.com/',
  hostname: 'example.com',
  ipv4: '192.0.2.1',
  byte: 'dGV4dA==',
};

/** The format that a field's name suggests. */
const NAMES: readonly (readonly [RegExp, string])[] = [
  [/e-?mail$/i, 'email'],
  [/password/i, 'password'],
  [/(url|uri)$/i, 'url'],
  [/(^d|D|_d)ate$|[a-z]At$|_at$/, 'date-time'],
];

/** Makes up a value for a field of this JSON type. Without a type, the name decides. */
export function guessValue(name: string, type?: string): unknown {
  const isNumeric =
    /(^id|_id|Id)$|(amount|price|cents|quantity|qty|count|total|stock|^age|year)$/i.test(name) &&
    !/[a-z]id$/.test(name);
  if (
    type === 'boolean' ||
    (type === undefined && /^(is|has)[A-Z_]|^(done|completed|active)$/.test(name))
  )
    return true;
  if (type === 'number' || type === 'integer' || (type === undefined && isNumeric)) return 1;
  if (/(^id|_id|Id)$/.test(name)) return '1';
  const format = NAMES.find(([pattern]) => pattern.test(name))?.[1];
  if (format !== undefined) return FORMATS[format];
  return new UniqueText(
    name
      .replace(/[^A-Za-z]/g, '')
      .toLowerCase()
      .slice(0, 12) || 'text',
  );
}

/** Returns the example of a parameter, a media type or a schema, or undefined. */
export function findExample(node: DocumentNode): unknown {
  const examples = node.get('examples');
  if (node.get('example').exists) return node.get('example').value;
  if (Array.isArray(examples.value)) return examples.value[0];
  if (!isMapping(examples.value)) return node.get('x-example').value;
  const [first] = examples.keys();
  return first === undefined ? undefined : examples.get(first).get('value').value;
}

/**
 * Makes a value that satisfies a schema. A request has the required properties and those with
 * examples, and a response has all. A sample that would be too large has fewer levels.
 */
export function sampleSchema(schema: DocumentNode, name: string, role: Role): unknown {
  let sample: unknown;
  for (let maxDepth = 1; maxDepth <= MAX_DEPTH; maxDepth += 1) {
    const budget = maxDepth === 1 ? Infinity : MAX_VALUES[role];
    const sampling = { role, maxDepth, budget, isCutOff: false };
    const deeper = sampleLevels(schema, name, sampling, []);
    if (sampling.budget < 0) break;
    sample = deeper;
    if (!sampling.isCutOff) break;
  }
  return sample;
}

/** Makes a request value from a JSON Schema. With no required property, `required` gives all. */
export function sampleJsonSchema(
  schema: object,
  name: string,
  fields: 'required' | 'all',
): unknown {
  try {
    const root = DocumentNode.wrap({ ...schema, 'x-root': schema }, name).get('x-root');
    return sampleSchema(root, name, fields === 'all' ? 'full-request' : 'request');
  } catch {
    return guessValue(name);
  }
}

type Role = 'request' | 'full-request' | 'response';

interface Sampling {
  readonly role: Role;
  readonly maxDepth: number;
  /** The number of values that may still be made. */
  budget: number;
  isCutOff: boolean;
}

function sampleLevels(
  schema: DocumentNode,
  name: string,
  sampling: Sampling,
  parents: readonly string[],
): unknown {
  const { role, maxDepth } = sampling;
  sampling.isCutOff ||= parents.length > maxDepth;
  if (parents.length > maxDepth || parents.includes(schema.id)) return undefined;
  sampling.budget -= 1;
  if (sampling.budget < 0) return undefined;
  const parts = flattenSchema(schema);
  const read = (key: string): unknown => parts.find((part) => part.get(key).exists)?.get(key).value;
  const choices = read('enum');
  const given =
    parts.map(findExample).find((example) => example !== undefined) ??
    read('const') ??
    read('default') ??
    (Array.isArray(choices) ? (choices[0] as unknown) : undefined);
  if (given !== undefined) return given;
  const sampleChild = (child: DocumentNode, key: string): unknown =>
    sampleLevels(child, key, sampling, [...parents, schema.id]);
  const type = [read('type')].flat().find((one) => one !== 'null') as string | undefined;
  if (type === 'object' || read('properties') !== undefined)
    return sampleObject(parts, role, sampleChild);
  const readNumber = (key: string): number | undefined =>
    typeof read(key) === 'number' ? (read(key) as number) : undefined;
  if (type === 'array') {
    const items = parts.find((part) => part.get('items').exists)?.get('items');
    const { budget } = sampling;
    const item = items === undefined ? undefined : sampleChild(items, name);
    const length = Math.min(Math.max(readNumber('minItems') ?? 1, 1), MAX_ITEMS);
    if (budget < Infinity) sampling.budget -= (length - 1) * (budget - sampling.budget);
    return item === undefined ? [] : Array.from({ length }, () => item);
  }
  if (type === 'integer' || type === 'number')
    return sampleNumber(readNumber, read('exclusiveMinimum') === true, type === 'integer');
  const format = String(read('format'));
  const value = Object.hasOwn(FORMATS, format) ? FORMATS[format] : guessValue(name, type);
  return fitLength(value, readNumber('minLength') ?? 0, readNumber('maxLength') ?? Infinity);
}

/** Lists a schema with its `allOf` parts and the first alternative of `oneOf` and `anyOf`. */
function flattenSchema(schema: DocumentNode, seen = new Set<string>()): DocumentNode[] {
  if (seen.has(schema.id)) return [];
  seen.add(schema.id);
  const alternatives = [...schema.get('oneOf').items(), ...schema.get('anyOf').items()];
  const first = alternatives.filter((one) => one.get('type').text !== 'null').slice(0, 1);
  const parts = [...schema.get('allOf').items(), ...first];
  return [schema, ...parts.flatMap((part) => flattenSchema(part, seen))];
}

function sampleObject(
  parts: readonly DocumentNode[],
  role: Role,
  sampleChild: (child: DocumentNode, key: string) => unknown,
): unknown {
  const required = parts.flatMap((part): unknown[] => [part.get('required').value ?? []].flat());
  const properties = parts.flatMap((part) => {
    const all = part.get('properties');
    return all.keys().map((key) => [key, all.get(key)] as const);
  });
  const isSent = ([key, property]: readonly [string, DocumentNode]): boolean =>
    property.get('readOnly').value !== true &&
    (role === 'full-request' ||
      required.length === 0 ||
      required.includes(key) ||
      findExample(property) !== undefined);
  return Object.fromEntries(
    (role !== 'response' ? properties.filter(isSent) : properties)
      .map(([key, property]) => [key, sampleChild(property, key)] as const)
      .filter(([, value]) => value !== undefined),
  );
}

function sampleNumber(
  read: (key: string) => number | undefined,
  excludesMinimum: boolean,
  isInteger: boolean,
): number {
  const above = read('exclusiveMinimum') ?? (excludesMinimum ? read('minimum') : undefined);
  const below = read('exclusiveMaximum');
  const min = above === undefined ? (read('minimum') ?? 1) : above + 1;
  const step = read('multipleOf') ?? 1;
  const value = Math.ceil(Math.max(min, 1) / step) * step;
  if (!isInteger && below !== undefined && value >= below)
    return ((above ?? read('minimum') ?? below - 1) + below) / 2;
  return Math.min(value, read('maximum') ?? Infinity, (below ?? Infinity) - 1);
}

function fitLength(value: unknown, minLength: number, maxLength: number): unknown {
  const length = Math.min(minLength, MAX_TEXT_LENGTH);
  if (typeof value === 'string') return value.padEnd(length, '1').slice(0, maxLength);
  if (!(value instanceof UniqueText)) return value;
  const prefix = value.prefix.padEnd(length - value.suffix.length - 1, 'x');
  return prefix.length + UNIQUE_DIGITS + value.suffix.length <= maxLength
    ? new UniqueText(prefix, value.suffix)
    : prefix.padEnd(length, 'x').slice(0, maxLength);
}

/** Returns a copy of a sample in which `replace` has converted each {@link UniqueText}. */
export function replaceUniqueText(value: unknown, replace: (text: UniqueText) => unknown): unknown {
  if (value instanceof UniqueText) return replace(value);
  if (Array.isArray(value)) return value.map((item) => replaceUniqueText(item, replace));
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, replaceUniqueText(item, replace)]),
  );
}

/** Returns the shortest path to a text or number in a sample whose key matches, or null. */
export function findField(sample: unknown, matches: (key: string) => boolean): string[] | null {
  let level: (readonly [path: string[], value: unknown])[] = [[[], sample]];
  for (let depth = 0; depth < MAX_DEPTH; depth += 1) {
    level = level.flatMap(([path, value]) =>
      isRecord(value)
        ? Object.entries(value).map(([key, item]) => [[...path, key], item] as [string[], unknown])
        : [],
    );
    const found = level.find(([path, value]) => !isRecord(value) && matches(path.at(-1)!));
    if (found !== undefined) return found[0];
  }
  return null;
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return isMapping(value) && !isPlaceholder(value);
}
