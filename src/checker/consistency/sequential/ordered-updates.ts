import { IMPOSSIBLE } from '../../linearizability/search/machine.ts';
import { buildAdjacency } from '../../transactions/components.ts';
import { gather, selectIndices } from '../columns.ts';
import { OrderPrefix } from './order-prefix.ts';
import type { SequentialProblem } from './specification-search.ts';
import { ValueDemands } from './value-demands.ts';

/** Only this many of the latest updates with an unknown outcome are candidates. */
const MAX_OPTIONAL_CANDIDATES = 32;

interface Candidate {
  readonly step: number;
  /** The event position by which the update must have taken effect. */
  readonly end: number;
}

/**
 * Searches for a sequential order in which updates also respect real time, and only reads are
 * stale. A store with one log and lagging replicas has such an order. Few updates are concurrent,
 * so the search is close to linear for any number of processes. It can only prove that the level
 * holds, which is why it may identify dead ends by a hash.
 */
export class OrderedUpdateSearch {
  readonly #problem: SequentialProblem;
  readonly #prefix: OrderPrefix;
  readonly #states: Int32Array;
  /** The completed and the optional updates, in invocation order. */
  readonly #updates: Int32Array;
  readonly #optional: Int32Array;
  readonly #demands: ValueDemands;
  readonly #order: Int32Array;
  readonly #overwritten: Int32Array;
  #length = 0;
  #required: number;
  #startedOptional = 0;
  #placedOptional = 0;
  #stepHash = 0;
  #stateHash = 0;

