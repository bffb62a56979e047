/**
 * Returns the highest number that at least `count` of `values` reach. It avoids sorting, because a
 * leader calls it for every response and there are few servers.
 */
export function findQuorumValue(count: number, values: readonly number[]): number {
  let highest = -Infinity;
  for (const value of values) {
    if (value <= highest) continue;
    let reached = 0;
    for (const other of values) if (other >= value) reached += 1;
    if (reached >= count) highest = value;
  }
  return highest;
}
