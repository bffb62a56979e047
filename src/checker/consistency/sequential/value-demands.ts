import { getOrCreate } from '../../../util/index.ts';
import { NO_VALUE } from '../causal/memory.ts';
import type { SequentialProblem } from './specification-search.ts';

/** The entry of all values that no step needs. It never has a reader. */
const UNNEEDED = 0;

/**
 * For each value of an object, counts the unplaced steps that need or store it, and lists the ready
 * reads that wait for it. NO_VALUE collects the steps that need no single value.
 */
export class ValueDemands {
  readonly #problem: SequentialProblem;
  readonly #entries: Map<number, number>[];
  /** For each step, the entry of the value that it needs, and of the value that it stores. */
  readonly #needed: Int32Array;
  readonly #stored: Int32Array;
  /** For each object, the entry of NO_VALUE, and of the value that it holds. */
  readonly #anyValue: Int32Array;
  readonly #held: Int32Array;
  readonly #readers: Int32Array;
  readonly #writers: Int32Array;
  readonly #firstWaiting: Int32Array;
  readonly #nextWaiting: Int32Array;

  constructor(problem: SequentialProblem) {
    const { steps, objects } = problem;
    this.#problem = problem;
    this.#entries = Array.from({ length: objects }, () => new Map<number, number>());
    this.#needed = new Int32Array(steps);
    this.#stored = new Int32Array(steps);
    let size = UNNEEDED + 1;
    const create = (): number => size++;
    for (let step = 0; step < steps; step += 1) {
      const value = problem.readOf(step);
      const isBlindWrite = value === NO_VALUE && problem.writeOf(step) !== NO_VALUE;
      if (!isBlindWrite)
        this.#needed[step] = getOrCreate(this.#entries[problem.objectOf(step)]!, value, create);
    }
    this.#anyValue = Int32Array.from(this.#entries, (_, object) => this.#find(object, NO_VALUE));
    this.#held = this.#anyValue.map((_, object) =>
      this.#find(object, problem.initialState(object)),
    );
    this.#readers = new Int32Array(size);
    this.#writers = new Int32Array(size);
    this.#firstWaiting = new Int32Array(size).fill(-1);
    this.#nextWaiting = new Int32Array(steps);
    for (let step = 0; step < steps; step += 1) {
      if (!problem.isPure(step))
        this.#stored[step] = this.#find(problem.objectOf(step), problem.writeOf(step));
      this.count(step, 1);
    }
  }

  /** Adds a step to the unplaced ones, or removes it. */
  count(step: number, change: 1 | -1): void {
    this.#writers[this.#stored[step]!]! += change;
    const needed = this.#needed[step]!;
    if (needed !== UNNEEDED && this.#problem.optional[step] === 0) this.#readers[needed]! += change;
  }

  setValue(object: number, value: number): void {
    this.#held[object] = this.#find(object, value);
  }

  /** Whether an unplaced step may need the value that the object holds. */
  isNeeded(object: number): boolean {
    return this.#readers[this.#held[object]!]! + this.#readers[this.#anyValue[object]!]! > 0;
  }

  /** Whether the update may make another step possible. */
  mayEnable(update: number): boolean {
    return (
      this.#stored[update] !== UNNEEDED ||
      this.#anyValue[this.#problem.objectOf(update)] !== UNNEEDED
    );
  }

  /** Whether no other step needs the value that the update replaces, or that value can return. */
  canReplace(update: number): boolean {
    const entry = this.#held[this.#problem.objectOf(update)]!;
    const ownRead = Number(this.#problem.optional[update] === 0 && this.#needed[update] === entry);
    return this.#writers[entry]! > 0 || this.#readers[entry]! <= ownRead;
  }

  addWaiting(read: number): void {
    this.#nextWaiting[read] = this.#firstWaiting[this.#needed[read]!]!;
    this.#firstWaiting[this.#needed[read]!] = read;
  }

  removeWaiting(read: number): void {
    const next = this.#nextWaiting;
    let before = this.#firstWaiting[this.#needed[read]!]!;
    if (before === read) this.#firstWaiting[this.#needed[read]!] = next[read]!;
    else {
      while (next[before] !== read) before = next[before]!;
      next[before] = next[read]!;
    }
  }

  /** Lists the waiting reads that the update may make possible. */
  listWaiting(update: number): number[] {
    const reads: number[] = [];
    const anyValue = this.#anyValue[this.#problem.objectOf(update)]!;
    this.#collectWaiting(anyValue, reads);
    if (this.#stored[update] !== anyValue) this.#collectWaiting(this.#stored[update]!, reads);
    return reads;
  }

  #collectWaiting(entry: number, reads: number[]): void {
    for (let read = this.#firstWaiting[entry]!; read >= 0; read = this.#nextWaiting[read]!)
      reads.push(read);
  }

  #find(object: number, value: number): number {
    return this.#entries[object]!.get(value) ?? UNNEEDED;
  }
}
