import { ClockPool, ZERO_CLOCK } from './clock-pool.ts';
import type { KeyWriters } from './key-writers.ts';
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

/** For a relation that is only tested for cycles. */
export const WITHOUT_CLOCKS = null;

/**
 * A happens-before relation made of program order, reads-from edges and derived edges.
 * Each step has a vector clock. Its entry for a chain is 1 plus the chain's last step that precedes
 * the step. The entry for the step's own chain is implicit, so most steps share a clock.
 */
export class HappensBefore {
  readonly execution: Execution;
  readonly #pool: ClockPool | null;
  readonly #clocks: Int32Array;
  /** For each step, the size of the pool when it was settled. No older clock has its successors. */
  readonly #settledAt: Int32Array;
  /** The derived edges in order of discovery. Each depends only on earlier ones. */
  readonly derived: DerivedEdge[] = [];
  readonly #derivedInto: Int32Array;
  readonly #nextDerived: number[] = [];
  readonly #done: Uint8Array;

  /** @param pool Stores the clocks. `settle()` clears it. */
  constructor(
    execution: Execution,
    pool: ClockPool | null = new ClockPool(execution.memory.chains, execution.memory.steps),
  ) {
    const { steps } = execution.memory;
    this.execution = execution;
    this.#pool = pool;
    this.#clocks = new Int32Array(pool === null ? 0 : steps);
    this.#settledAt = new Int32Array(this.#clocks.length);
    this.#done = new Uint8Array(steps);
    this.#derivedInto = new Int32Array(steps).fill(-1);
  }

  /** Whether `a` precedes or equals `b` according to the current clocks. */
  reaches(a: number, b: number): boolean {
    const { chain } = this.execution.memory;
    return chain[a] === chain[b] ? a <= b : a < this.#pool!.get(this.#clocks[b]!, chain[a]!);
  }

  /**
   * Lists the writes to the key of `step` that precede it, but not the write `base`, which by
   * default is the one that it read. It may leave out those that precede a listed one.
   */
  listCompetingWrites(
    step: number,
    writers: KeyWriters,
    base = this.execution.from[step]!,
  ): number[] {
    return this.#listWrites(step, writers, base, 0);
  }

