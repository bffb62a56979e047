// Overview: Learns GraphQL operations. This file reads a schema from the response to an introspection
// query, `find-schemas.ts` finds the paths that serve one, `operations.ts` makes a request for each
// field, and `responses.ts` decides whether it succeeded.

import { z } from 'zod';

import { guessValue, UniqueText } from '../../project/index.ts';
import { isIdName, normalizeName } from '../learn/names.ts';
import type { JsonSchema } from '../probe/observations.ts';

/** Deeper input objects and selections add length, and rarely an id. */
const MAX_INPUT_DEPTH = 4;
const MAX_SELECTION_DEPTH = 3;
const MAX_SELECTED_SCALARS = 12;
const MAX_SELECTED_OBJECTS = 4;
/** @standard GraphQL */
const SCALARS: Readonly<Record<string, JsonSchema>> = {
  Int: { type: 'integer' },
  Float: { type: 'number' },
  Boolean: { type: 'boolean' },
  String: { type: 'string' },
  ID: { type: 'string' },
};

export const INTROSPECTION_QUERY = `{ __schema {
  queryType { name } mutationType { name } subscriptionType { name }
  types {
    kind name enumValues { name } possibleTypes { name } inputFields { ...Input }
    fields { name args { ...Input } type { ...Type } }
  }
} }
fragment Input on __InputValue { name defaultValue type { ...Type } }
fragment Type on __Type { ${'kind name ofType { '.repeat(5)}kind name${' }'.repeat(5)} }`;

interface TypeReference {
  readonly kind: string;
  readonly name?: string | null | undefined;
  readonly ofType?: TypeReference | null | undefined;
}

const named = z.object({ name: z.string().regex(/^\w+$/) });
const reference: z.ZodType<TypeReference> = z.lazy(() =>
  z.object({ kind: z.string(), name: z.string().nullish(), ofType: reference.nullish() }),
);
const input = named.extend({ defaultValue: z.string().nullish(), type: reference });
const field = named.extend({ args: z.array(input), type: reference });
const type = named.extend({
  kind: z.string(),
  enumValues: z.array(named).nullish(),
  possibleTypes: z.array(named).nullish(),
  inputFields: z.array(input).nullish(),
  fields: z.array(field).nullish(),
});
const introspection = z.object({
  queryType: named.nullish(),
  mutationType: named.nullish(),
  subscriptionType: named.nullish(),
  types: z.array(type),
});
const response = z.object({ __schema: introspection });

export type Argument = z.infer<typeof input>;
export type SchemaField = z.infer<typeof field>;
type NamedType = z.infer<typeof type>;

export class GraphqlSchema {
  readonly #roots: z.infer<typeof introspection>;
  readonly #types: ReadonlyMap<string, NamedType>;

  /** Returns null unless it gets the `data` of the response to {@link INTROSPECTION_QUERY}. */
  static parse(value: unknown): GraphqlSchema | null {
    const { data } = response.safeParse(value);
    return data === undefined ? null : new GraphqlSchema(data.__schema);
  }

  private constructor(roots: z.infer<typeof introspection>) {
    this.#roots = roots;
    this.#types = new Map(roots.types.map((one) => [one.name, one]));
  }

  /** Fields that start with `_` are placeholders, or belong to a federation gateway. */
  listOperations(kind: 'query' | 'mutation' | 'subscription'): SchemaField[] {
    const { fields } = this.#types.get(this.#roots[`${kind}Type`]?.name ?? '') ?? {};
    return (fields ?? []).filter(({ name }) => !name.startsWith('_'));
  }

