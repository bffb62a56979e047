import { getOrCreate } from '../../util/index.ts';

/** Returns `column[index]` for each index. */
export function gather(column: Int32Array, indices: Int32Array): Int32Array {
  const values = new Int32Array(indices.length);
  for (let at = 0; at < indices.length; at += 1) values[at] = column[indices[at]!]!;
  return values;
}

/** Numbers the distinct values from 0, in the order of their first appearance. */
export function assignDenseIds(
  length: number,
  getValue: (row: number) => number,
): { ids: Int32Array; count: number } {
  const ids = new Int32Array(length);
  const known = new Map<number, number>();
  const getNextId = (): number => known.size;
  for (let row = 0; row < length; row += 1) ids[row] = getOrCreate(known, getValue(row), getNextId);
  return { ids, count: known.size };
}

/** Lists the numbers below `length` for which `keep` is true. */
export function selectIndices(length: number, keep: (index: number) => boolean): Int32Array {
  const selected = new Int32Array(length);
  let count = 0;
  for (let index = 0; index < length; index += 1) if (keep(index)) selected[count++] = index;
  return selected.subarray(0, count);
}
