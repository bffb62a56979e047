/** A number of the key's own, spread evenly (FNV-1a): where it lives, and whether it has a row. */
export function keyNumber(key: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < key.length; at += 1)
    hash = Math.imul(hash ^ key.charCodeAt(at), 0x01000193);
  // The last letters alone would decide the lowest bits.
  return (hash ^ (hash >>> 15)) >>> 0;
}

/** Another number of the same key, which the first says nothing of (the last steps of MurmurHash3). */
export function otherNumber(number: number): number {
  let hash = number;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
