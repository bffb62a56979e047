/** Each group takes a pass over the history, so groups times operations is limited. */
const MAX_VISITS = 50_000_000;
/** Enough for a key with a few operations, however many keys there are. */
const MIN_SHARE = 500;

/**
 * Lists groups of keys to check alone, because a violation among some keys is one of the whole
 * history: each key, and then the 2, 3, 4, 8, ... quietest together. Small groups come first.
 * @param sizes The number of operations on each key.
 */
export function listKeyGroups(sizes: readonly number[]): ReadonlySet<number>[] {
  if (sizes.length < 2) return [];
  const keys = [...sizes.keys()].sort((a, b) => sizes[a]! - sizes[b]! || a - b);
  const groups = keys.map((key) => [key]);
  for (let count = 2; count < keys.length; count = count < 4 ? count + 1 : 2 * count)
    groups.push(keys.slice(0, count));
  const sum = (group: readonly number[]): number =>
    group.reduce((total, key) => total + sizes[key]!, 0);
  return groups
    .map((group) => ({ group, size: sum(group) }))
    .sort((a, b) => a.size - b.size)
    .slice(0, Math.ceil(MAX_VISITS / sum(keys)))
    .map(({ group }) => new Set(group));
}

/** Divides a quarter of a budget among the groups, so that the full search keeps most of the time. */
export function shareBudget(budget: number, groups: number): number {
  return Math.max(Math.min(budget, MIN_SHARE), Math.floor(budget / 4 / groups));
}
