/**
 * A search that yields candidates and receives whether each one still fails, so the caller decides
 * how to run them.
 */
export type Search<C, R> = Generator<C, R, boolean>;

export function searchNow<C, R>(search: Search<C, R>, fails: (candidate: C) => boolean): R {
  let turn = search.next();
  while (turn.done !== true) turn = search.next(fails(turn.value));
  return turn.value;
}

/**
 * Finds a small sublist for which `test` is still true, by delta debugging (Zeller & Hildebrandt
 * 2002). It removes ever smaller chunks until no single item can be removed. `test(items)` is
 * assumed to be true.
 */
export function minimizeList<T>(items: readonly T[], test: (kept: readonly T[]) => boolean): T[] {
  return searchNow(minimizing(items), test);
}

/** The generator form of {@link minimizeList}. */
function* minimizing<T>(items: readonly T[]): Search<readonly T[], T[]> {
  let kept = [...items];
  for (let size = Math.ceil(kept.length / 2); size >= 1 && kept.length > 0;) {
    const before = kept.length;
    for (let from = 0; from < kept.length;) {
      const without = [...kept.slice(0, from), ...kept.slice(from + size)];
      if (yield without) kept = without;
      else from += size;
    }
    if (size > 1) size >>= 1;
    else if (kept.length === before) break;
  }
  return kept;
}
