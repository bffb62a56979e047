// Overview: Helpers that build and simplify JSON Schemas.

import { isRecord, omitUndefined } from '../../../../util/index.ts';
import type { JsonSchema } from '../observations.ts';

/** Deeper levels of a schema, which may be recursive, accept any value. */
export const MAX_DEPTH = 8;

/** A JSON Schema under construction. */
export type Draft = Record<string, unknown>;

export interface Field {
  /** `*` stands for the items of an array. */
  readonly path: readonly string[];
  readonly schema: JsonSchema;
  readonly isRequired: boolean;
}

/** Nests fields in an object schema. The parents of a required field are required too. */
export function buildObject(fields: readonly Field[]): JsonSchema {
  const root: Draft = { type: 'object', properties: {} };
  for (const { path, schema, isRequired } of fields) {
    let node = root;
    for (const [index, key] of path.entries()) {
      if (key === '*') {
        node['type'] = 'array';
        node = (node['items'] ??= {}) as Draft;
        continue;
      }
      node['type'] = 'object';
      // A rule for each item of an array also holds if there is no array.
      if (isRequired && !path.includes('*', index))
        node['required'] = [...new Set([...((node['required'] ?? []) as string[]), key])];
      const properties = (node['properties'] ??= {}) as Record<string, Draft>;
      node = properties[key] = { ...properties[key] };
    }
    Object.assign(node, omitUndefined(schema));
  }
  return root;
}

/** Converts a lower or upper limit of a string's length, an array's length or a number. */
export function convertLimit(type: unknown, side: 'min' | 'max', limit: unknown): JsonSchema {
  if (typeof limit !== 'number') return {};
  if (type === 'string') return { [`${side}Length`]: limit };
  if (type === 'array') return { [`${side}Items`]: limit };
  return type === 'number' || type === 'integer' ? { [`${side}imum`]: limit } : {};
}

/** Returns the values of an array or of a TypeScript enum, which also maps numbers to names. */
export function listEnumValues(values: object): unknown[] {
  if (Array.isArray(values)) return [...(values as unknown[])];
  const all = values as Record<string, unknown>;
  return Object.values(all).filter((value) => typeof all[String(value)] !== 'number');
}

/** Returns a default value if it is JSON data, and undefined if it is computed. */
export function keepLiteral(value: unknown): unknown {
  return ['string', 'number', 'boolean'].includes(typeof value) ? value : undefined;
}

export function omitProperties(schema: JsonSchema, names: readonly string[]): JsonSchema {
  const { properties, required } = schema;
  if (!isRecord(properties) || names.length === 0) return schema;
  return {
    ...schema,
    properties: Object.fromEntries(
      Object.entries(properties).filter(([name]) => !names.includes(name)),
    ),
    required: (required as string[] | undefined)?.filter((name) => !names.includes(name)),
  };
}
