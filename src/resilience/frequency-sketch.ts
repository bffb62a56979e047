import { keyNumber, otherNumber } from './key-number.ts';

const ROWS = 4;
/** Counts stop here: more says nothing more. */
const MOST = 15;
/** After so many questions for each entry all counts are halved, so that old fame fades. */
const MEMORY = 10;

/** Roughly how often keys were asked for lately, in little room (a count-min sketch, as in Einziger et al. 2017, TinyLFU). */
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

  /** Never too few, for what has not faded. */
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
