/** Two independent 32-bit hashes, which {@link toKey} combines into a 53-bit number. */
export interface Lanes {
  readonly a: number;
  readonly b: number;
}

export function mixA(hash: number, word: number): number {
  const folded = Math.imul((hash ^ word) + 0x7f4a7c15, 0x9e3779b1);
  const turned = Math.imul(folded ^ (folded >>> 15), 0x85ebca6b);
  return turned ^ (turned >>> 13);
}

export function mixB(hash: number, word: number): number {
  const folded = Math.imul((hash + Math.imul(word, 0xcc9e2d51)) ^ 0x165667b1, 0xc2b2ae35);
  const turned = Math.imul(folded ^ (folded >>> 16), 0x27d4eb2f);
  return turned ^ (turned >>> 14);
}

export function mixWord({ a, b }: Lanes, word: number): Lanes {
  return { a: mixA(a, word), b: mixB(b, word) };
}

export function mixLanes(hash: Lanes, word: Lanes): Lanes {
  return { a: mixA(hash.a, word.a), b: mixB(hash.b, word.b) };
}

/** Mixes an item before it is added to a sum, which hashes a multiset independently of order. */
export function bagWordA(a: number): number {
  return mixA(0x1b873593, a);
}

export function bagWordB(b: number): number {
  return mixB(0x38495ab5, b);
}

/** Combines both hashes into the 53 bits that a number holds exactly. */
export function keyOf({ a, b }: Lanes): number {
  return (a >>> 0) * 0x20_0000 + (b >>> 11);
}
