/**
 * A search that yields candidates and receives whether each one still fails, so the caller decides
 * how to run them.
 */
export type Search<C, R> = Generator<C, R, boolean>;

export function runSearch<C, R>(search: Search<C, R>, fails: (candidate: C) => boolean): R {
  let step = search.next();
  while (step.done !== true) step = search.next(fails(step.value));
  return step.value;
}

/**
 * Finds a small sublist for which `test` is still true, by delta debugging (Zeller & Hildebrandt
 * 2002). It removes ever smaller chunks until no single item can be removed. `test(items)` is
 * assumed to be true.
 * @param maxChunks Ends the search before it would split the remaining items into more chunks.
 */
export function minimizeList<T>(
  items: readonly T[],
  test: (remaining: readonly T[]) => boolean,
  maxChunks = Infinity,
): T[] {
  return runSearch(minimizeStepwise(items, maxChunks), test);
}

/** The generator form of {@link minimizeList}. */
function* minimizeStepwise<T>(items: readonly T[], maxChunks: number): Search<readonly T[], T[]> {
  let remaining = [...items];
  for (let size = Math.ceil(remaining.length / 2); size >= 1 && remaining.length > 0;) {
    const before = remaining.length;
    if (before > maxChunks * size) break;
    for (let from = 0; from < remaining.length;) {
      const without = [...remaining.slice(0, from), ...remaining.slice(from + size)];
      if (yield without) remaining = without;
      else from += size;
    }
    if (size > 1) size >>= 1;
    else if (remaining.length === before) break;
  }
  return remaining;
}
