/** A segment tree for range-maximum queries. Unset entries are `-Infinity`. */
export class RangeMaxTree {
  readonly #size: number;
  readonly #values: Float64Array;

  constructor(length: number) {
    let size = 1;
    while (size < length) size *= 2;
    this.#size = size;
    this.#values = new Float64Array(2 * size).fill(-Infinity);
  }

  set(index: number, value: number): void {
    const values = this.#values;
    let node = this.#size + index;
    values[node] = value;
    for (node >>= 1; node >= 1; node >>= 1)
      values[node] = Math.max(values[2 * node]!, values[2 * node + 1]!);
  }

  at(index: number): number {
    return this.#values[this.#size + index]!;
  }

  /** Returns the index of the maximum in [first, last], or -1 if no entry there is set. */
  findMax(first: number, last: number): number {
    const values = this.#values;
    let best = -1;
    let left = this.#size + first;
    let right = this.#size + last + 1;
    for (; left < right; left >>= 1, right >>= 1) {
      if (left & 1) {
        if (best < 0 || values[left]! > values[best]!) best = left;
        left++;
      }
      if (right & 1) {
        right--;
        if (best < 0 || values[right]! > values[best]!) best = right;
      }
    }
    if (best < 0 || values[best] === -Infinity) return -1;
    while (best < this.#size) best = values[2 * best] === values[best] ? 2 * best : 2 * best + 1;
    return best - this.#size;
  }
}
