import type { JsonSchema } from '../../observations.ts';

/** The first match wins. */
const COLUMN_TYPES: readonly (readonly [RegExp, JsonSchema])[] = [
  [/^objectid/, { type: 'string', format: 'objectid' }],
  [/^uuid/, { type: 'string', format: 'uuid' }],
  [/^bool/, { type: 'boolean' }],
  [/^(tiny|small|medium|big)?int(eger|\d+)?$/, { type: 'integer' }],
  [/^(number|numeric|decimal|float|double|real|money)/, { type: 'number' }],
  [/^dateonly/, { type: 'string', format: 'date' }],
  [/^(date|timestamp)/, { type: 'string', format: 'date-time' }],
  [/^time/, { type: 'string', format: 'time' }],
  [/array$/, { type: 'array' }],
  [/json|^map$/, { type: 'object' }],
  [/string|char|text/, { type: 'string' }],
];

/** Converts the name of an SQL or ORM type, such as `varchar` or `ObjectId`. */
export function convertColumnType(name: string): JsonSchema {
  return COLUMN_TYPES.find(([pattern]) => pattern.test(name.toLowerCase()))?.[1] ?? {};
}