  constructor(problem: SequentialProblem) {
    const { steps, objects, optional } = problem;
    this.#problem = problem;
    this.#prefix = new OrderPrefix(problem);
    this.#states = Int32Array.from({ length: objects }, (_, at) => problem.initialState(at));
    this.#demands = new ValueDemands(problem);
    this.#order = new Int32Array(steps);
    this.#overwritten = new Int32Array(steps);
    this.#required = steps - optional.reduce((sum, one) => sum + one, 0);
    this.#updates = listUpdates(problem, (step) => optional[step] === 0);
    this.#optional = listUpdates(
      problem,
      (step) => optional[step] === 1 && this.#demands.mayEnable(step),
    );
  }

  /** Returns the operations in order, or null after `maxDeadEnds` without getting any further. */
  search(maxDeadEnds: number): number[] | null {
    const reads = this.#prefix.listReady().filter((step) => this.#isRead(step));
    for (const read of reads.toReversed()) this.#demands.addWaiting(read);
    this.#placeReads(reads);
    // For each choice: the length of the order, the earliest unplaced update, and the tries so far.
    const maxChoices = this.#updates.length + this.#optional.length + 1;
    const lengths = new Int32Array(maxChoices);
    const firsts = new Int32Array(maxChoices);
    const tries = new Int32Array(maxChoices);
    lengths[0] = this.#length;
    const deadEnds = new Set<number>();
    let longestDeadEnd = 0;
    let furthest = 0;
    let left = maxDeadEnds;
    for (let depth = 0; this.#required > 0;) {
      if (depth < 0 || left <= 0) return null;
      while (this.#length > lengths[depth]!) this.#undo();
      let first = firsts[depth]!;
      const step = this.#listCandidates(first)[tries[depth]!++]?.step;
      if (step === undefined) {
        deadEnds.add(this.#hash);
        longestDeadEnd = Math.max(longestDeadEnd, this.#length);
        depth -= 1;
        left -= 1;
        continue;
      }
      const waiting = this.#demands.listWaiting(step);
      const wasNeeded = this.#demands.isNeeded(this.#problem.objectOf(step));
      this.#place(step, waiting);
      this.#placeReads(waiting);
      // If no step needs the old value or the new one, no other choice can be better.
      if (!wasNeeded && !this.#demands.isNeeded(this.#problem.objectOf(step)))
        tries[depth] = maxChoices;
      if (this.#length <= longestDeadEnd && deadEnds.has(this.#hash)) continue;
      while (first < this.#updates.length && this.#prefix.placed[this.#updates[first]!] === 1)
        first += 1;
      depth += 1;
      lengths[depth] = this.#length;
      firsts[depth] = first;
      tries[depth] = 0;
      if (first <= furthest) continue;
      furthest = first;
      left = maxDeadEnds;
      if (deadEnds.size > 2 * maxDeadEnds) deadEnds.clear();
    }
    return [...gather(this.#problem.operation, this.#order.subarray(0, this.#length))];
  }

  /** Lists the updates that can come next, the most likely first. */
  #listCandidates(first: number): Candidate[] {
    const problem = this.#problem;
    const ranked: Candidate[] = [];
    const impossible: number[] = [];
    let deadline = Infinity;
    for (let at = first; at < this.#updates.length; at += 1) {
      const step = this.#updates[at]!;
      if (problem.startOf(step) > deadline) break;
      if (this.#prefix.placed[step] === 1) continue;
      deadline = Math.min(deadline, problem.endOf(step));
      if (!this.#prefix.isReady(step)) continue;
      if (this.#after(step) === IMPOSSIBLE) impossible.push(step);
      else if (this.#demands.canReplace(step))
        insertByEnd(ranked, { step, end: problem.endOf(step) });
    }
    const started = this.#countStartedOptional(deadline);
    const oldest = Math.max(0, started - MAX_OPTIONAL_CANDIDATES);
    for (
      let at = started - 1, left = started - this.#placedOptional;
      at >= oldest && left > 0;
      at -= 1
    ) {
      const step = this.#optional[at]!;
      left -= 1 - this.#prefix.placed[step]!;
      if (!this.#prefix.isReady(step)) continue;
      const state = this.#after(step);
      if (state === IMPOSSIBLE || !this.#demands.canReplace(step)) continue;
      // Nothing has to follow an optional update, so it can wait until another step needs it.
      let end = Infinity;
      for (const other of [...this.#demands.listWaiting(step), ...impossible])
        if (
          problem.objectOf(other) === problem.objectOf(step) &&
          problem.after(state, other) !== IMPOSSIBLE
        )
          end = Math.min(end, problem.endOf(other));
      if (end < Infinity) insertByEnd(ranked, { step, end });
    }
    return ranked;
  }

  /** Deadlines change little between calls, so this moves on from the last count. */
  #countStartedOptional(deadline: number): number {
    const optional = this.#optional;
    let count = this.#startedOptional;
    while (count > 0 && this.#problem.startOf(optional[count - 1]!) >= deadline) count -= 1;
    while (count < optional.length && this.#problem.startOf(optional[count]!) < deadline)
      count += 1;
    return (this.#startedOptional = count);
  }

  #isRead(step: number): boolean {
    return this.#problem.optional[step] === 0 && this.#problem.isPure(step);
  }

  /** Places the ready reads that are possible, including those that become ready meanwhile. */
  #placeReads(reads: number[]): void {
    for (const read of reads) if (this.#after(read) !== IMPOSSIBLE) this.#place(read, reads);
  }

  /** Appends the step to the order, and the reads that become ready to `reads`. */
  #place(step: number, reads: number[]): void {
    const process = this.#problem.process[step]!;
    const blocked = this.#prefix.getFirstBlocked(process);
    this.#order[this.#length] = step;
    this.#overwritten[this.#length++] = this.#states[this.#problem.objectOf(step)]!;
    this.#prefix.place(step);
    if (this.#isRead(step)) this.#demands.removeWaiting(step);
    else this.#setState(step, this.#after(step));
    this.#count(step, -1);
    for (let next = blocked, end = this.#prefix.getFirstBlocked(process); next < end; next += 1) {
      if (!this.#isRead(next)) continue;
      this.#demands.addWaiting(next);
      reads.push(next);
    }
  }

  #undo(): void {
    const step = this.#order[--this.#length]!;
    const process = this.#problem.process[step]!;
    const blocked = this.#prefix.getFirstBlocked(process);
    this.#prefix.undo(step);
    for (let next = this.#prefix.getFirstBlocked(process); next < blocked; next += 1)
      if (this.#isRead(next)) this.#demands.removeWaiting(next);
    if (this.#isRead(step)) this.#demands.addWaiting(step);
    else this.#setState(step, this.#overwritten[this.#length]!);
    this.#count(step, 1);
  }

  #setState(step: number, state: number): void {
    const object = this.#problem.objectOf(step);
    this.#stateHash ^= mix(mix(object) + this.#states[object]!) ^ mix(mix(object) + state);
    this.#states[object] = state;
    this.#demands.setValue(object, state);
  }

  /** Adds a step to the unplaced ones, or removes it. */
  #count(step: number, change: 1 | -1): void {
    this.#stepHash ^= mix(step);
    this.#demands.count(step, change);
    if (this.#problem.optional[step] === 0) this.#required += change;
    else this.#placedOptional -= change;
  }

  #after(step: number): number {
    return this.#problem.after(this.#states[this.#problem.objectOf(step)]!, step);
  }

  get #hash(): number {
    return this.#stepHash * 2 ** 21 + (this.#stateHash >>> 11);
  }
}

/** Lists some of the updates in invocation order. */
function listUpdates(problem: SequentialProblem, keep: (step: number) => boolean): Int32Array {
  const steps = selectIndices(problem.steps, (step) => keep(step) && !problem.isPure(step));
  const operations = gather(problem.operation, steps);
  const last = operations.reduce((a, b) => Math.max(a, b), 0);
  return gather(steps, buildAdjacency(last + 1, operations).edges);
}

/** For a few items, this is faster than `sort()`. */
function insertByEnd(ranked: Candidate[], candidate: Candidate): void {
  let at = ranked.length;
  for (; at > 0 && ranked[at - 1]!.end > candidate.end; at -= 1) ranked[at] = ranked[at - 1]!;
  ranked[at] = candidate;
}

function mix(value: number): number {
  const once = Math.imul(value + 1, 0x9e3779b1);
  const twice = Math.imul(once ^ (once >>> 15), 0x85ebca6b);
  return twice ^ (twice >>> 13);
}
