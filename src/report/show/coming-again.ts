/**
 * The longest repeating sequence to look for. A worker's loop from one job to the next is shorter.
 */
const LONGEST = 24;
/** Folding fewer items than this saves too little. */
const FEWEST = 4;

/**
 * Returns the indexes of the items that repeat the sequence just before them. The first occurrence
 * is not included.
 */
export function comingAgain(list: readonly string[]): Set<number> {
  const places = new Set<number>();
  for (let from = 0; from < list.length;) {
    const { length, again } = repeatedAt(list, from);
    const end = from + length * (again + 1);
    for (let place = from + length; place < end; place += 1) places.add(place);
    from = end;
  }
  return places;
}

/** Finds the shortest sequence at `from` that repeats immediately, and the number of repeats. */
function repeatedAt(list: readonly string[], from: number): { length: number; again: number } {
  for (let length = 1; length <= LONGEST; length += 1) {
    let same = 0;
    while (from + length + same < list.length && list[from + same] === list[from + length + same])
      same += 1;
    const again = Math.floor(same / length);
    if (again * length >= FEWEST) return { length, again };
  }
  return { length: 1, again: 0 };
}
