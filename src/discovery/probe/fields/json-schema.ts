// Overview: Helpers that build and simplify JSON Schemas.

import { isRecord, mapValues, omit, omitUndefined } from '../../../util/index.ts';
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

/** Replaces each `$ref` with its target. A reference inside its own target is expanded once. */
export function inlineReferences(
  schema: JsonSchema,
  findExternal: (reference: string) => unknown = () => undefined,
): JsonSchema {
  const visit = (node: unknown, root: unknown, open: readonly unknown[]): unknown => {
    if (Array.isArray(node)) return node.map((item) => visit(item, root, open));
    if (!isRecord(node)) return node;
    const { $ref, ...own } = omit(node, '$defs', '$schema') as Draft;
    if (node === root) delete own['definitions'];
    const rest = mapValues(own, (value) => visit(value, root, open));
    if (typeof $ref !== 'string') return rest;
    const isLocal = $ref.startsWith('#');
    const target = isLocal ? followPointer(root, $ref) : findExternal($ref);
    if (open.length >= MAX_DEPTH / 2 || open.includes(target)) return rest;
    return { ...(visit(target, isLocal ? root : target, [...open, target]) as Draft), ...rest };
  };
  return visit(schema, schema, []) as JsonSchema;
}

function followPointer(root: unknown, pointer: string): unknown {
  const keys = pointer.split('/').slice(1);
  return keys.reduce((node, key) => (isRecord(node) ? node[key] : undefined), root);
}
