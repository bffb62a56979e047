/**
 * Recognizes copies among the increasing sequence numbers of one sender, in constant space (RFC 4303
 * §3.4.3). A number below a full window may be a copy, so it is treated as a lost message.
 */
export class ReplayWindow {
  readonly #capacity: number;
  /** The highest numbers so far, in ascending order. */
  readonly #numbers: number[] = [];

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  get size(): number {
    return this.#numbers.length;
  }

  has(number: number): boolean {
    return this.#numbers.includes(number);
  }

  /** Returns true, and records the number, if it is certainly new. */
  accept(number: number): boolean {
    const numbers = this.#numbers;
    if (this.has(number)) return false;
    numbers.splice(numbers.findLastIndex((other) => other < number) + 1, 0, number);
    return numbers.length <= this.#capacity || numbers.shift() !== number;
  }
}
