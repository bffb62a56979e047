const FIRST_SLOTS = 16;
/** An odd multiplier that scatters codes in the hash table. */
const SPREAD = 0x9e3779b1;

/**
 * Interns sequences of 32-bit integers in one array, and numbers them in order of first appearance.
 * @internal
 */
export class SequenceTable {
  #items = new Int32Array(FIRST_SLOTS);
  /**
   * The offset of each sequence in `#items`, followed by the offset of the next one to be added.
   */
  #starts = new Int32Array(FIRST_SLOTS);
  #hashes = new Int32Array(FIRST_SLOTS);
  /** An open-addressing hash table that holds sequence IDs plus 1. */
  #slots = new Int32Array(FIRST_SLOTS);
  #count = 0;

  /** Interns the first `length` items as a sequence and returns its ID. */
  intern(items: readonly number[], length: number): number {
    let hash = length;
    for (let at = 0; at < length; at++) {
      hash = Math.imul(hash ^ items[at]!, SPREAD);
      hash ^= hash >>> 15;
    }
    const mask = this.#slots.length - 1;
    let slot = hash & mask;
    for (; this.#slots[slot] !== 0; slot = (slot + 1) & mask) {
      const id = this.#slots[slot]! - 1;
      if (this.#hashes[id] === hash && this.#equals(id, items, length)) return id;
    }
    return this.#add(slot, hash, items, length);
  }

  /** Returns a view of the stored sequence, which must not be modified. */
  at(id: number): Int32Array {
    return this.#items.subarray(this.#starts[id], this.#starts[id + 1]);
  }

  #equals(id: number, items: readonly number[], length: number): boolean {
    const start = this.#starts[id]!;
    if (this.#starts[id + 1]! - start !== length) return false;
    const stored = this.#items;
    for (let at = 0; at < length; at++) if (stored[start + at] !== items[at]) return false;
    return true;
  }

  #add(slot: number, hash: number, items: readonly number[], length: number): number {
    const id = this.#count++;
    const start = this.#starts[id]!;
    const stored = (this.#items = ensureCapacity(this.#items, start + length));
    for (let at = 0; at < length; at++) stored[start + at] = items[at]!;
    this.#starts = ensureCapacity(this.#starts, id + 2);
    this.#starts[id + 1] = start + length;
    this.#hashes = ensureCapacity(this.#hashes, id + 1);
    this.#hashes[id] = hash;
    this.#slots[slot] = id + 1;
    // Keep the load factor below one half.
    if (2 * this.#count === this.#slots.length) this.#growSlots();
    return id;
  }

  #growSlots(): void {
    const slots = new Int32Array(2 * this.#slots.length);
    const mask = slots.length - 1;
    for (let id = 0; id < this.#count; id++) {
      let slot = this.#hashes[id]! & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = id + 1;
    }
    this.#slots = slots;
  }
}

function ensureCapacity(array: Int32Array<ArrayBuffer>, length: number): Int32Array<ArrayBuffer> {
  if (length <= array.length) return array;
  const longer = new Int32Array(Math.max(length, 2 * array.length));
  longer.set(array);
  return longer;
}
