import { keyNumber, otherNumber } from './key-number.ts';

const ROWS = 4;
/** Counters saturate at this value, because higher counts add no information. */
const MOST = 15;
/**
 * All counts are halved after this many accesses per cache entry, so that old popularity decays.
 */
const MEMORY = 10;

/**
 * Estimates recent access frequencies in little memory. This is the count-min sketch of TinyLFU
 * (Einziger et al. 2017).
 */
export class FrequencySketch {
  readonly #counts: Uint8Array;
  readonly #width: number;
  #left: number;
  readonly #memory: number;

  constructor(entries: number) {
    this.#width = 2 * entries;
    this.#counts = new Uint8Array(ROWS * this.#width);
    this.#memory = MEMORY * entries;
    this.#left = this.#memory;
  }

  add(key: string): void {
    for (const at of this.#placesOf(key)) if (this.#counts[at]! < MOST) this.#counts[at]! += 1;
    this.#left -= 1;
    if (this.#left > 0) return;
    this.#counts.forEach((count, at) => {
      this.#counts[at] = count >> 1;
    });
    this.#left = this.#memory;
  }

  /** Returns the estimated frequency. Apart from decay and saturation, it never underestimates. */
  of(key: string): number {
    return Math.min(...this.#placesOf(key).map((at) => this.#counts[at]!));
  }

  #placesOf(key: string): number[] {
    const first = keyNumber(key);
    const second = otherNumber(first);
    return Array.from(
      { length: ROWS },
      (_, row) => row * this.#width + ((first + row * second) % this.#width),
    );
  }
}
