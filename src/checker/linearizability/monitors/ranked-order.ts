/**
 * An operation whose rank in the linearization is known from the reads. Lower ranks come first, and
 * equal ranks may be in any order.
 */
export interface Ranked {
  readonly operation: number;
  /**
   * The operation precedes all ranks above this one. `Infinity` means that it has no upper bound.
   */
  readonly before: number;
  /**
   * The operation follows all ranks below this one. `-Infinity` means that it has no lower bound.
   */
  readonly after: number;
}

/**
 * Finds two operations whose ranks contradict real-time order, and returns them in rank order. If
 * there are none, a linearization exists: each operation takes effect at the latest invocation
 * among its own and all lower ranks.
 */
export function findRealTimeConflict(
  items: readonly Ranked[],
  begin: (operation: number) => number,
  end: (operation: number) => number,
): readonly [first: number, second: number] | undefined {
  const placed = items.toSorted((a, b) => a.before - b.before);
  const waiting = items.filter(({ after }) => after > -Infinity).sort((a, b) => a.after - b.after);
  let next = 0;
  let latest = -1;
  for (const item of waiting) {
    // Track the latest invocation among the operations that must precede this one.
    for (; next < placed.length && placed[next]!.before < item.after; next++) {
      const { operation } = placed[next]!;
      if (latest < 0 || begin(operation) > begin(latest)) latest = operation;
    }
    if (latest >= 0 && end(item.operation) < begin(latest)) return [latest, item.operation];
  }
  return undefined;
}
