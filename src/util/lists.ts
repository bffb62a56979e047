/** Appends `item` unless the list contains it. */
export function addUnique<T>(list: T[], item: T): void {
  if (!list.includes(item)) list.push(item);
}

/** Removes the first occurrence of `item`. Returns false if there is none. */
export function removeItem<T>(list: T[], item: T): boolean {
  const index = list.indexOf(item);
  if (index >= 0) list.splice(index, 1);
  return index >= 0;
}

/** Returns the first index whose number is at least `least`, or the length. Needs sorted input. */
export function firstAtLeast(sorted: ArrayLike<number>, min: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle]! < min) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Counts the items that match, by binary search. All of them must precede the items that do not.
 */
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
