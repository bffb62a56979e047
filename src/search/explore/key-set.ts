const INITIAL_CAPACITY = 1 << 12;

/**
 * A set of 53-bit hashes, with open addressing. A `Set` would box each number, which slows down
 * garbage collection, and holds at most 2^24 entries.
 */
export class KeySet {
  size = 0;
  /** Each slot holds a key plus one, or 0 if it is free. At most half of the slots are used. */
  #slots = new Float64Array(INITIAL_CAPACITY);

  /** Returns false if the key was already present. */
  add(key: number): boolean {
    if (!put(this.#slots, key + 1)) return false;
    this.size += 1;
    if (2 * this.size > this.#slots.length) this.#grow();
    return true;
  }

  #grow(): void {
    const slots = new Float64Array(2 * this.#slots.length);
    for (const entry of this.#slots) if (entry !== 0) put(slots, entry);
    this.#slots = slots;
  }
}

function put(slots: Float64Array, entry: number): boolean {
  const mask = slots.length - 1;
  for (let slot = entry & mask; ; slot = (slot + 1) & mask) {
    if (slots[slot] === entry) return false;
    if (slots[slot] !== 0) continue;
    slots[slot] = entry;
    return true;
  }
}
