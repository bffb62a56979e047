/** An extension of a configuration that was interrupted before it had found every result. */
export interface Extension {
  readonly configuration: number;
  /** The number of completions that the configuration has processed. */
  readonly completions: number;
  /** The work that its next attempt may do. */
  readonly allowance: number;
  /** The number of crashed operations that its next attempt may use. */
  readonly maxCrashed: number;
}

/**
 * The postponed extensions of a depth-first search. A wrong choice usually shows soon after it
 * was made, so they are resumed by their cost, weighted by their distance from the dead end.
 */
export class Postponed {
  #waiting: Extension[] = [];
  /** The cheapest extensions, the very cheapest last. They are selected in batches to save scans. */
  #due: Extension[] = [];
  #deepest = 0;

  get size(): number {
    return this.#waiting.length + this.#due.length;
  }

  add(extension: Extension): void {
    this.#waiting.push(extension);
  }

  /** Removes the next extension. `deepest` is the most completions that the search has passed. */
  take(deepest: number): Extension {
    if (this.#due.length === 0 || deepest !== this.#deepest) this.#selectDue(deepest);
    return this.#due.pop()!;
  }

  #selectDue(deepest: number): void {
    const cost = ({ completions, allowance }: Extension): number => {
      const distance = deepest - completions + 1;
      return allowance * distance * distance;
    };
    const all = this.#waiting.concat(this.#due);
    const limit = 2 * all.reduce((least, one) => Math.min(least, cost(one)), Infinity);
    this.#deepest = deepest;
    this.#waiting = all.filter((one) => cost(one) > limit);
    this.#due = all.filter((one) => cost(one) <= limit).sort((a, b) => cost(b) - cost(a));
  }
}
