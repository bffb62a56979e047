/**
 * Copies values of `object` into `into`, starting at `at`. Returns the index after the last one.
 */
export type Read = (object: object, into: unknown[], position: number) => number;

/** Access to the fields that one class declares. tools/build/snapshot-fields.mjs generates it. */
export interface ClassFields {
  /** Names of the `readonly` fields. Private names include the `#`. */
  readonly constants: readonly string[];
  /** Names of the other fields. */
  readonly variables: readonly string[];
  readonly readConstants: Read;
  readonly readVariables: Read;
  readonly writeVariables: (object: object, from: readonly unknown[], position: number) => void;
}

type Generated = readonly [
  constants: string,
  variables: string,
  readConstants: Read,
  readVariables: Read,
  writeVariables: ClassFields['writeVariables'],
];

const SNAPSHOT_FIELDS: unique symbol = Symbol.for('splitbrain.snapshotFields');

/**
 * Lists the fields of each class in a prototype chain, base class first. Returns null if one of
 * the classes is not instrumented.
 */
export function findClassFields(prototype: object): readonly ClassFields[] | null {
  const chain: ClassFields[] = [];
  for (
    let position = prototype;
    position !== Object.prototype;
    position = Object.getPrototypeOf(position) as object
  ) {
    if (!Object.hasOwn(position.constructor, SNAPSHOT_FIELDS)) return null;
    chain.unshift(parse(Reflect.get(position.constructor, SNAPSHOT_FIELDS) as Generated));
  }
  return chain;
}

function parse([constants, variables, ...accessors]: Generated): ClassFields {
  const split = (names: string): string[] => (names === '' ? [] : names.split(' '));
  const [readConstants, readVariables, writeVariables] = accessors;
  return {
    constants: split(constants),
    variables: split(variables),
    readConstants,
    readVariables,
    writeVariables,
  };
}
