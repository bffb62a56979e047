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
  readonly #waiting: Extension[] = [];
  /** `#furthest[i]` is the maximum of `completions` in `#waiting[0..i]`. */
  readonly #furthest: number[] = [];
  #minAllowance = Infinity;
  /** The cheapest extensions, the very cheapest last. They are selected in batches to save scans. */
  #due: Extension[] = [];
  #deepest = 0;

  get size(): number {
    return this.#waiting.length + this.#due.length;
  }

  add(extension: Extension): void {
    this.#waiting.push(extension);
    this.#furthest.push(Math.max(this.#furthest.at(-1) ?? 0, extension.completions));
    this.#minAllowance = Math.min(this.#minAllowance, extension.allowance);
  }

  /** Removes the next extension. `deepest` is the most completions that the search has passed. */
  take(deepest: number): Extension {
    if (this.#due.length === 0 || deepest !== this.#deepest) this.#selectDue(deepest);
    return this.#due.pop()!;
  }

  #selectDue(deepest: number): void {
    const waiting = this.#waiting;
    for (const extension of this.#due) this.add(extension);
    const cost = ({ allowance, completions }: Extension): number =>
      weigh(allowance, deepest - completions);
    // Most extensions are far behind the dead end, so the scan stops where none can be due.
    let limit = Infinity;
    let start = waiting.length;
    while (start > 0 && weigh(this.#minAllowance, deepest - this.#furthest[start - 1]!) <= limit)
      limit = Math.min(limit, 2 * cost(waiting[--start]!));
    this.#furthest.length = start;
    this.#due = [];
    for (const extension of waiting.splice(start))
      if (cost(extension) > limit) this.add(extension);
      else this.#due.push(extension);
    this.#due.sort((a, b) => cost(b) - cost(a));
    this.#deepest = deepest;
  }
}

const weigh = (allowance: number, behind: number): number =>
  allowance * (behind + 1) * (behind + 1);
