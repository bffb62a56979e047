// Chooses the properties of a sample object.

import { isMapping } from '../../../../../util/index.ts';
import type { DocumentNode } from '../document.ts';
import { generateMatches } from './pattern.ts';
import { listExamples, listVariants, type MergedSchema } from './schema.ts';
import { getPropertySchemas, listDependents, satisfies } from './validate.ts';

/**
 * `required` also gives the properties with examples, or all if none is required. `response`
 * gives the readable properties.
 */
export type Fields = 'required' | 'response';

const MAX_ADDED_KEYS = 100;

export function listPropertySchemas({ parts }: MergedSchema, key: string): DocumentNode[] {
  return parts.flatMap((part) => getPropertySchemas(part, key));
}

/** Returns the keys that the sample should have, and the fewest that the schema allows. */
export function chooseKeys(
  schema: MergedSchema,
  example: object | undefined,
  fields: Fields,
): [wanted: string[], fewest: string[]] {
  const required = schema.readTexts('required');
  // The examples of one part are alternatives, so only its first one adds properties.
  const examples = [example, ...schema.parts.map((part) => listExamples(part)[0])];
  const shown = examples.filter(isMapping).flatMap(Object.keys);
  const merge = (key: string): MergedSchema =>
    listVariants(listPropertySchemas(schema, key)).next().value as MergedSchema;
  const isAllowed = (key: string): boolean => {
    const property = merge(key);
    const isExcluded = property
      .read(fields === 'response' ? 'writeOnly' : 'readOnly')
      .includes(true);
    return !isExcluded && property.parts.every(({ value }) => value !== false);
  };
  const known = [...new Set([...schema.listProperties(), ...required, ...shown])].filter(isAllowed);
  const needed = known.filter((key) => required.includes(key));
  const isWanted = (key: string): boolean => {
    if (fields !== 'required' || needed.includes(key)) return true;
    if (shown.length > 0) return shown.includes(key);
    return needed.length === 0 || merge(key).parts.flatMap(listExamples).length > 0;
  };
  const min = Math.min(Math.max(0, ...schema.readNumbers('minProperties')), MAX_ADDED_KEYS);
  const spare = min === 0 ? [] : [...known, ...listNewKeys(schema, min).filter(isAllowed)];
  const complete = (chosen: readonly string[]): string[] => {
    const keys = new Set(chosen);
    for (const key of spare) if (keys.size < min) keys.add(key);
    for (const key of keys)
      for (const other of schema.parts.flatMap((part) => listDependents(part, key)))
        keys.add(other);
    return [...keys];
  };
  return [complete(known.filter(isWanted)), complete(needed)];
}

/** Lists names for the properties of a map. */
function listNewKeys(schema: MergedSchema, count: number): string[] {
  const names = schema.parts.map((part) => part.get('propertyNames'));
  const patterns = [
    ...schema.read('patternProperties').filter(isMapping).flatMap(Object.keys),
    ...names.flatMap((one) => one.get('pattern').text ?? []),
  ];
  return [
    ...names
      .flatMap((one) => [one.get('enum').value].flat())
      .filter((key) => typeof key === 'string'),
    ...Array.from({ length: count }, (_, at) => `key${at + 1}`),
    ...patterns.flatMap((pattern) => [...generateMatches(pattern, 1)]),
  ].filter((key) => names.every((one) => satisfies(key, one)));
}
