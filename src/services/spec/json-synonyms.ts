// Adds the synonyms and shorthands of spelling/ to the JSON Schema, so that editors accept what a
// run accepts. Synonyms are marked as deprecated, so editors complete only the standard words.

import { SYNONYMS, type Synonyms } from '../../scenario/spec/spelling/synonyms.ts';
import { isMapping, mapValues } from '../../util/index.ts';

type Schema = Readonly<Record<string, unknown>>;

/** The keys that have defaults. The Zod schema requires them, because it checks completed files. */
const DEFAULTED = ['name', 'title', 'topology', 'servers', 'duration', 'mix'];

const NAMES = { type: 'array', items: { type: 'string' } };
/** Further forms of the values of these keys. */
const SHORTHANDS: Readonly<Record<string, readonly Schema[]>> = {
  seed: [{ type: 'integer' }],
  topology: [{ type: 'integer' }, NAMES],
  workload: [{ const: 'default' }],
  mix: [NAMES],
  groups: [{ type: 'array', items: { anyOf: [{ type: 'string' }, NAMES] } }],
  types: [{ type: 'string' }],
  when: [{ type: 'string' }],
  asks: [{ type: 'string' }, NAMES],
};

/** Keys that are read as settings of another section, by a key of the mapping that may have them. */
const MOVED_KEYS: Readonly<Record<string, readonly string[]>> = {
  protocol: ['servers', 'nodes', 'clients', 'latency'],
  mix: ['clients', 'duration', 'rate'],
  mayMiss: ['rate', 'probability', 'percent'],
};

/** Returns a copy of a schema that also accepts the synonyms of its keys, at any depth. */
export function addSynonyms(schema: unknown, keys: Synonyms): unknown {
  if (Array.isArray(schema)) return schema.map((one) => addSynonyms(one, keys));
  if (!isMapping(schema)) return schema;
  const { properties, required, ...rest } = schema;
  const copy = mapValues(rest, (inner) => addSynonyms(inner, keys));
  if (!isMapping(properties)) return copy;
  const aliases = Object.keys(properties).flatMap((key) => [
    ...listSpellings(key, keys).map((word) => [word, `Synonym of ${key}.`] as const),
    ...(MOVED_KEYS[key] ?? []).map((word) => [word, 'Shorthand for a nested key.'] as const),
  ]);
  const needed = ((required ?? []) as string[]).filter(
    (key) => key === 'protocol' || !(DEFAULTED.includes(key) || ['kind', 'do'].includes(key)),
  );
  return {
    ...copy,
    properties: {
      ...Object.fromEntries(
        aliases
          .filter(([word]) => !Object.hasOwn(properties, word))
          .map(([word, description]) => [word, { description, deprecated: true }]),
      ),
      ...mapValues(properties, (inner, key) => widen(key, addSynonyms(inner, keys) as Schema)),
    },
    ...(needed.length > 0 && { required: needed }),
  };
}

/** Lists the synonyms of a word, and the kebab-case and camelCase forms of it and of them. */
export function listSpellings(word: string, synonyms: Synonyms): string[] {
  const words = [word, ...(Object.hasOwn(synonyms, word) ? synonyms[word]!.split(' ') : [])];
  const forms = words.flatMap((one) => [
    one.replaceAll(/(?<=[a-z])[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
    one.replaceAll(/-([a-z])/g, (_, letter: string) => letter.toUpperCase()),
  ]);
  return [...new Set(forms)].filter((form) => form !== word);
}

function widen(key: string, schema: Schema): Schema {
  const { description, ...form } = schema;
  const others =
    key === 'kind' && Array.isArray(form['enum'])
      ? [{ enum: Object.values(SYNONYMS.faults).join(' ').split(' '), deprecated: true }]
      : SHORTHANDS[key];
  return others === undefined ? schema : { description, anyOf: [form, ...others] };
}