  /** Finds a write between `read` and the write that it returned. No edge may have been derived. */
  findOverwrite(read: number, writers: KeyWriters): number | undefined {
    const { byEnd, pastStart, pastEnd } = this.execution.memory;
    const writer = this.execution.from[read]!;
    if (writer < 0) return this.listCompetingWrites(read, writers)[0];
    // A read that is the first of its client to learn of the write knows nothing newer.
    for (let at = pastStart[read]!; at < pastEnd[read]!; at += 1)
      if (this.reaches(writer, byEnd[at]!))
        return this.#listWrites(read, writers, writer, this.#settledAt[writer]!).find((write) =>
          this.reaches(writer, write),
        );
    return undefined;
  }

  #listWrites(step: number, writers: KeyWriters, base: number, since: number): number[] {
    const { memory } = this.execution;
    const pool = this.#pool!;
    const clock = this.#clocks[step]!;
    const own = memory.chain[step]!;
    const { size } = pool;
    const writes: number[] = [];
    // The past of a recent write covers nearly all older chains, which are then skipped.
    let covered = this.#getClock(base);
    const addLastWrite = (chain: number, end: number): void => {
      const run = writers.findRun(memory.key[step]!, chain);
      const write = run < 0 ? -1 : writers.lastBefore(run, end);
      if (write < pool.get(covered, chain) || (base >= 0 && this.reaches(write, base))) return;
      writes.push(write);
      covered = pool.join(covered, this.#clocks[write]!);
    };
    addLastWrite(own, step);
    for (
      let chain = memory.chains;
      (chain = pool.findLastGreater(clock, covered, chain, since)) >= 0;
    )
      if (chain !== own) addLastWrite(chain, pool.get(clock, chain));
    pool.clear(size);
    return writes;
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
    const { steps } = this.execution.memory;
    this.#pool?.clear();
    this.#clocks.fill(ZERO_CLOCK);
    const done = this.#done.fill(0);
    /** For each step, the first step that is blocked on it. `nextWaiter` links the others. */
    const waiters = new Int32Array(steps).fill(-1);
    const nextWaiter = new Int32Array(steps);
    const ready: number[] = [];
    const pasts = new Map<number, number>();
    let finished = 0;
    for (let next = 0; next < steps || ready.length > 0;) {
      const step = ready.pop() ?? next++;
      const blocker = this.#findBlocker(step, done);
      if (blocker >= 0) {
        nextWaiter[step] = waiters[blocker]!;
        waiters[blocker] = step;
        continue;
      }
      this.#joinPredecessors(step, pasts);
      const writer = this.execution.from[step]!;
      if (writer >= 0) this.#join(step, writer);
      for (let e = this.#derivedInto[step]!; e >= 0; e = this.#nextDerived[e]!)
        this.#join(step, this.derived[e]!.from);
      if (this.#pool !== null) this.#settledAt[step] = this.#pool.size;
      done[step] = 1;
      finished += 1;
      for (let w = waiters[step]!; w >= 0; w = nextWaiter[w]!) ready.push(w);
    }
    return finished === steps;
  }

  /** Whether all predecessors of `step` are marked in `done`. */
  predecessorsIn(step: number, done: Uint8Array): boolean {
    return this.#findBlocker(step, done) < 0;
  }

  /** Returns a step that lies on a cycle. Call it only after `settle()` returned false. */
  findStepOnCycle(): number {
    const seen = new Set<number>();
    let step = this.#done.indexOf(0);
    while (!seen.has(step)) {
      seen.add(step);
      step = this.#findBlocker(step, this.#done);
    }
    return step;
  }

  /** Returns a predecessor of `step` that is not done, or -1. */
  #findBlocker(step: number, done: Uint8Array): number {
    const { byEnd, pastStart, pastEnd } = this.execution.memory;
    for (let at = pastEnd[step]! - 1; at >= pastStart[step]!; at -= 1)
      if (done[byEnd[at]!] === 0) return byEnd[at]!;
    const writer = this.execution.from[step]!;
    if (writer >= 0 && done[writer] === 0) return writer;
    for (let e = this.#derivedInto[step]!; e >= 0; e = this.#nextDerived[e]!) {
      const { from } = this.derived[e]!;
      if (done[from] === 0) return from;
    }
    return -1;
  }

  #getClock(step: number): number {
    return step < 0 ? ZERO_CLOCK : this.#clocks[step]!;
  }

  /**
   * Overlapping steps have nearly the same predecessors, so each continues from another's result.
   * @param pasts Maps a `pastEnd` to the clock of those predecessors, with no entry left implicit.
   */
  #joinPredecessors(step: number, pasts: Map<number, number>): void {
    const { byEnd, pastStart, pastEnd, chain } = this.execution.memory;
    const start = pastStart[step]!;
    const end = pastEnd[step]!;
    if (end - start === 1) this.#join(step, byEnd[start]!);
    if (end - start <= 1 || this.#pool === null) return;
    let known = end;
    while (known > start && !pasts.has(known)) known -= 1;
    let clock = known > start ? pasts.get(known)! : ZERO_CLOCK;
    for (const earlier of byEnd.subarray(known, end))
      clock = this.#pool.joinAndRaise(clock, this.#clocks[earlier]!, chain[earlier]!, earlier + 1);
    pasts.set(end, clock);
    this.#clocks[step] = clock;
  }

  #join(into: number, from: number): void {
    const pool = this.#pool;
    if (pool === null) return;
    const { chain } = this.execution.memory;
    const own = this.#clocks[into]!;
    const other = this.#clocks[from]!;
    if (chain[into] === chain[from]) this.#clocks[into] = pool.join(own, other);
    else if (pool.get(own, chain[from]!) <= from)
      this.#clocks[into] = pool.joinAndRaise(own, other, chain[from]!, from + 1);
  }
}
