/**
 * Hashes a key uniformly (FNV-1a). The hash determines its shard and whether it initially has a
 * row.
 */
export function hashKey(key: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < key.length; index += 1)
    hash = Math.imul(hash ^ key.charCodeAt(index), 0x01000193);
  // Mix in the high bits, because the last characters alone would determine the lowest bits.
  return (hash ^ (hash >>> 15)) >>> 0;
}

/** Derives an independent second hash from the first (the MurmurHash3 finalizer). */
export function rehash(number: number): number {
  let hash = number;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
