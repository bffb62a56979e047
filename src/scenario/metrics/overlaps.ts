export interface Period {
  readonly startUs: number;
  readonly endUs: number;
}

/**
 * Returns a function that lists the items which overlap a period, without scanning the others. The
 * items must be sorted by their start, and so must the periods of successive calls.
 */
export function createOverlapSelector<Item>(
  items: readonly Item[],
  toPeriod: (item: Item) => Period,
): (period: Period) => Item[] {
  let next = 0;
  let open: Item[] = [];
  const getStartUs = (index: number): number =>
    index < items.length ? toPeriod(items[index]!).startUs : NaN;
  return ({ startUs, endUs }) => {
    while (getStartUs(next) < startUs) open.push(items[next++]!);
    open = open.filter((item) => toPeriod(item).endUs > startUs);
    let end = next;
    while (getStartUs(end) <= endUs) end += 1;
    return [...open, ...items.slice(next, end)];
  };
}
