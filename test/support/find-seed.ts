/**
 * Returns what `find` gives for the first of `count` seeds that gives anything. `pinned` is the seed
 * that did so last time. It is tried first, so that a change to the traces only costs time.
 */
export function findBySeed<Found>(
  { pinned, count }: { readonly pinned?: number | undefined; readonly count: number },
  find: (seed: number) => Found | undefined,
): Found | undefined {
  const seeds = Array.from({ length: count }, (_, index) => index + 1);
  for (const seed of new Set([pinned ?? 1, ...seeds])) {
    const found = find(seed);
    if (found !== undefined) return found;
  }
  return undefined;
}
