/**
 * The trace payload for a file modification, such as `write orders.json`, with a count of
 * consecutive repeats.
 */
export class FileChange {
  readonly change: string;
  times = 1;
  /** This is private so that it does not appear in exported traces. */
  #lastUs: number;

  readonly #brief: string;

  constructor(change: string, atUs: number, brief = change) {
    this.#brief = brief;
    this.change = change;
    this.#lastUs = atUs;
  }

  /** The change without directories. */
  get brief(): string {
    return this.#brief;
  }

  get lastUs(): number {
    return this.#lastUs;
  }

  set lastUs(atUs: number) {
    this.#lastUs = atUs;
  }

  toString(): string {
    return this.times === 1 ? this.change : `${this.change} (${this.times} times)`;
  }
}
