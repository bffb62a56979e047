// Reads JSON Schemas leniently: a keyword of the wrong type is ignored.

import { isMapping } from '../../../../../util/index.ts';
import type { DocumentNode } from '../document.ts';

/** Alternatives, each of which is a list of schemas that all apply. */
type Choice = readonly (readonly DocumentNode[])[];

const IMPLIED_TYPES: readonly (readonly [type: string, keywords: readonly string[]])[] = [
  ['object', ['properties', 'additionalProperties', 'patternProperties', 'minProperties']],
  ['array', ['items', 'prefixItems', 'minItems']],
  ['number', ['minimum', 'maximum', 'exclusiveMinimum', 'exclusiveMaximum', 'multipleOf']],
  ['string', ['pattern', 'minLength', 'maxLength', 'format']],
];

/** The schemas that apply to one value, after one alternative of each choice has been taken. */
export class MergedSchema {
  readonly parts: readonly DocumentNode[];

  constructor(parts: readonly DocumentNode[]) {
    this.parts = parts;
  }

  /** Equal for the same kind of object, however it is referred to. Empty for other values. */
  get shape(): string {
    return this.parts
      .filter((part) => readKeyword(part, 'properties') !== undefined)
      .map(({ id }) => id)
      .join();
  }

  /** Lists the values of a keyword in all parts. */
  read(keyword: string): unknown[] {
    return this.parts.map((part) => readKeyword(part, keyword)).filter((one) => one !== undefined);
  }

  readNumbers(keyword: string): number[] {
    return this.read(keyword).filter((one) => typeof one === 'number');
  }

  readTexts(keyword: string): string[] {
    return this.read(keyword)
      .flat()
      .filter((one) => typeof one === 'string');
  }

  /** Lists the types that every part allows, with `null` last. It is empty if none has a type. */
  listTypes(): string[] {
    const lists = this.read('type').map((type) => [type].flat());
    const allows = (list: unknown[], type: string): boolean =>
      list.includes(type) || (type === 'integer' && list.includes('number'));
    const types = [...new Set(this.readTexts('type'))].filter((type) =>
      lists.every((list) => allows(list, type)),
    );
    if (types.length > 0)
      return types.sort((one, other) => Number(one === 'null') - Number(other === 'null'));
    const implied = IMPLIED_TYPES.find(([, keywords]) =>
      keywords.some((key) => this.read(key).length > 0),
    );
    if (implied !== undefined) return [implied[0]];
    return this.readTexts('required').length > 0 ? ['object'] : [];
  }

  listProperties(): string[] {
    return [...new Set(this.read('properties').filter(isMapping).flatMap(Object.keys))];
  }
}

export function readKeyword({ value }: DocumentNode, keyword: string): unknown {
  return isMapping(value) && Object.hasOwn(value, keyword) ? value[keyword] : undefined;
}

export function listSubschemas(schema: DocumentNode, keyword: string): DocumentNode[] {
  return Array.isArray(readKeyword(schema, keyword)) ? schema.get(keyword).items() : [];
}

/** Lists the schemas that a schema applies to the item at this index. */
export function getItemSchemas(schema: DocumentNode, index: number): DocumentNode[] {
  // Before draft 2020-12, a list in `items` described a tuple.
  const [tuple, rest] = Array.isArray(readKeyword(schema, 'items'))
    ? ['items', 'additionalItems']
    : ['prefixItems', 'items'];
  const item = listSubschemas(schema, tuple)[index] ?? schema.get(rest);
  return item.exists ? [item] : [];
}

/** Lists each way to satisfy all of these schemas, lazily, because choices multiply. */
export function listVariants(schemas: readonly DocumentNode[]): Generator<MergedSchema> {
  return expandChoices([[schemas]], []);
}

function* expandChoices(
  [choice, ...rest]: readonly Choice[],
  parts: readonly DocumentNode[],
): Generator<MergedSchema> {
  if (choice === undefined) {
    yield new MergedSchema(parts);
    return;
  }
  for (const alternative of choice) {
    const added = alternative
      .flatMap((schema) => [...schema.referrers, schema])
      .filter((schema) => !parts.some(({ id }) => id === schema.id));
    const all = [...parts, ...added];
    yield* expandChoices([...added.flatMap((schema) => listChoices(schema, all)), ...rest], all);
  }
}

function listChoices(schema: DocumentNode, parts: readonly DocumentNode[]): Choice[] {
  const isNull = (one: DocumentNode): number => Number(readKeyword(one, 'type') === 'null');
  const unions = ['oneOf', 'anyOf'].map((keyword) => listSubschemas(schema, keyword));
  // A base schema names its subtypes only in the mapping of its discriminator.
  const subtypes = listSubtypes(schema).map(([, subtype]) => subtype);
  const isChosen = subtypes.some(({ id }) => parts.some((part) => part.id === id));
  if (unions.flat().length === 0 && !isChosen) unions.push(subtypes);
  const choices: Choice[] = [
    ...listSubschemas(schema, 'allOf').map((part) => [[part]]),
    ...unions.map((union) =>
      union.sort((one, other) => isNull(one) - isNull(other)).map((one) => [one]),
    ),
  ];
  if (readKeyword(schema, 'if') !== undefined)
    choices.push([
      [],
      [schema.get('then')],
      [schema.get('else')],
      [schema.get('if'), schema.get('then')],
    ]);
  return choices.filter((choice) => choice.length > 0);
}

function listSubtypes(schema: DocumentNode): (readonly [tag: string, subtype: DocumentNode])[] {
  if (readKeyword(schema, 'discriminator') === undefined) return [];
  const mapping = schema.get('discriminator').get('mapping');
  return Object.keys(isMapping(mapping.value) ? mapping.value : {}).flatMap((tag) => {
    const subtype = mapping.get(tag).findSchema();
    return subtype === null ? [] : [[tag, subtype] as const];
  });
}

/** Returns the property that tells the subtypes apart, and its value for this variant. */
export function findDiscriminator({
  parts,
}: MergedSchema): readonly [key: string, tag: string] | null {
  const owner = parts.find((part) => readKeyword(part, 'discriminator') !== undefined);
  if (owner === undefined) return null;
  const discriminator = owner.get('discriminator');
  const key = discriminator.text ?? discriminator.get('propertyName').text;
  const mapped = listSubtypes(owner).find(([, { id }]) => parts.some((part) => part.id === id));
  const union = ['oneOf', 'anyOf'].flatMap((keyword) => listSubschemas(owner, keyword));
  const named = parts.find(
    (part) =>
      part.schemaName !== undefined &&
      (union.length === 0 || union.some(({ id }) => id === part.id)),
  );
  const tag = mapped?.[0] ?? named?.schemaName;
  return key === undefined || tag === undefined ? null : [key, tag];
}

/** Lists the examples of a parameter, a media type or a schema. */
export function listExamples(node: DocumentNode): unknown[] {
  const examples = readKeyword(node, 'examples');
  const named = Object.keys(isMapping(examples) ? examples : {}).map((name) =>
    readKeyword(node.get('examples').get(name), 'value'),
  );
  const listed: unknown[] = Array.isArray(examples) ? examples : named;
  return [readKeyword(node, 'example'), ...listed, readKeyword(node, 'x-example')].filter(
    (example) => example !== undefined && example !== null,
  );
}
