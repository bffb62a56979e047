import { notSimulated } from './errors.ts';
import { itemsAt, splitPath } from './paths.ts';
import { compare, isNumber } from './values.ts';
import type { Document, Value } from './values.ts';

/**
 * Compiles a `sort` to a comparator. An array sorts by its smallest item when ascending, and by its
 * largest when descending.
 */
export function compileSort(sort: Document): (a: Value, b: Value) => number {
  const keys = [...sort].map(([path, direction]) => {
    if (!isNumber(direction)) throw notSimulated('sorting by $meta');
    return [splitPath(path), Number(direction)] as const;
  });
  const keyAt = (value: Value, parts: readonly string[], direction: number): Value | undefined =>
    itemsAt(value, parts).reduce((best, one) => (compare(one, best) * direction < 0 ? one : best));
  return (a, b) => {
    for (const [parts, direction] of keys) {
      const difference = compare(keyAt(a, parts, direction), keyAt(b, parts, direction));
      if (difference !== 0) return difference * direction;
    }
    return 0;
  };
}
