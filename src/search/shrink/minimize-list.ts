/** A search that asks of one candidate after another whether it still fails: its runs may be at once, or to be waited for. */
export type Search<C, R> = Generator<C, R, boolean>;

export function searchNow<C, R>(search: Search<C, R>, fails: (candidate: C) => boolean): R {
  let turn = search.next();
  while (turn.done !== true) turn = search.next(fails(turn.value));
  return turn.value;
}

/**
 * The smallest sublist found for which `test` still holds: delta debugging (Zeller & Hildebrandt 2002) by ever smaller
 * chunks, then one by one until no single item can go. `test(items)` itself is taken as true.
 */
export function minimizeList<T>(items: readonly T[], test: (kept: readonly T[]) => boolean): T[] {
  return searchNow(minimizing(items), test);
}

/** As {@link minimizeList}, for whoever has to wait for the tests. */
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
