import { isMapping } from '../../../../util/index.ts';
import { DocumentNode } from './document.ts';
import { isPlaceholder, UniqueText } from './placeholders.ts';
import { guessValue } from './samples/guess-value.ts';
import { sampleSchema } from './samples/sampler.ts';
import { isLoginPath } from './unique-fields.ts';

export { guessValue };

/**
 * Makes a request value from a JSON Schema. It has the required properties, or all if none is.
 * @param path The path of the operation. The examples of a login are not made unique.
 */
export function sampleJsonSchema(
  schema: object,
  name: string,

  path = '',
): unknown {
  try {
    const options = { fields: 'required', keepsExamples: isLoginPath(path) } as const;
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

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return isMapping(value) && !isPlaceholder(value);
}
