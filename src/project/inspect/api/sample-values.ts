import { isMapping } from '../../../util/index.ts';
import { DocumentNode } from './document.ts';
import { isPlaceholder, UniqueText } from './placeholders.ts';
import { guessValue } from './samples/guess-value.ts';
import { sampleSchema } from './samples/sampler.ts';
import { isLoginPath } from './unique-fields.ts';

export { guessValue };

const MAX_DEPTH = 5;

/**
 * Makes a request value from a JSON Schema. If no property is required, `required` gives all.
 * @param path The path of the operation. The examples of a login are not made unique.
 */
export function sampleJsonSchema(
  schema: object,
  name: string,
  fields: 'required' | 'all',
  path = '',
): unknown {
  try {
    const options = { fields, keepsExamples: isLoginPath(path) };
    const sample = sampleSchema(DocumentNode.wrap(schema, name).resolve(), name, options);
    return sample === undefined ? guessValue(name) : sample;
  } catch {
    // An object from a running service may be cyclic, or have values that JSON lacks.
    return guessValue(name);
  }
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
