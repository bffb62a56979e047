const MAX_SLOTS = 1024;
const INITIAL_SLOTS = 16;

/**
 * A map for short-lived entries with increasing positive integer keys, such as pending calls. A
 * `Map` with this much churn keeps reallocating its table, and a table in V8's old generation keeps
 * all its successors alive.
 */
export class SequenceMap<T> {
  size = 0;
  /** The key in each slot, or 0 if the slot is free. */
  #numbers = new Array<number>(INITIAL_SLOTS).fill(0);
  #values = new Array<T | undefined>(INITIAL_SLOTS).fill(undefined);
  /** Entries whose slot was occupied when the table was at its maximum size. */
  readonly #overflow = new Map<number, T>();

  /** Adds an entry, replacing any entry with the same key. */
  set(number: number, value: T): void {
    this.take(number);
    this.size += 1;
    while (this.#numbers[this.#getSlot(number)] !== 0)
      if (!this.#grow()) {
        this.#overflow.set(number, value);
        return;
      }
    this.#put(number, value);
  }

  #getSlot(number: number): number {
    return number & (this.#numbers.length - 1);
  }

  #put(number: number, value: T | undefined): void {
    const slot = this.#getSlot(number);
    this.#numbers[slot] = number;
    this.#values[slot] = value;
  }

  /** Doubles the table. Returns false if it is already at its maximum size. */
  #grow(): boolean {
    const numbers = this.#numbers;
    const values = this.#values;
    if (numbers.length === MAX_SLOTS) return false;
    this.#numbers = new Array<number>(2 * numbers.length).fill(0);
    this.#values = new Array<T | undefined>(2 * numbers.length).fill(undefined);
    for (let slot = 0; slot < numbers.length; slot += 1)
      if (numbers[slot] !== 0) this.#put(numbers[slot]!, values[slot]);
    return true;
  }

  /** Removes an entry and returns its value, or undefined if there is none. */
  take(number: number): T | undefined {
    const slot = this.#getSlot(number);
    if (this.#numbers[slot] === number) {
      const value = this.#values[slot];
      this.#numbers[slot] = 0;
      this.#values[slot] = undefined;
      this.size -= 1;
      return value;
    }
    const value = this.#overflow.size === 0 ? undefined : this.#overflow.get(number);
    if (value !== undefined) {
      this.#overflow.delete(number);
      this.size -= 1;
    }
    return value;
  }

  /** Returns all entries, sorted by key. */
  entries(): [number, T][] {
    const placed = this.#values.flatMap((value, slot): [number, T][] =>
      value === undefined ? [] : [[this.#numbers[slot]!, value]],
    );
    return [...placed, ...this.#overflow].sort(([a], [b]) => a - b);
  }
}
