/**
 * Returns a 32-bit hash of `text`: FNV-1a, followed by MurmurHash3's finalizer so that each seed
 * gives an unrelated order.
 */
export function hashWithSeed(text: string, seed: number): number {
  let hash = 0x811c9dc5 ^ seed;
  for (let i = 0; i < text.length; i += 1) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

/** Returns the items in the order in which a hash table with this seed would iterate them. */
export function sortByHash<T>(items: readonly T[], getKey: (item: T) => string, seed: number): T[] {
  return items
    .map((item) => [item, hashWithSeed(getKey(item), seed)] as const)
    .sort(([, a], [, b]) => a - b)
    .map(([item]) => item);
}
