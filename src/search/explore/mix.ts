/** Two independent 32-bit hashes, which {@link toKey} combines into a 53-bit number. */
export interface HashPair {
  readonly a: number;
  readonly b: number;
}

export function mixA(hash: number, word: number): number {
  const folded = Math.imul((hash ^ word) + 0x7f4a7c15, 0x9e3779b1);
  const mixed = Math.imul(folded ^ (folded >>> 15), 0x85ebca6b);
  return mixed ^ (mixed >>> 13);
}

export function mixB(hash: number, word: number): number {
  const folded = Math.imul((hash + Math.imul(word, 0xcc9e2d51)) ^ 0x165667b1, 0xc2b2ae35);
  const mixed = Math.imul(folded ^ (folded >>> 16), 0x27d4eb2f);
  return mixed ^ (mixed >>> 14);
}

export function mixWord({ a, b }: HashPair, word: number): HashPair {
  return { a: mixA(a, word), b: mixB(b, word) };
}

export function mixPair(hash: HashPair, word: HashPair): HashPair {
  return { a: mixA(hash.a, word.a), b: mixB(hash.b, word.b) };
}

/** Mixes an item before it is added to a sum, which hashes a multiset independently of order. */
export function mixItemA(a: number): number {
  return mixA(0x1b873593, a);
}

export function mixItemB(b: number): number {
  return mixB(0x38495ab5, b);
}

/** Combines both hashes into the 53 bits that a number holds exactly. */
export function toKey({ a, b }: HashPair): number {
  return (a >>> 0) * 0x20_0000 + (b >>> 11);
}
