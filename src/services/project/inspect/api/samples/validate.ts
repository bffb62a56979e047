// Checks a sample against a schema. Ajv compiles each schema, which is too slow for thousands of
// operations, and it rejects the mix of dialects that real descriptions have.

import { isDeepStrictEqual } from 'node:util';

import { isMapping } from '../../../../../util/index.ts';
import type { DocumentNode } from '../document.ts';
import { UniqueText } from '../placeholders.ts';
import { matchesFormat } from './formats.ts';
import { matchesPattern } from './pattern.ts';
import { getItemSchemas, listSubschemas, readKeyword } from './schema.ts';

/** The smallest and largest numbers that a client puts into a {@link UniqueText}. */
const UNIQUE_NUMBERS = [100, 9_999];

/** @param parents The schemas that are being checked for this same value. */
export function satisfies(
  value: unknown,
  schema: DocumentNode,
  parents: readonly string[] = [],
): boolean {
  if (value instanceof UniqueText)
    return UNIQUE_NUMBERS.every((number) =>
      satisfies(`${value.prefix}${number}${value.suffix}`, schema, parents),
    );
  if (!schema.referrers.every((referrer) => satisfies(value, referrer, parents))) return false;
  if (!isMapping(schema.value)) return schema.value !== false;
  const keywords = schema.value;
  if (parents.includes(schema.id)) return true;
  if (value === null && (keywords['nullable'] === true || keywords['x-nullable'] === true))
    return true;
  return (
    hasAllowedValue(value, keywords) &&
    (typeof value !== 'number' || isValidNumber(value, keywords)) &&
    (typeof value !== 'string' || isValidText(value, keywords)) &&
    (!Array.isArray(value) || isValidArray(value, schema)) &&
    (!isMapping(value) || isValidObject(value, schema)) &&
    satisfiesSubschemas(schema, (one) => satisfies(value, one, [...parents, schema.id]))
  );
}

type Keywords = Readonly<Record<string, unknown>>;

function hasAllowedValue(value: unknown, keywords: Keywords): boolean {
  const { type, enum: choices } = keywords;
  const actual = value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
  const isOfType = (one: unknown): boolean =>
    one === actual || (one === 'integer' && Number.isInteger(value));
  return (
    (type === undefined || [type].flat().some(isOfType)) &&
    (!('const' in keywords) || isDeepStrictEqual(value, keywords['const'])) &&
    (!Array.isArray(choices) || choices.some((choice) => isDeepStrictEqual(value, choice)))
  );
}

function satisfiesSubschemas(
  schema: DocumentNode,
  check: (schema: DocumentNode) => boolean,
): boolean {
  const has = (keyword: string): boolean => readKeyword(schema, keyword) !== undefined;
  const [anyOf, oneOf] = [listSubschemas(schema, 'anyOf'), listSubschemas(schema, 'oneOf')];
  const matches = oneOf.filter(check).length;
  return (
    listSubschemas(schema, 'allOf').every(check) &&
    (anyOf.length === 0 || anyOf.some(check)) &&
    // A discriminator decides between subtypes that overlap.
    (oneOf.length === 0 || matches === 1 || (matches > 1 && has('discriminator'))) &&
    (!has('not') || !check(schema.get('not'))) &&
    (!has('if') || check(schema.get(check(schema.get('if')) ? 'then' : 'else')))
  );
}

function isWithin(size: number, min: unknown, max: unknown): boolean {
  return (typeof min !== 'number' || size >= min) && (typeof max !== 'number' || size <= max);
}

function isValidNumber(value: number, keywords: Keywords): boolean {
  const { minimum, maximum, exclusiveMinimum, exclusiveMaximum, multipleOf } = keywords;
  // OpenAPI 3.0 has flags where JSON Schema has numbers.
  const above = exclusiveMinimum === true ? minimum : exclusiveMinimum;
  const below = exclusiveMaximum === true ? maximum : exclusiveMaximum;
  return (
    isWithin(value, minimum, maximum) &&
    isWithin(value, above, below) &&
    value !== above &&
    value !== below &&
    (typeof multipleOf !== 'number' || Number.isInteger(value / multipleOf))
  );
}

function isValidText(value: string, { minLength, maxLength, pattern, format }: Keywords): boolean {
  return (
    isWithin(Array.from(value).length, minLength, maxLength) &&
    (typeof format !== 'string' || matchesFormat(value, format)) &&
    (typeof pattern !== 'string' || matchesPattern(value, pattern))
  );
}

function isValidArray(items: readonly unknown[], schema: DocumentNode): boolean {
  const { minItems, maxItems, uniqueItems, contains } = schema.value as Keywords;
  return (
    isWithin(items.length, minItems, maxItems) &&
    (uniqueItems !== true ||
      new Set(items.map((item) => JSON.stringify(item))).size === items.length) &&
    (contains === undefined || items.some((item) => satisfies(item, schema.get('contains')))) &&
    items.every((item, at) => getItemSchemas(schema, at).every((one) => satisfies(item, one)))
  );
}

function isValidObject(value: Keywords, schema: DocumentNode): boolean {
  const { minProperties, maxProperties, required, propertyNames } = schema.value as Keywords;
  const keys = Object.keys(value);
  const isMissing = (key: unknown): boolean =>
    typeof key === 'string' &&
    !Object.hasOwn(value, key) &&
    !getPropertySchemas(schema, key).some((one) => readKeyword(one, 'readOnly') === true);
  return (
    isWithin(keys.length, minProperties, maxProperties) &&
    ![required, ...keys.map((key) => listDependents(schema, key))].flat().some(isMissing) &&
    (propertyNames === undefined ||
      keys.every((key) => satisfies(key, schema.get('propertyNames')))) &&
    keys.every((key) => getPropertySchemas(schema, key).every((one) => satisfies(value[key], one)))
  );
}

/** Lists the properties that are required once this one is present. */
export function listDependents(schema: DocumentNode, key: string): string[] {
  return ['dependentRequired', 'dependencies']
    .map((keyword) => readKeyword(schema, keyword))
    .flatMap((lists) => (isMapping(lists) ? lists[key] : []))
    .filter((name) => typeof name === 'string');
}

/** Lists the schemas that a schema applies to the property with this name. */
export function getPropertySchemas(schema: DocumentNode, key: string): DocumentNode[] {
  const patterns = readKeyword(schema, 'patternProperties');
  const schemas = [
    schema.get('properties').get(key),
    ...Object.keys(isMapping(patterns) ? patterns : {})
      .filter((pattern) => matchesPattern(key, pattern))
      .map((pattern) => schema.get('patternProperties').get(pattern)),
  ].filter(({ value }) => value !== undefined);
  return schemas.length > 0
    ? schemas
    : [schema.get('additionalProperties')].filter(({ exists }) => exists);
}
