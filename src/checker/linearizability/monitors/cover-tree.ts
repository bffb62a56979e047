/** How many intervals cover each of a row of moments, in a tree that finds a moment that none covers. */
export class CoverTree {
  readonly #size: number;
  /** Per node: the least cover below it, without what covers a whole node above it. */
  readonly #least: Int32Array;
  readonly #whole: Int32Array;

  constructor(moments: number) {
    let size = 1;
    while (size < moments) size *= 2;
    this.#size = size;
    this.#least = new Int32Array(2 * size);
    this.#whole = new Int32Array(2 * size);
  }

  /** Adds `by` to the cover of the moments from `first` up to, not including, `end`. */
  add(first: number, end: number, by: number): void {
    if (first < end) this.#add(1, 0, this.#size, first, end, by);
  }

  /** A moment from `first` up to `end` that nothing covers, or -1. */
  uncovered(first: number, end: number): number {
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
