/**
 * As `items.map`, for lists that are made once a run and read at every event. V8's `map` gives another kind of array as soon as its caller is
 * optimized, some hundred runs into a campaign: all code that reads the list would then be thrown away and compiled again.
 */
export function mapped<T, U>(items: readonly T[], map: (item: T, index: number) => U): U[] {
  const result: U[] = [];
  for (let index = 0; index < items.length; index += 1) result.push(map(items[index]!, index));
  return result;
}
