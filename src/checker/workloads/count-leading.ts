/** Counts the items that match, by binary search. All of them must precede the items that do not. */
export function countLeading<Item>(
  items: readonly Item[],
  matches: (item: Item) => boolean,
): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (matches(items[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}
