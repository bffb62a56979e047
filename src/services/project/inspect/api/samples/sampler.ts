// Overview: Makes a value for a schema by trial. It lists candidates, from the examples down to
// generated values, and takes the first that `validate.ts` accepts.

import { isMapping } from '../../../../../util/index.ts';
import type { DocumentNode } from '../document.ts';
import { UniqueText } from '../placeholders.ts';
import { isUsuallyUnique, toUniqueText } from '../unique-fields.ts';
import { postponeDate } from './formats.ts';
import { guessValue, toSingular } from './guess-value.ts';
import { chooseKeys, listPropertySchemas, type Fields } from './object-keys.ts';
import { listNumbers, listTexts } from './scalars.ts';
import {
  findDiscriminator,
  getItemSchemas,
  listExamples,
  listVariants,
  type MergedSchema,
} from './schema.ts';
import { satisfies } from './validate.ts';

const MAX_DEPTH = 8;
/** Schemas that refer to each other multiply a sample at every level. */
const MAX_VALUES = { required: 300, all: 300, response: 2_000 };
const MAX_ITEMS = 100;
const MAX_VARIANTS = 24;
/** A schema that nothing satisfies would otherwise have every combination of choices tried. */
const MAX_REJECTIONS = 5_000;

export interface SampleOptions {
  readonly fields: Fields;
  /** Whether the examples name something that exists, such as the account of a login. */
  readonly keepsExamples?: boolean;
  /** Examples from outside the schema. */
  readonly examples?: readonly unknown[];
}

/** A value to be made. */
interface Slot {
  readonly schemas: readonly DocumentNode[];
  readonly name: string;
  /** The parts of the enclosing examples that belong to this value. */
  readonly examples: readonly unknown[];
  /** The shapes of the enclosing values, to detect recursion. */
  readonly parents: readonly string[];
  readonly depth: number;
  readonly isInList: boolean;
  readonly isUnique: boolean;
  /** How many valid values to pass over, so that the items of a set differ. */
  readonly skip: number;
}

/** Makes a value that satisfies a schema. A sample that would be too large has fewer levels. */
export function sampleSchema(schema: DocumentNode, name: string, options: SampleOptions): unknown {
  const { examples = [] } = options;
  const root = {
    schemas: [schema],
    name,
    examples,
    parents: [],
    depth: 0,
    isInList: false,
    isUnique: false,
    skip: 0,
  };
  let sample: unknown;
  for (let maxDepth = 1; maxDepth <= MAX_DEPTH; maxDepth += 1) {
    const sampler = new Sampler(options, maxDepth);
    const deeper = sampler.sample(root);
    if (sampler.budget < 0) break;
    sample = deeper;
    if (!sampler.isCutOff) break;
  }
  return sample;
}

class Sampler {
  /** The number of values that may still be made. */
  budget: number;
  isCutOff = false;
  readonly #options: SampleOptions;
  readonly #maxDepth: number;
  #rejections = 0;

  constructor(options: SampleOptions, maxDepth: number) {
    this.#options = options;
    this.#maxDepth = maxDepth;
    this.budget = maxDepth === 1 ? Infinity : MAX_VALUES[options.fields];
  }

