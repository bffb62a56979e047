/**
 * An operation whose place among the others is known from what was read: it comes after everything of a lower rank and before
 * everything of a higher one; within a rank any order will do.
 */
export interface Ranked {
  readonly operation: number;
  /** Nothing of a higher rank than this comes before it; `Infinity`: it only has to come late enough. */
  readonly before: number;
  /** Nothing of a lower rank than this comes after it; `-Infinity`: it only has to come early enough. */
  readonly after: number;
}

/**
 * Two operations in an order that real time forbids, the one that has to come first first; undefined when all ranks fit.
 * Whatever has no such pair has an order: each operation at the latest beginning of its own and all lower ranks.
 */
export function againstTime(
  items: readonly Ranked[],
  begin: (operation: number) => number,
  end: (operation: number) => number,
): readonly [first: number, second: number] | undefined {
  const placed = items.toSorted((a, b) => a.before - b.before);
  const waiting = items.filter(({ after }) => after > -Infinity).sort((a, b) => a.after - b.after);
  let next = 0;
  let latest = -1;
  for (const item of waiting) {
    // Whoever must come before a rank below this one's.
    for (; next < placed.length && placed[next]!.before < item.after; next++) {
      const { operation } = placed[next]!;
      if (latest < 0 || begin(operation) > begin(latest)) latest = operation;
    }
    if (latest >= 0 && end(item.operation) < begin(latest)) return [latest, item.operation];
  }
  return undefined;
}
