const FIRST_PLACES = 1 << 12;

/**
 * A set of 53-bit hashes, with open addressing. A `Set` would box each number, which slows down
 * garbage collection, and holds at most 2^24 entries.
 */
export class KeySet {
  size = 0;
  /** Each slot holds a key plus one, or 0 if it is free. At most half of the slots are used. */
  #places = new Float64Array(FIRST_PLACES);

  /** Returns false if the key was already present. */
  add(key: number): boolean {
    if (!put(this.#places, key + 1)) return false;
    this.size += 1;
    if (2 * this.size > this.#places.length) this.#grow();
    return true;
  }

  #grow(): void {
    const places = new Float64Array(2 * this.#places.length);
    for (const entry of this.#places) if (entry !== 0) put(places, entry);
    this.#places = places;
  }
}

function put(places: Float64Array, entry: number): boolean {
  const mask = places.length - 1;
  for (let place = entry & mask; ; place = (place + 1) & mask) {
    if (places[place] === entry) return false;
    if (places[place] !== 0) continue;
    places[place] = entry;
    return true;
  }
}
