/** The highest number that `count` of `values` reach. Nothing is sorted: leaders ask at every answer, of few servers. */
export function reachedBy(count: number, values: readonly number[]): number {
  let highest = -Infinity;
  for (const value of values) {
    if (value <= highest) continue;
    let reached = 0;
    for (const other of values) if (other >= value) reached += 1;
    if (reached >= count) highest = value;
  }
  return highest;
}
