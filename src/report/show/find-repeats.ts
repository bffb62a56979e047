/**
 * The longest repeating sequence to look for. A worker's loop from one job to the next is shorter.
 */
const MAX_PERIOD = 24;
/** Folding fewer items than this saves too little. */
const MIN_REPEATED_ITEMS = 4;

/**
 * Returns the indexes of the items that repeat the sequence just before them. The first occurrence
 * is not included.
 */
export function findRepeats(list: readonly string[]): Set<number> {
  const indexes = new Set<number>();
  for (let from = 0; from < list.length;) {
    const { length, again: repeats } = findRepeatAt(list, from);
    const end = from + length * (repeats + 1);
    for (let index = from + length; index < end; index += 1) indexes.add(index);
    from = end;
  }
  return indexes;
}

/** Finds the shortest sequence at `from` that repeats immediately, and the number of repeats. */
function findRepeatAt(list: readonly string[], from: number): { length: number; again: number } {
  for (let length = 1; length <= MAX_PERIOD; length += 1) {
    let same = 0;
    while (from + length + same < list.length && list[from + same] === list[from + length + same])
      same += 1;
    const repeats = Math.floor(same / length);
    if (repeats * length >= MIN_REPEATED_ITEMS) return { length, again: repeats };
  }
  return { length: 1, again: 0 };
}
