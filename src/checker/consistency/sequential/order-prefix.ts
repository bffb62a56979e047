import type { ProgramOrder } from '../program-order.ts';

/** The steps that a search has placed so far, and those that program order allows next. */
export class OrderPrefix {
  readonly placed: Uint8Array;
  /** For each chain that has a completed step, the next such step, or -1. It may not be ready yet. */
  readonly heads: Int32Array;
  readonly #order: ProgramOrder;
  /** For each chain, its index in `heads`. */
  readonly #slot: Int32Array;
  readonly #next: Int32Array;
  readonly #optional: number[] = [];
  /** For each process, the position in `byEnd` of its first unplaced step. */
  readonly #ended: Int32Array;
  /** For each placed step, the previous value of `#ended`. */
  readonly #endedBefore: Int32Array;

  constructor(order: ProgramOrder) {
    const { steps, chain, optional } = order;
    this.#order = order;
    this.placed = new Uint8Array(steps);
    this.#slot = new Int32Array(order.chains);
    this.#next = new Int32Array(steps).fill(-1);
    this.#ended = order.firstStep.slice();
    this.#endedBefore = new Int32Array(steps);
    const heads: number[] = [];
    const last = new Int32Array(order.chains).fill(-1);
    for (let step = 0; step < steps; step += 1) {
      const own = chain[step]!;
      if (optional[step] === 1) this.#optional.push(step);
      else if (last[own]! < 0) this.#slot[own] = heads.push(step) - 1;
      else this.#next[last[own]!] = step;
      last[own] = step;
    }
    this.heads = Int32Array.from(heads);
  }

  isReady(step: number): boolean {
    if (this.placed[step] === 1) return false;
    const { pastEnd, process } = this.#order;
    return pastEnd[step]! <= this.#ended[process[step]!]!;
  }

  listReady(): number[] {
    const ready: number[] = [];
    for (const step of this.heads) if (step >= 0 && this.isReady(step)) ready.push(step);
    for (const step of this.#optional) if (this.isReady(step)) ready.push(step);
    return ready;
  }

  /** Returns the first step of a process that has an unplaced predecessor, or the process's end. */
  getFirstBlocked(process: number): number {
    const { firstStep, firstSuccessor, byEnd } = this.#order;
    const ended = this.#ended[process]!;
    return ended === firstStep[process + 1] ? ended : firstSuccessor[byEnd[ended]!]!;
  }

  place(step: number): void {
    const { optional, process, chain, byEnd, firstStep } = this.#order;
    const p = process[step]!;
    this.placed[step] = 1;
    if (optional[step] === 0) this.heads[this.#slot[chain[step]!]!] = this.#next[step]!;
    let ended = this.#ended[p]!;
    this.#endedBefore[step] = ended;
    while (ended < firstStep[p + 1]! && this.placed[byEnd[ended]!] === 1) ended += 1;
    this.#ended[p] = ended;
  }

  /** Removes the step that was placed last. */
  undo(step: number): void {
    const { optional, process, chain } = this.#order;
    this.placed[step] = 0;
    if (optional[step] === 0) this.heads[this.#slot[chain[step]!]!] = step;
    this.#ended[process[step]!] = this.#endedBefore[step]!;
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
