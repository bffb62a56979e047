/** Returns the items that share a key, in the order in which each key first appears. */
export function groupBy<Item>(items: Iterable<Item>, getKey: (item: Item) => string): Item[][] {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const key = getKey(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(item);
  }
  return [...groups.values()];
}
