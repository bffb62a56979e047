/** The clock whose entries are all 0. */
export const ZERO_CLOCK = 0;

const MAX_BITS_PER_LEVEL = 3;

/**
 * Stores immutable vector clocks as tries that share their equal parts. A clock is the offset of
 * its root. Timeouts give a history thousands of entries, of which few change at a time, so an
 * operation costs time and memory only for the entries in which its clocks differ.
 */
export class ClockPool {
  readonly #bits: number;
  readonly #width: number;
  readonly #rootShift: number;
  #nodes: Int32Array;
  #used: number;

  /** @param expectedClocks Growing needs two copies at once, while unused capacity is never paged in. */
  constructor(entries: number, expectedClocks = 16) {
    const bits = 32 - Math.clz32(Math.max(1, entries - 1));
    const levels = Math.ceil(bits / MAX_BITS_PER_LEVEL);
    this.#bits = Math.ceil(bits / levels);
    this.#width = 1 << this.#bits;
    this.#rootShift = (levels - 1) * this.#bits;
    this.#nodes = new Int32Array((1 + expectedClocks * levels) * this.#width);
    this.#used = this.#width;
  }

  get size(): number {
    return this.#used;
  }

  /** Invalidates the clocks that were made since the pool had this size: by default, all of them. */
  clear(size = this.#width): void {
    this.#used = size;
  }

  get(clock: number, entry: number): number {
    let node = clock;
    for (let shift = this.#rootShift; shift >= 0; shift -= this.#bits)
      node = this.#nodes[node + ((entry >> shift) & (this.#width - 1))]!;
    return node;
  }

  /** Returns the entrywise maximum, with one entry raised to at least `value`. */
  joinAndRaise(
    a: number,
    b: number,
    entry: number,
    value: number,
    shift = this.#rootShift,
  ): number {
    const raisedSlot = (entry >> shift) & (this.#width - 1);
    const joined = this.#allocate();
    for (let slot = 0; slot < this.#width; slot += 1) {
      const x = this.#nodes[a + slot]!;
      const y = this.#nodes[b + slot]!;
      let child: number;
      if (shift === 0) child = Math.max(x, y, slot === raisedSlot ? value : 0);
      else if (slot !== raisedSlot) child = x === y ? x : this.join(x, y, shift - this.#bits);
      else child = this.joinAndRaise(x, y, entry, value, shift - this.#bits);
      this.#nodes[joined + slot] = child;
    }
    return joined;
  }

  /** Returns the entrywise maximum. */
  join(a: number, b: number, shift = this.#rootShift): number {
    if (a === b || b === ZERO_CLOCK) return a;
    if (a === ZERO_CLOCK) return b;
    const joined = this.#allocate();
    let equalsA = true;
    let equalsB = true;
    for (let slot = 0; slot < this.#width; slot += 1) {
      const x = this.#nodes[a + slot]!;
      const y = this.#nodes[b + slot]!;
      const value = shift === 0 || x === y ? Math.max(x, y) : this.join(x, y, shift - this.#bits);
      this.#nodes[joined + slot] = value;
      equalsA &&= value === x;
      equalsB &&= value === y;
    }
    if (!equalsA && !equalsB) return joined;
    this.#used = joined;
    // Prefer the older of two equal nodes, so that all clocks come to share it.
    if (equalsA && equalsB) return Math.min(a, b);
    return equalsA ? a : b;
  }

  /**
   * Returns the last entry before `end` that is greater in `a` than in `b`, or -1. It may skip
   * those whose value was stored before the pool had reached the size `since`.
   */
  findLastGreater(a: number, b: number, end: number, since = 0, shift = this.#rootShift): number {
    if (a < since) return -1;
    for (let slot = Math.min(this.#width - 1, (end - 1) >> shift); slot >= 0; slot -= 1) {
      const x = this.#nodes[a + slot]!;
      const y = this.#nodes[b + slot]!;
      if (shift === 0 && x > y) return slot;
      if (shift === 0 || x === y || x === ZERO_CLOCK) continue;
      const first = slot << shift;
      const found = this.findLastGreater(x, y, end - first, since, shift - this.#bits);
      if (found >= 0) return first + found;
    }
    return -1;
  }

  #allocate(): number {
    if (this.#used === this.#nodes.length) {
      const larger = new Int32Array(2 * this.#used);
      larger.set(this.#nodes);
      this.#nodes = larger;
    }
    this.#used += this.#width;
    return this.#used - this.#width;
  }
}
