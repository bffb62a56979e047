import type { ProgramOrder } from '../program-order.ts';

/** The steps that a search has placed so far, and those that program order allows next. */
export class OrderPrefix {
  readonly placed: Uint8Array;
  /** For each process, its next step that is not optional, or -1. */
  readonly heads: Int32Array;
  readonly #order: ProgramOrder;
  readonly #next: Int32Array;
  readonly #optional: number[] = [];

  constructor(order: ProgramOrder) {
    const { steps, processes, process, optional, previous } = order;
    this.#order = order;
    this.placed = new Uint8Array(steps);
    this.heads = new Int32Array(processes).fill(-1);
    this.#next = new Int32Array(steps).fill(-1);
    for (let step = 0; step < steps; step += 1)
      if (optional[step] === 1) this.#optional.push(step);
      else if (previous[step]! < 0) this.heads[process[step]!] = step;
      else this.#next[previous[step]!] = step;
  }

  isReady(step: number): boolean {
    const previous = this.#order.previous[step]!;
    return this.placed[step] === 0 && (previous < 0 || this.placed[previous] === 1);
  }

  listReady(): number[] {
    const ready: number[] = [];
    for (const step of this.heads) if (step >= 0) ready.push(step);
    for (const step of this.#optional) if (this.isReady(step)) ready.push(step);
    return ready;
  }

  /** Returns the step that becomes a head when `step` is placed, or -1. */
  getNext(step: number): number {
    return this.#next[step]!;
  }

  place(step: number): void {
    const { optional, process } = this.#order;
    this.placed[step] = 1;
    if (optional[step] === 0) this.heads[process[step]!] = this.#next[step]!;
  }

  /** Removes the step that was placed last. */
  undo(step: number): void {
    const { optional, process } = this.#order;
    this.placed[step] = 0;
    if (optional[step] === 0) this.heads[process[step]!] = step;
  }

  /** Returns a vector that identifies the placed steps together with the states of the objects. */
  encode(states: Int32Array): Int32Array {
    const bitsAt = this.heads.length + states.length;
    const vector = new Int32Array(bitsAt + Math.ceil(this.#optional.length / 32));
    vector.set(this.heads);
    vector.set(states, this.heads.length);
    this.#optional.forEach((step, bit) => {
      vector[bitsAt + (bit >> 5)]! |= this.placed[step]! << (bit & 31);
    });
    return vector;
  }
}
