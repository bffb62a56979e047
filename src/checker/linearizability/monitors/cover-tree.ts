/**
 * A segment tree that counts the intervals covering each point, and finds a point that none covers.
 */
export class CoverTree {
  readonly #size: number;
  /** For each node, the minimum count in its range, excluding intervals stored at its ancestors. */
  readonly #least: Int32Array;
  readonly #whole: Int32Array;

  constructor(points: number) {
    let size = 1;
    while (size < points) size *= 2;
    this.#size = size;
    this.#least = new Int32Array(2 * size);
    this.#whole = new Int32Array(2 * size);
  }

  /** Adds `by` to the count of each point in [first, end). */
  add(first: number, end: number, by: number): void {
    if (first < end) this.#add(1, 0, this.#size, first, end, by);
  }

  /** Returns a point in [first, end) that no interval covers, or -1. */
  findUncovered(first: number, end: number): number {
    return first < end ? this.#find(1, 0, this.#size, first, end, 0) : -1;
  }

  #add(node: number, from: number, to: number, first: number, end: number, by: number): void {
    if (first <= from && to <= end) {
      this.#whole[node]! += by;
      this.#least[node]! += by;
      return;
    }
    const middle = (from + to) >> 1;
    if (first < middle) this.#add(2 * node, from, middle, first, end, by);
    if (end > middle) this.#add(2 * node + 1, middle, to, first, end, by);
    this.#least[node] =
      Math.min(this.#least[2 * node]!, this.#least[2 * node + 1]!) + this.#whole[node]!;
  }

  #find(node: number, from: number, to: number, first: number, end: number, above: number): number {
    if (this.#least[node]! + above > 0) return -1;
    if (to - from === 1) return from;
    const middle = (from + to) >> 1;
    const cover = above + this.#whole[node]!;
    const left = first < middle ? this.#find(2 * node, from, middle, first, end, cover) : -1;
    if (left >= 0) return left;
    return end > middle ? this.#find(2 * node + 1, middle, to, first, end, cover) : -1;
  }
}
