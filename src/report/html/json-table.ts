/**
 * Header of a columnar encoding of JSON values. Objects with the same keys share a shape, each key
 * of a shape is a column, and equal nested values are stored once. Messages are repetitive, so this
 * compresses to about a quarter of the size of compressed JSON text.
 */
export interface JsonTableHead {
  readonly shapes: readonly Shape[];
  /** The tag shared by all cells of each column, or {@link MIXED} if tags are stored per cell. */
  readonly tags: readonly number[];
}

/** The keys of an object, a list, or key-value pairs for an object with an uncommon set of keys. */
export type Shape = readonly string[] | typeof LIST | typeof PAIRS;

export const LIST = 'list';
export const PAIRS = 'pairs';

/** Cell tags. A cell is an integer, a JSON literal, or a row of shape number `tag - ROW_TAG`. */
export const INTEGER_TAG = 0;
export const LITERAL_TAG = 1;
export const ROW_TAG = 2;
export const MIXED = -1;

/**
 * Each table column is packed as three: its tags, its values, and the literals that it introduces.
 */
export function countPackedColumns({ tags }: JsonTableHead): number {
  return tags.length * 3;
}

/**
 * Returns the number of columns of a shape. Lists and pairs have an extra first column of lengths.
 */
export function countColumns(shape: Shape): number {
  if (shape === LIST) return 2;
  return shape === PAIRS ? 3 : shape.length;
}
