/**
 * Interns vectors that count how many crashed operations (those with an unknown outcome) of each
 * kind a configuration has linearized. Crashed operations with the same action are interchangeable,
 * so they are used in invocation order and a count identifies them.
 */
export class CrashTable {
  readonly #vectors: Uint16Array[] = [new Uint16Array(0)];
  readonly #totals: number[] = [0];
  readonly #known = new Map<string, number>([['', 0]]);
  readonly #successors: Map<number, number>[] = [new Map<number, number>()];

  /** Returns the number of crashed operations of one kind that the vector has used. */
  count(vector: number, kind: number): number {
    return this.#vectors[vector]![kind] ?? 0;
  }

  /** Returns the counts for all kinds. Trailing zeros are omitted. */
  counts(vector: number): Uint16Array {
    return this.#vectors[vector]!;
  }

  total(vector: number): number {
    return this.#totals[vector]!;
  }

  get bytes(): number {
    return this.#vectors.length * 160;
  }

  /** Returns the vector that has used one more operation of this kind. */
  plus(vector: number, kind: number): number {
    const successors = this.#successors[vector]!;
    let next = successors.get(kind);
    if (next === undefined) {
      const from = this.#vectors[vector]!;
      const counts = new Uint16Array(Math.max(from.length, kind + 1));
      counts.set(from);
      counts[kind]!++;
      const name = counts.join();
      next = this.#known.get(name);
      if (next === undefined) {
        next = this.#vectors.length;
        this.#vectors.push(counts);
        this.#totals.push(this.#totals[vector]! + 1);
        this.#successors.push(new Map());
        this.#known.set(name, next);
      }
      successors.set(kind, next);
    }
    return next;
  }

  /** Whether `a[kind] <= b[kind]` for every kind. */
  atMost(a: number, b: number): boolean {
    if (a === b) return true;
    if (this.#totals[a]! > this.#totals[b]!) return false;
    const x = this.#vectors[a]!;
    const y = this.#vectors[b]!;
    // Vectors have no trailing zeros, so a longer one cannot be smaller.
    if (x.length > y.length) return false;
    for (let i = 0; i < x.length; i++) if (x[i]! > y[i]!) return false;
    return true;
  }
}
