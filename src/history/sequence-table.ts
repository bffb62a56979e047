const FIRST_SLOTS = 16;
/** Odd, and far from any pattern that codes have. */
const SPREAD = 0x9e3779b1;

/**
 * Numbers sequences of 32-bit integers in order of first appearance, and keeps each of them once,
 * all in one array.
 * @internal
 */
export class SequenceTable {
  #items = new Int32Array(FIRST_SLOTS);
  /** Where each sequence begins, and where the next one will. */
  #starts = new Int32Array(FIRST_SLOTS);
  #hashes = new Int32Array(FIRST_SLOTS);
  /** The number of a sequence plus 1, at the first free place from its hash on. */
  #slots = new Int32Array(FIRST_SLOTS);
  #count = 0;

  /** The number of the sequence that the first `length` items make. */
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

  /** The sequence itself, not a copy: do not change it. */
  at(id: number): Int32Array {
    return this.#items.subarray(this.#starts[id], this.#starts[id + 1]);
  }

  #equals(id: number, items: readonly number[], length: number): boolean {
    const start = this.#starts[id]!;
    if (this.#starts[id + 1]! - start !== length) return false;
    const own = this.#items;
    for (let at = 0; at < length; at++) if (own[start + at] !== items[at]) return false;
    return true;
  }

  #add(slot: number, hash: number, items: readonly number[], length: number): number {
    const id = this.#count++;
    const start = this.#starts[id]!;
    const own = (this.#items = withRoom(this.#items, start + length));
    for (let at = 0; at < length; at++) own[start + at] = items[at]!;
    this.#starts = withRoom(this.#starts, id + 2);
    this.#starts[id + 1] = start + length;
    this.#hashes = withRoom(this.#hashes, id + 1);
    this.#hashes[id] = hash;
    this.#slots[slot] = id + 1;
    // Half of the slots stay free.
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

function withRoom(array: Int32Array<ArrayBuffer>, length: number): Int32Array<ArrayBuffer> {
  if (length <= array.length) return array;
  const longer = new Int32Array(Math.max(length, 2 * array.length));
  longer.set(array);
  return longer;
}