  /** Converts the arguments of a field, or the fields of an input type. */
  toJsonSchema(inputs: readonly Argument[], parents: readonly string[] = []): JsonSchema {
    const convert = (one: TypeReference): JsonSchema => {
      if (one.ofType != null)
        return one.kind === 'LIST'
          ? { type: 'array', items: convert(one.ofType) }
          : convert(one.ofType);
      const { name = '', enumValues, inputFields } = this.#resolve(one) ?? {};
      if (enumValues != null) return { enum: enumValues.map((value) => value.name) };
      if (inputFields != null) return this.toJsonSchema(inputFields, [...parents, name]);
      // Only its name describes a custom scalar, such as `DateTime` or `EmailAddress`.
      return SCALARS[name] ?? { examples: [guessValue(name)].filter(isFixed) };
    };
    // Filters refer to each other, so optional objects would multiply at every level.
    const kept = inputs.filter((one) => {
      const { name = '', inputFields } = this.#resolve(one.type) ?? {};
      if (inputFields == null) return true;
      const maxDepth = isRequired(one) ? MAX_INPUT_DEPTH : 1;
      return !parents.includes(name) && parents.length < maxDepth;
    });
    return {
      type: 'object',
      properties: Object.fromEntries(kept.map((one) => [one.name, convert(one.type)])),
      required: kept.filter(isRequired).map(({ name }) => name),
    };
  }

  /**
   * Returns `{ id text }`, or '' for a scalar. An item contributes only its scalars. The objects
   * around items, such as a payload or a page, are entered.
   */
  select(result: TypeReference, depth = 1): string {
    const { kind, fields, possibleTypes } = this.#resolve(result) ?? {};
    if (fields == null && kind !== 'UNION') return '';
    // The members of a union cannot select fields that have one name and different types.
    const taken = new Map<string, string>();
    const isFree = ({ name, type: own }: SchemaField): boolean =>
      (taken.get(name) ?? taken.set(name, formatType(own)).get(name)) === formatType(own);
    const selectFields = (all: readonly SchemaField[]): string[] => {
      const usable = all.filter((one) => !one.args.some(isRequired) && isFree(one));
      const scalars = usable
        .filter((one) => this.#isScalar(one.type))
        .sort((one, other) => Number(isIdName(other.name)) - Number(isIdName(one.name)));
      const objects =
        depth >= MAX_SELECTION_DEPTH || hasId(all)
          ? []
          : usable.filter((one) => !scalars.includes(one));
      return [
        ...scalars.slice(0, MAX_SELECTED_SCALARS).map(({ name }) => name),
        ...objects
          .filter((one) => this.#resolve(one.type)?.name !== this.#roots.queryType?.name)
          .slice(0, MAX_SELECTED_OBJECTS)
          .map((one) => `${one.name} ${this.select(one.type, depth + 1)}`),
      ];
    };
    const enclose = (parts: readonly string[]): string => `{ ${parts.join(' ') || '__typename'} }`;
    if (fields != null) return enclose(selectFields(fields));
    const members = (possibleTypes ?? []).map(
      ({ name }) => `... on ${name} ${enclose(selectFields(this.#types.get(name)?.fields ?? []))}`,
    );
    return enclose(['__typename', ...members]);
  }

  /** Returns the name of the nearest type with an id in a result: `Note` for a page of notes. */
  findItemType(result: TypeReference): string | undefined {
    let level = [this.#resolve(result)];
    for (let depth = 0; depth < MAX_SELECTION_DEPTH; depth += 1) {
      const item = level.find((one) => hasId(one?.fields ?? []));
      if (item !== undefined) return item.name;
      level = level.flatMap((one) => [
        ...(one?.possibleTypes ?? []).map(({ name }) => this.#types.get(name)),
        ...(one?.fields ?? []).map((child) => this.#resolve(child.type)),
      ]);
    }
    return undefined;
  }

  #resolve({ name, ofType }: TypeReference): NamedType | undefined {
    return ofType == null ? this.#types.get(name ?? '') : this.#resolve(ofType);
  }

  #isScalar(one: TypeReference): boolean {
    return ['SCALAR', 'ENUM'].includes(this.#resolve(one)?.kind ?? '');
  }
}

/** Returns `[ID!]!`. */
export function formatType({ kind, name, ofType }: TypeReference): string {
  if (ofType == null) return name ?? '';
  return kind === 'LIST' ? `[${formatType(ofType)}]` : `${formatType(ofType)}!`;
}

export function isRequired({ type: { kind }, defaultValue }: Argument): boolean {
  return kind === 'NON_NULL' && defaultValue == null;
}

function hasId(fields: readonly SchemaField[]): boolean {
  return fields.some(({ name }) => normalizeName(name) === 'id');
}

/** Unique text is what {@link guessValue} returns for a name that says nothing. */
function isFixed(value: unknown): boolean {
  return !(value instanceof UniqueText);
}
