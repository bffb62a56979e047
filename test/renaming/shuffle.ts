import { createHash } from 'node:crypto';

/** Returns the names in an order that depends only on them and on the seed. */
export function shuffle(names: readonly string[], seed: string): string[] {
  const rank = (name: string): number =>
    createHash('sha256').update(`${seed} ${name}`).digest().readUInt32BE();
  return names.toSorted((a, b) => rank(a) - rank(b));
}
