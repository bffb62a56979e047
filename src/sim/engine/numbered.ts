const MOST_PLACES = 1024;
const FEW_PLACES = 16;

/**
 * A map for short-lived entries with increasing positive integer keys, such as pending calls. A
 * `Map` with this much churn keeps reallocating its table, and a table in V8's old generation keeps
 * all its successors alive.
 */
export class Numbered<T> {
  size = 0;
  /** The key in each slot, or 0 if the slot is free. */
  #numbers = new Array<number>(FEW_PLACES).fill(0);
  #things = new Array<T | undefined>(FEW_PLACES).fill(undefined);
  /** Entries whose slot was occupied when the table was at its maximum size. */
  readonly #others = new Map<number, T>();

  /** Adds an entry, replacing any entry with the same key. */
  set(number: number, thing: T): void {
    this.take(number);
    this.size += 1;
    while (this.#numbers[this.#placeOf(number)] !== 0)
      if (!this.#grow()) {
        this.#others.set(number, thing);
        return;
      }
    this.#put(number, thing);
  }

  #placeOf(number: number): number {
    return number & (this.#numbers.length - 1);
  }

  #put(number: number, thing: T | undefined): void {
    const place = this.#placeOf(number);
    this.#numbers[place] = number;
    this.#things[place] = thing;
  }

  /** Doubles the table. Returns false if it is already at its maximum size. */
  #grow(): boolean {
    const numbers = this.#numbers;
    const things = this.#things;
    if (numbers.length === MOST_PLACES) return false;
    this.#numbers = new Array<number>(2 * numbers.length).fill(0);
    this.#things = new Array<T | undefined>(2 * numbers.length).fill(undefined);
    for (let place = 0; place < numbers.length; place += 1)
      if (numbers[place] !== 0) this.#put(numbers[place]!, things[place]);
    return true;
  }

  /** Removes an entry and returns its value, or undefined if there is none. */
  take(number: number): T | undefined {
    const place = this.#placeOf(number);
    if (this.#numbers[place] === number) {
      const thing = this.#things[place];
      this.#numbers[place] = 0;
      this.#things[place] = undefined;
      this.size -= 1;
      return thing;
    }
    const thing = this.#others.size === 0 ? undefined : this.#others.get(number);
    if (thing !== undefined) {
      this.#others.delete(number);
      this.size -= 1;
    }
    return thing;
  }

  /** Returns all entries, sorted by key. */
  entries(): [number, T][] {
    const placed = this.#things.flatMap((thing, place): [number, T][] =>
      thing === undefined ? [] : [[this.#numbers[place]!, thing]],
    );
    return [...placed, ...this.#others].sort(([a], [b]) => a - b);
  }
}