  /** Returns the first candidate if none is valid, and undefined where the sample must end. */
  sample(slot: Slot): unknown {
    this.isCutOff ||= slot.depth > this.#maxDepth;
    if (slot.depth > this.#maxDepth) return undefined;
    this.budget -= 1;
    if (this.budget < 0) return undefined;
    const { budget } = this;
    const valid = new Set<string>();
    let best: { readonly value: unknown; readonly budget: number } | undefined;
    for (const [value, isExample] of this.#listCandidates(slot)) {
      const made = { value, budget: this.budget };
      if (made.budget < 0) return undefined;
      this.budget = budget;
      if (value === undefined) continue;
      // A response only shows where its fields are.
      const isFinal =
        !isExample && (this.#options.fields === 'response' || this.#rejections > MAX_REJECTIONS);
      if (isFinal || slot.schemas.every((schema) => satisfies(value, schema))) {
        best = made;
        if (isFinal || valid.add(JSON.stringify(value)).size > slot.skip) break;
        // The properties of an object have skipped their own values.
        if (!isExample && typeof value === 'object' && !(value instanceof UniqueText)) break;
      } else {
        this.#rejections += 1;
        if (!isExample) best ??= made;
      }
    }
    this.budget = best?.budget ?? budget;
    return best?.value;
  }

  *#listCandidates(slot: Slot): Generator<readonly [value: unknown, isExample: boolean]> {
    let isNullable = false;
    const variants: MergedSchema[] = [];
    for (const schema of listVariants(slot.schemas))
      if (variants.push(schema) === MAX_VARIANTS) break;
    // An example may belong to any variant, so it goes before the values made for the first.
    for (const schema of variants)
      for (const example of this.#listGiven(schema, slot)) yield [example, true];
    for (const schema of sortByExample(variants, slot.examples)) {
      isNullable ||= schema.read('nullable').includes(true);
      const types = schema.listTypes();
      const choices = [...schema.read('const'), ...schema.read('enum').flat()];
      for (const choice of choices) if (choice !== null) yield [choice, false];
      isNullable ||= choices.includes(null) || types.includes('null');
      if (choices.length > 0) continue;
      const isRecursive = schema.shape !== '' && slot.parents.includes(schema.shape);
      for (const type of types.length > 0 ? types : [undefined])
        if (!isRecursive || type !== 'object' || slot.examples.length > 0)
          for (const value of this.#generate(type, schema, slot)) yield [value, false];
    }
    if (isNullable) yield [null, false];
  }

  /** Lists the examples and defaults that are not objects, which are merged property by property. */
  *#listGiven(schema: MergedSchema, { examples, name, isUnique }: Slot): Generator {
    const defaults = schema
      .read('default')
      .filter((one) => !/^(?:null|""|\[\])$/.test(JSON.stringify(one)));
    const adapts = this.#options.fields !== 'response' && this.#options.keepsExamples !== true;
    for (const example of [...examples, ...schema.parts.flatMap(listExamples), ...defaults]) {
      if (typeof example === 'string' && example !== '' && adapts)
        yield isUnique ? toUniqueText(example) : postponeDate(example, name);
      if (!isMapping(example)) yield example;
    }
  }

  *#generate(type: string | undefined, schema: MergedSchema, slot: Slot): Generator {
    const { name } = slot;
    const examples = [
      ...slot.examples,
      ...schema.parts.flatMap(listExamples),
      ...schema.read('default'),
    ];
    const objects = examples.filter(isMapping).filter((one) => Object.keys(one).length > 0);
    if (type === 'object' || (type === undefined && examples.some(isMapping))) {
      const [wanted, fewest] = chooseKeys(schema, objects[0], this.#options.fields);
      yield this.#makeObject(schema, slot, objects, wanted);
      if (fewest.length < wanted.length) yield this.#makeObject(schema, slot, objects, fewest);
    } else if (type === 'array') {
      yield this.#makeArray(schema, slot, examples.filter(Array.isArray).flat(), 1);
      yield this.#makeArray(schema, slot, [], 0);
    } else if (type === 'boolean') yield* [true, false];
    else if (type === 'number' || type === 'integer') {
      for (const number of listNumbers(schema, name))
        if (type === 'number' || Number.isInteger(number)) yield number;
    } else if (type !== 'null') {
      if (type === undefined) yield guessValue(name);
      yield* listTexts(schema, name);
    }
  }

  #makeObject(
    schema: MergedSchema,
    slot: Slot,
    examples: readonly Readonly<Record<string, unknown>>[],
    chosen: readonly string[],
  ): unknown {
    const [tagKey, tag] = findDiscriminator(schema) ?? [];
    const keys = tagKey === undefined ? chosen : [...new Set([tagKey, ...chosen])];
    const getSchemas = (key: string): DocumentNode[] => listPropertySchemas(schema, key);
    const entries = keys.map((key) => {
      const given = examples
        .filter((example) => Object.hasOwn(example, key))
        .map((example) => example[key]);
      const value = this.sample({
        ...descend(slot, schema),
        schemas: getSchemas(key),
        name: key,
        examples: key === tagKey ? [tag] : given,
        isUnique: key !== tagKey && !slot.isInList && isUsuallyUnique(key, keys),
        skip: key === tagKey ? 0 : slot.skip,
      });
      return [key, value] as const;
    });
    const required = schema.readTexts('required');
    const isKept = ([key, value]: readonly [string, unknown]): boolean =>
      value !== undefined &&
      (this.#options.fields === 'response' ||
        required.includes(key) ||
        getSchemas(key).every((one) => satisfies(value, one)));
    return Object.fromEntries(entries.filter(isKept));
  }

  #makeArray(
    schema: MergedSchema,
    slot: Slot,
    examples: readonly unknown[],
    usualLength: number,
  ): unknown[] {
    const tuples = [...schema.read('prefixItems'), ...schema.read('items')].filter(Array.isArray);
    const wanted = Math.max(
      usualLength,
      ...schema.readNumbers('minItems'),
      ...tuples.map(({ length }) => length * usualLength),
    );
    const length = Math.min(wanted, MAX_ITEMS, ...schema.readNumbers('maxItems'));
    const isSet = schema.read('uniqueItems').includes(true);
    const contained = schema.parts
      .map((part) => part.get('contains'))
      .filter(({ exists }) => exists);
    const items: unknown[] = [];
    for (let skip = slot.skip; items.length < length && skip <= slot.skip + 2 * length;) {
      const at = items.length;
      const item = this.sample({
        ...descend(slot, schema),
        schemas: [
          ...schema.parts.flatMap((part) => getItemSchemas(part, at)),
          ...(at === 0 ? contained : []),
        ],
        name: toSingular(slot.name),
        examples: examples.slice(at, at + 1),
        isInList: true,
        isUnique: false,
        skip,
      });
      if (item === undefined) break;
      if (isSet && items.some((other) => JSON.stringify(other) === JSON.stringify(item))) skip += 1;
      else items.push(item);
    }
    return items;
  }
}

function descend(slot: Slot, { shape }: MergedSchema): Slot {
  return { ...slot, parents: [...slot.parents, shape], depth: slot.depth + 1 };
}

/** Puts first the variants that the example of an object belongs to. */
function sortByExample(
  variants: readonly MergedSchema[],
  [example]: readonly unknown[],
): readonly MergedSchema[] {
  if (variants.length === 1 || !isMapping(example)) return variants;
  const fits = (schema: MergedSchema): boolean => {
    const [key, tag] = findDiscriminator(schema) ?? [];
    return (
      (key === undefined || example[key] === tag) &&
      schema.parts.every((part) => satisfies(example, part))
    );
  };
  return [...new Set([...variants.filter(fits), ...variants])];
}
