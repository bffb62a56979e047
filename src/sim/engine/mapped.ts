/**
 * As `items.map`, for lists that are kept or passed on. V8's `map` gives another kind of array as soon as its caller is
 * optimized, well into a campaign: all code that reads the list would then be thrown away and compiled again.
 */
export function mapped<T, U>(items: readonly T[], map: (item: T, index: number) => U): U[] {
  const result: U[] = [];
  for (let index = 0; index < items.length; index += 1) result.push(map(items[index]!, index));
  return result;
}
