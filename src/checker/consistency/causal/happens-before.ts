import type { Execution } from './reads-from.ts';

/**
 * An ordering constraint inferred from a read: `from` must come before `to` because of the value
 * that `read` returned.
 */
export interface DerivedEdge {
  readonly from: number;
  readonly to: number;
  readonly read: number;
  /**
   * The rule that applied: a write in the read's past precedes the write that it returned, or the
   * read precedes a later overwrite.
   */
  readonly rule: 'write-before-writer' | 'read-before-overwrite';
}

/** Values for the `reader` of a {@link HappensBefore}: include every reads-from edge, or none. */
export const ALL_READERS = -1;
export const NO_READER = -2;
/** An empty clock array, for a relation that is only tested for cycles. */
export const WITHOUT_CLOCKS = (): Int32Array => new Int32Array(0);

/**
 * A happens-before relation made of program order, selected reads-from edges and derived edges.
 * Each step has a vector clock: `clocks[step * processes + p]` counts the steps of process p that
 * precede or equal `step`.
 */
export class HappensBefore {
  readonly execution: Execution;
  readonly clocks: Int32Array;
  /** The derived edges in order of discovery. Each depends only on earlier ones. */
  readonly derived: DerivedEdge[] = [];
  readonly #derivedInto: Int32Array;
  readonly #nextDerived: number[] = [];
  /** The process whose reads-from edges are included, or ALL_READERS, or NO_READER. */
  readonly #reader: number;
  readonly #done: Uint8Array;

  /**
   * @param reader The process whose reads create edges, ALL_READERS (the causal order) or
   * NO_READER.
   * @param clocks The initial vector clocks. The array is modified in place.
   */
  constructor(execution: Execution, reader = ALL_READERS, clocks?: Int32Array) {
    const { steps, processes } = execution.memory;
    this.execution = execution;
    this.clocks = clocks ?? new Int32Array(steps * processes);
    this.#done = new Uint8Array(steps);
    this.#derivedInto = new Int32Array(steps).fill(-1);
    this.#reader = reader;
  }

  /** Whether `a` precedes or equals `b` according to the current clocks. */
  reaches(a: number, b: number): boolean {
    const { processes, process, firstStep } = this.execution.memory;
    const p = process[a]!;
    return this.clocks[b * processes + p]! > a - firstStep[p]!;
  }

  /**
   * Returns the write that `step` read from if this relation includes that edge, and otherwise -1.
   */
  getWriter(step: number): number {
    const reader = this.#reader;
    if (reader !== ALL_READERS && this.execution.memory.process[step] !== reader) return -1;
    const writer = this.execution.from[step]!;
    return writer >= 0 ? writer : -1;
  }

  /**
   * Adds a derived edge and updates the clock of its target. The next `settle()` updates the other
   * clocks.
   */
  derive(edge: DerivedEdge): void {
    this.#nextDerived.push(this.#derivedInto[edge.to]!);
    this.#derivedInto[edge.to] = this.derived.length;
    this.derived.push(edge);
    this.#join(edge.to, edge.from);
  }

  /** Recomputes all clocks in one topological pass. Returns false if the relation has a cycle. */
  settle(): boolean {
    const { steps, processes, firstStep } = this.execution.memory;
    const { clocks } = this;
    const cursor = firstStep.slice(0, processes);
    const done = this.#done.fill(0);
    /** For each step, the first process that is blocked on it. `nextWaiter` links the others. */
    const waiters = new Int32Array(steps).fill(-1);
    const nextWaiter = new Int32Array(processes).fill(-1);
    const ready: number[] = Array.from({ length: processes }, (_, p) => p);
    let finished = 0;
    while (ready.length > 0) {
      const p = ready.pop()!;
      const end = firstStep[p + 1]!;
      let step = cursor[p]!;
      while (step < end) {
        const blocker = this.#findBlocker(step, done);
        if (blocker >= 0) {
          nextWaiter[p] = waiters[blocker]!;
          waiters[blocker] = p;
          break;
        }
        if (step > firstStep[p]!) this.#join(step, step - 1);
        const writer = this.getWriter(step);
        if (writer >= 0) this.#join(step, writer);
        for (let e = this.#derivedInto[step]!; e >= 0; e = this.#nextDerived[e]!)
          this.#join(step, this.derived[e]!.from);
        if (clocks.length > 0) clocks[step * processes + p] = step - firstStep[p]! + 1;
        done[step] = 1;
        finished += 1;
        for (let w = waiters[step]!; w >= 0; w = nextWaiter[w]!) ready.push(w);
        step += 1;
      }
      cursor[p] = step;
    }
    return finished === steps;
  }

  /** Whether all predecessors of `step`, apart from its program-order one, are marked in `done`. */
  predecessorsIn(step: number, done: Uint8Array): boolean {
    return this.#findBlocker(step, done) < 0;
  }

  /** Returns a step that lies on a cycle. Call it only after `settle()` returned false. */
  findStepOnCycle(): number {
    const { firstStep, process } = this.execution.memory;
    const seen = new Set<number>();
    let step = this.#done.indexOf(0);
    while (!seen.has(step)) {
      seen.add(step);
      const previous = step > firstStep[process[step]!]! ? step - 1 : -1;
      step =
        previous >= 0 && this.#done[previous] === 0
          ? previous
          : this.#findBlocker(step, this.#done);
    }
    return step;
  }

  /** Returns a predecessor of `step` that is not done, ignoring program order, or -1. */
  #findBlocker(step: number, done: Uint8Array): number {
    const writer = this.getWriter(step);
    if (writer >= 0 && done[writer] === 0) return writer;
    for (let e = this.#derivedInto[step]!; e >= 0; e = this.#nextDerived[e]!) {
      const { from } = this.derived[e]!;
      if (done[from] === 0) return from;
    }
    return -1;
  }

  #join(into: number, from: number): void {
    const { processes } = this.execution.memory;
    const { clocks } = this;
    if (clocks.length === 0) return;
    let a = into * processes;
    let b = from * processes;
    for (const end = a + processes; a < end; a += 1, b += 1)
      if (clocks[b]! > clocks[a]!) clocks[a] = clocks[b]!;
  }
}
