const FIRST_PLACES = 1 << 12;

/**
 * A set of hashes of 53 bits, with open addressing. A `Set` makes an object of each such number, which every collection of garbage
 * has to visit, and holds no more than 2^24.
 */
export class KeySet {
  size = 0;
  /** Each key plus one; 0: free. Never more than half are taken. */
  #places = new Float64Array(FIRST_PLACES);

  /** False: it was there. */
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
