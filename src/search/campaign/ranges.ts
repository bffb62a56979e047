/** The half-open range of positions [from, to). */
export type Range = readonly [from: number, to: number];

/**
 * A set of positions, stored as sorted disjoint ranges so that it stays small for any number of
 * seeds.
 */
export class RangeSet {
  #ranges: Range[] = [];

  /** Returns the union of lists of ranges. */
  static from(...lists: (readonly Range[])[]): RangeSet {
    const set = new RangeSet();
    for (const [from, to] of lists.flat()) set.add(from, to);
    return set;
  }

  get ranges(): readonly Range[] {
    return this.#ranges;
  }

  get size(): number {
    return this.#ranges.reduce((sum, [from, to]) => sum + to - from, 0);
  }

  add(from: number, to: number): void {
    const before = this.#ranges.filter(([, end]) => end < from);
    const after = this.#ranges.filter(([begin]) => begin > to);
    const touching = this.#ranges.slice(before.length, this.#ranges.length - after.length);
    const merged: Range = [
      Math.min(from, ...touching.map(([begin]) => begin)),
      Math.max(to, ...touching.map(([, end]) => end)),
    ];
    this.#ranges = [...before, merged, ...after];
  }

  has(position: number): boolean {
    return this.overlaps(position, position + 1);
  }

  /** Returns true if any position in [from, to) is in the set. */
  overlaps(from: number, to: number): boolean {
    return this.#ranges.some(([begin, end]) => begin < to && from < end);
  }

  /**
   * Returns the first range of missing positions in [position, end), up to `count` long, or null if
   * there is none.
   */
  findGap(position: number, count: number, end: number): Range | null {
    let from = position;
    for (const [begin, stop] of this.#ranges) if (from >= begin && from < stop) from = stop;
    if (from >= end) return null;
    const next = this.#ranges.find(([begin]) => begin > from)?.[0] ?? Infinity;
    return [from, Math.min(from + count, next, end)];
  }
}
