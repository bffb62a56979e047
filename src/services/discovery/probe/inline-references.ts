import { isRecord, mapValues, omit } from '../../../util/index.ts';
import type { JsonSchema } from './observations.ts';

/**
 * Copies a schema and replaces each `$ref` with its target. A recursive or unknown reference becomes
 * `{}`, which allows any value.
 * @param findShared Returns the schema with this `$id`, if it is defined elsewhere.
 */
export function inlineReferences(
  root: JsonSchema,
  findShared: (id: string) => unknown = () => undefined,
): JsonSchema {
  // Each object is copied once, because densely linked schemas would expand exponentially.
  const copies = new Map<unknown, JsonSchema>();

  function copy(value: unknown, document: unknown): unknown {
    if (Array.isArray(value)) return value.map((item) => copy(item, document));
    if (!isRecord(value)) return value;
    const known = copies.get(value);
    if (known !== undefined) return known;
    copies.set(value, {});
    const { $ref, $id } = value;
    const base = typeof $id === 'string' && !$id.startsWith('#') ? value : document;
    const own = mapValues(omit(value, '$defs', '$schema'), (child) => copy(child, base));
    if (typeof $id === 'string') delete own['$id'];
    if (typeof $ref === 'string') delete own['$ref'];
    const result = { ...(typeof $ref === 'string' && follow($ref, base)), ...own };
    copies.set(value, result);
    return result;
  }

  function follow(reference: string, base: unknown): JsonSchema | undefined {
    const [id = '', fragment = ''] = reference.split('#');
    const document = id === '' ? base : (findShared(id) ?? findById([root], id));
    const target = /^(?:$|\/)/.test(fragment)
      ? followPointer(document, fragment)
      : findById([document], `#${fragment}`);
    return isRecord(target) ? (copy(target, document) as JsonSchema) : undefined;
  }

  return copy(root, root) as JsonSchema;
}

function followPointer(document: unknown, pointer: string): unknown {
  let value = document;
  for (const token of pointer.split('/').slice(1)) {
    const key = decodeURIComponent(token).replaceAll('~1', '/').replaceAll('~0', '~');
    value = (value as Record<string, unknown> | undefined)?.[key];
  }
  return value;
}

/** Searches the schemas, and then their descendants. */
export function findById(schemas: readonly unknown[], id: string): unknown {
  const queue = new Set(schemas);
  for (const value of queue) {
    if (typeof value !== 'object' || value === null) continue;
    if ('$id' in value && (value.$id === id || value.$id === `${id}#`)) return value;
    for (const child of Object.values(value)) queue.add(child);
  }
  return undefined;
}
