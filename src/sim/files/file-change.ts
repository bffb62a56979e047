/**
 * The trace payload for a file modification, such as `write orders.json`, with a count of
 * consecutive repeats.
 */
export class FileChange {
  readonly change: string;
  times = 1;
  /** This is private so that it does not appear in exported traces. */
  #lastUs: number;

  constructor(change: string, atUs: number) {
    this.change = change;
    this.#lastUs = atUs;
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
