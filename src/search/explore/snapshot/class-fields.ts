type Read = (object: object, into: unknown[], at: number) => number;

/** What a class tells of the fields that it declares itself; the build adds it (`tools/build/snapshot-fields.mjs`). */
export interface ToldFields {
  /** Names of those that are read only, and of the others; private ones with their `#`. */
  readonly constants: readonly string[];
  readonly variables: readonly string[];
  /** Put them into `into` from `at` on, and return where they end. */
  readonly readConstants: Read;
  readonly readVariables: Read;
  readonly writeVariables: (object: object, from: readonly unknown[], at: number) => void;
}

type Told = readonly [
  constants: string,
  variables: string,
  readConstants: ToldFields['readConstants'],
  readVariables: ToldFields['readVariables'],
  writeVariables: ToldFields['writeVariables'],
];

const TOLD_FIELDS: unique symbol = Symbol.for('splitbrain: told fields');

/**
 * What the classes of objects with this prototype tell, the base class first. Null: one of them may keep fields that nobody knows
 * of.
 */
export function toldFieldsOf(prototype: object): readonly ToldFields[] | null {
  const all: ToldFields[] = [];
  let at = prototype;
  while (at !== Object.prototype) {
    const { constructor } = at;
    if (!Object.hasOwn(constructor, TOLD_FIELDS)) return null;
    all.unshift(parse((constructor as unknown as { readonly [TOLD_FIELDS]: Told })[TOLD_FIELDS]));
    at = Object.getPrototypeOf(at) as object;
  }
  return all;
}

function parse([constants, variables, readConstants, readVariables, writeVariables]: Told) {
  const namesIn = (text: string): string[] => text.split(' ').filter((name) => name !== '');
  return {
    constants: namesIn(constants),
    variables: namesIn(variables),
    readConstants,
    readVariables,
    writeVariables,
  };
}
