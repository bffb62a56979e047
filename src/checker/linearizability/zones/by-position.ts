import { bitCount } from '../search/bit-count.ts';

/**
 * Sorts operations by position, skipping those at -1. Positions must be distinct and less than
 * `positions`. It is a counting sort with one bit per position, so it takes linear time and little
 * memory.
 */
export function sortByPosition(
  operations: number,
  positions: number,
  positionOf: (operation: number) => number,
): Int32Array {
  const taken = new Int32Array((positions >> 5) + 1);
  for (let operation = 0; operation < operations; operation++) {
    const position = positionOf(operation);
    if (position >= 0) taken[position >> 5]! |= 1 << position;
  }
  const before = new Int32Array(taken.length + 1);
  for (let word = 0; word < taken.length; word++)
    before[word + 1] = before[word]! + bitCount(taken[word]!);
  const sorted = new Int32Array(before[taken.length]!);
  for (let operation = 0; operation < operations; operation++) {
    const position = positionOf(operation);
    if (position < 0) continue;
    const word = position >> 5;
    sorted[before[word]! + bitCount(taken[word]! & ~(-1 << position))] = operation;
  }
  return sorted;
}
