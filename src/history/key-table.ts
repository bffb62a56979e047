const FIRST_CODES = 1024;
/** So many fit into an array that is quickly made. */
const FEW_CODES = 16;
/** Codes that spread over at most so many times the number of keys are looked up in an array. */
const SPREAD = 32;

/** Numbers the codes of keys in order of first appearance. */
export class KeyTable {
  readonly codes: number[] = [];
  /** The number of a key plus 1 by its code; 0: it stands among the others, or was never seen. */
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
        const longer = new Int32Array(Math.max(FEW_CODES, 2 * code));
        longer.set(this.#indexOf);
        this.#indexOf = longer;
      }
      this.#indexOf[code] = index + 1;
    } else this.#others.set(code, index);
    return index;
  }
}
