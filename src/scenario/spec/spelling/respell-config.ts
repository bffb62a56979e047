import type { Path } from '../../../util/index.ts';
import type { Draft } from './draft.ts';
import { expandList, respellDuration } from './respell-schema.ts';
import { findStandardWord, SYNONYMS } from './synonyms.ts';
import type { RunSubject } from '../../model/subject.ts';

/** The part of JSON Schema that config rows use. */
interface ValueSchema {
  readonly properties?: Readonly<Record<string, ValueSchema>>;
  readonly additionalProperties?: ValueSchema | boolean;
  readonly items?: ValueSchema;
  readonly anyOf?: readonly ValueSchema[];
  readonly enum?: readonly unknown[];
  readonly pattern?: string;
}

/** Respells the keys and values of `config`, at any depth, for a protocol with a config table. */
export function respellConfig(draft: Draft, { options }: RunSubject): void {
  if (options === undefined || !draft.has(['config'])) return;
  const rows = Object.entries(options).map(([key, { schema }]) => [key, schema] as const);
  respell(draft, ['config'], { properties: Object.fromEntries(rows) });
}

function respell(draft: Draft, path: Path, schema: ValueSchema): void {
  const { properties, additionalProperties: entry, items, anyOf = [] } = schema;
  for (const alternative of anyOf) respell(draft, path, alternative);
  if (properties !== undefined) draft.respellKeys(path, Object.keys(properties), SYNONYMS.config);
  else if (typeof entry === 'object' && entry.properties !== undefined) expandList(draft, path, {});
  for (const key of draft.listKeys(path)) {
    const inner =
      properties !== undefined && Object.hasOwn(properties, key) ? properties[key] : entry;
    if (typeof inner === 'object') respell(draft, [...path, key], inner);
  }
  if (items !== undefined) for (const item of draft.listItems(path)) respell(draft, item, items);
  const reading = findReading(draft.get(path), schema);
  if (reading !== undefined) draft.set(path, reading);
}

function findReading(value: unknown, { enum: choices = [], pattern }: ValueSchema): unknown {
  const words = choices.filter((choice) => typeof choice === 'string');
  // A switch stands for a choice only if there is exactly one way to turn the feature on.
  if (typeof value === 'boolean' && words.includes('none')) {
    const others = words.filter((word) => word !== 'none');
    return !value ? 'none' : others.length === 1 ? others[0] : undefined;
  }
  if (typeof value !== 'string') return undefined;
  if (pattern === undefined) return findStandardWord(value, words);
  const valid = new RegExp(pattern);
  const duration = valid.test(value) ? undefined : respellDuration(value);
  return duration !== undefined && valid.test(duration) ? duration : undefined;
}
