import type { HappensBefore } from '../causal/happens-before.ts';
import { NO_VALUE } from '../causal/memory.ts';
import { INITIAL } from '../causal/reads-from.ts';
import { OrderPrefix } from './order-prefix.ts';
import { StateSet } from './state-set.ts';

export type SearchResult =
  | { readonly kind: 'witness'; readonly order: Int32Array; readonly states: number }
  | { readonly kind: 'refuted'; readonly states: number }
  | {
      readonly kind: 'budget';
      readonly states: number;
      /** The largest number of steps that any attempt ordered. */
      readonly longest: number;
    };

/**
 * Searches depth-first for a sequential order of an execution by choosing the next write. Writes
 * are tried in the order in which they were first known to be complete, so the first attempt
 * follows the recorded order. Reads are placed as soon as they are enabled, which is always safe. A
 * write may overwrite a value only after all its reads are placed. Dead-end states are cached in
 * full, so hash collisions cannot cause errors.
 */
export class FrontierSearch {
  readonly #relation: HappensBefore;
  readonly #prefix: OrderPrefix;
  /** For each key, the write whose value it currently holds, or INITIAL. */
  readonly #current: Int32Array;
  /**
   * For each write, the number of its reads that are not yet placed. `#unreadInitial` counts reads
   * of each key's initial value.
   */
  readonly #unread: Int32Array;
  readonly #unreadInitial: Int32Array;
  /**
   * For each write, the earliest completion among it and its reads. Writes are tried in this order.
   */
  readonly #settled: Int32Array;
  readonly #trail: Int32Array;
  /** For each trail entry, the previous value of `#current` for its key, to undo the step. */
  readonly #held: Int32Array;
  #depth = 0;

  constructor(relation: HappensBefore) {
    const { memory, from } = relation.execution;
    this.#relation = relation;
    this.#prefix = new OrderPrefix(memory);
    this.#current = new Int32Array(memory.keys).fill(INITIAL);
    this.#unread = new Int32Array(memory.steps);
    this.#unreadInitial = new Int32Array(memory.keys);
    this.#settled = memory.complete.slice();
    this.#trail = new Int32Array(memory.steps);
    this.#held = new Int32Array(memory.steps);
    for (let step = 0; step < memory.steps; step += 1) {
      if (memory.read[step] === NO_VALUE) continue;
      if (from[step] === INITIAL) this.#unreadInitial[memory.key[step]!]! += 1;
      else {
        const writer = from[step]!;
        this.#unread[writer]! += 1;
        this.#settled[writer] = Math.min(this.#settled[writer]!, memory.complete[step]!);
      }
    }
  }

  /**
   * Searches until it finds an order, exhausts all choices, or has cached `stateLimit` dead-end
   * states.
   */
  search(stateLimit: number): SearchResult {
    const { steps } = this.#relation.execution.memory;
    const failed = new StateSet(this.#state().length);
    // Candidates are listed again on backtracking: with many processes they would fill the memory.
    const frames: { readonly placed: number; next: number }[] = [];
    let longest = 0;
    let known = false;
    this.#placeReads();
    for (;;) {
      if (!known) {
        longest = Math.max(longest, this.#depth);
        if (this.#depth === steps)
          return { kind: 'witness', order: this.#trail.slice(), states: failed.size };
        known = failed.size > 0 && failed.has(this.#state());
      }
      if (!known) frames.push({ placed: this.#depth, next: 0 });
      const frame = frames.at(-1);
      if (frame === undefined) return { kind: 'refuted', states: failed.size };
      this.#undoTo(frame.placed);
      const step = this.#listCandidates()[frame.next];
      // A frame with no candidates left is a dead end, so the search backtracks to its parent.
      known = step === undefined;
      if (step !== undefined) {
        this.#place(step);
        this.#placeReads();
        // A write whose reads are all placed blocks nothing, so no other choice can be better.
        frame.next = this.#unread[step] === 0 ? Infinity : frame.next + 1;
        continue;
      }
      failed.add(this.#state());
      frames.pop();
      if (failed.size >= stateLimit) return { kind: 'budget', states: failed.size, longest };
    }
  }

  #placeReads(): void {
    const { memory } = this.#relation.execution;
    for (let progress = true; progress;) {
      progress = false;
      for (let at = 0; at < this.#prefix.heads.length; at += 1) {
        for (;;) {
          const step = this.#prefix.heads[at]!;
          if (step < 0 || memory.write[step] !== NO_VALUE) break;
          if (!this.#isEnabled(step)) break;
          this.#place(step);
          progress = true;
        }
      }
    }
  }

  #listCandidates(): number[] {
    const { memory } = this.#relation.execution;
    const candidates = this.#prefix
      .listReady()
      .filter((step) => memory.write[step] !== NO_VALUE && this.#isEnabled(step));
    const settled = this.#settled;
    return candidates.sort((a, b) => settled[a]! - settled[b]! || a - b);
  }

  #isEnabled(step: number): boolean {
    const { memory, from } = this.#relation.execution;
    const key = memory.key[step]!;
    const held = this.#current[key]!;
    const reads = memory.read[step] !== NO_VALUE;
    if (reads && from[step] !== held) return false;
    if (memory.write[step] !== NO_VALUE) {
      const unread = held === INITIAL ? this.#unreadInitial[key]! : this.#unread[held]!;
      if (unread > Number(reads)) return false;
    }
    return this.#relation.predecessorsIn(step, this.#prefix.placed);
  }

  #place(step: number): void {
    const { memory, from } = this.#relation.execution;
    const key = memory.key[step]!;
    this.#trail[this.#depth] = step;
    this.#held[this.#depth] = this.#current[key]!;
    this.#depth += 1;
    this.#prefix.place(step);
    if (memory.read[step] !== NO_VALUE) {
      if (from[step] === INITIAL) this.#unreadInitial[key]! -= 1;
      else this.#unread[from[step]!]! -= 1;
    }
    if (memory.write[step] !== NO_VALUE) this.#current[key] = step;
  }

  #undoTo(depth: number): void {
    const { memory, from } = this.#relation.execution;
    while (this.#depth > depth) {
      this.#depth -= 1;
      const step = this.#trail[this.#depth]!;
      const key = memory.key[step]!;
      this.#prefix.undo(step);
      if (memory.read[step] !== NO_VALUE) {
        if (from[step] === INITIAL) this.#unreadInitial[key]! += 1;
        else this.#unread[from[step]!]! += 1;
      }
      this.#current[key] = this.#held[this.#depth]!;
    }
  }

  #state(): Int32Array {
    return this.#prefix.encode(this.#current);
  }
}
