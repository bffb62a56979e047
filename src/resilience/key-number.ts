/**
 * Hashes a key uniformly (FNV-1a). The hash determines its shard and whether it initially has a
 * row.
 */
export function keyNumber(key: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < key.length; at += 1)
    hash = Math.imul(hash ^ key.charCodeAt(at), 0x01000193);
  // Mix in the high bits, because the last characters alone would determine the lowest bits.
  return (hash ^ (hash >>> 15)) >>> 0;
}

/** Derives an independent second hash from the first (the MurmurHash3 finalizer). */
export function otherNumber(number: number): number {
  let hash = number;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
