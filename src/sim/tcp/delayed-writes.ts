/**
 * The writes to one socket that a fault holds back. They leave in order, and TCP's timers start
 * only then, so that a delay causes no retransmission.
 */
export class DelayedWrites {
  readonly #writes: { readonly from: number; readonly untilUs: number }[] = [];

  /** The stream offset of the first byte that must not be sent yet. */
  get offset(): number {
    return this.#writes[0]?.from ?? Infinity;
  }

  get nextUs(): number {
    return this.#writes[0]?.untilUs ?? Infinity;
  }

  add(from: number, untilUs: number): void {
    this.#writes.push({ from, untilUs });
  }

  release(nowUs: number): void {
    while (this.#writes.length > 0 && this.nextUs <= nowUs) this.#writes.shift();
  }
}
