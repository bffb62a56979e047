const FIRST_CODES = 1024;
/** The minimum array size. It is small, because small typed arrays are much cheaper to allocate. */
const MIN_CODES = 16;
/**
 * Codes are looked up in a plain array while their range is at most this many times the number of
 * keys.
 */
const SPREAD = 32;

/** Assigns dense indices to the value codes of keys, in order of first appearance. */
export class KeyTable {
  readonly codes: number[] = [];
  /**
   * Maps a code to its index plus 1. An entry of 0 means that the code is in `#others` or is new.
   */
  #indexOf = new Int32Array(0);
  readonly #others = new Map<number, number>();

  index(code: number): number {
    const known = code >= 0 && code < this.#indexOf.length ? this.#indexOf[code]! - 1 : -1;
    return known >= 0 ? known : (this.#others.get(code) ?? this.#add(code));
  }

  #add(code: number): number {
    const index = this.codes.push(code) - 1;
    if (code >= 0 && code < FIRST_CODES + SPREAD * index) {
      if (code >= this.#indexOf.length) {
        const longer = new Int32Array(Math.max(MIN_CODES, 2 * code));
        longer.set(this.#indexOf);
        this.#indexOf = longer;
      }
      this.#indexOf[code] = index + 1;
    } else this.#others.set(code, index);
    return index;
  }
}
