import { countLeading, getOrCreate } from '../../../util/index.ts';
import { IMPOSSIBLE } from '../../linearizability/search/machine.ts';
import { NO_VALUE } from '../causal/memory.ts';
import { OrderPrefix } from './order-prefix.ts';
import type { SequentialProblem } from './specification-search.ts';

/** Only this many of the latest updates with an unknown outcome are candidates. */
const MAX_OPTIONAL_CANDIDATES = 32;

/** The unplaced steps that need or store one value of an object. */
interface Demand {
  readers: number;
  writers: number;
  /** The read-only steps that are next in their process. */
  readonly waiting: number[];
}

interface Frame {
  readonly placed: number;
  /** The index of the earliest unplaced update. */
  readonly first: number;
  next: number;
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
  readonly #updates: number[] = [];
  readonly #optional: number[] = [];
  /** By object and value. NO_VALUE collects the steps that need no single value. */
  readonly #demands: Map<number, Demand>[];
  readonly #order: number[] = [];
  readonly #overwritten: number[] = [];
  #required = 0;
  #stepHash = 0;
  #stateHash = 0;

  constructor(problem: SequentialProblem) {
    const { steps, objects, optional } = problem;
    this.#problem = problem;
    this.#prefix = new OrderPrefix(problem);
    this.#states = Int32Array.from({ length: objects }, (_, at) => problem.initialState(at));
    this.#demands = Array.from({ length: objects }, () => new Map<number, Demand>());
    const create = (): Demand => ({ readers: 0, writers: 0, waiting: [] });
    for (let step = 0; step < steps; step += 1) {
      getOrCreate(this.#demands[problem.objectOf(step)]!, problem.readOf(step), create);
      if (!problem.isPure(step)) (optional[step] === 1 ? this.#optional : this.#updates).push(step);
    }
    for (let step = 0; step < steps; step += 1) this.#count(step, 1);
    for (const list of [this.#updates, this.#optional])
      list.sort((a, b) => problem.startOf(a) - problem.startOf(b));
    for (const head of this.#prefix.heads) this.#setWaiting(head, true);
  }

  /** Returns the operations in order, or null after `maxDeadEnds` without getting any further. */
  search(maxDeadEnds: number): number[] | null {
    const frames: Frame[] = [
      { placed: this.#placeReads([...this.#prefix.heads]), first: 0, next: 0 },
    ];
    const deadEnds = new Set<number>();
    let furthest = 0;
    let left = maxDeadEnds;
    while (this.#required > 0) {
      const frame = frames.at(-1);
      if (frame === undefined || left <= 0) return null;
      while (this.#order.length > frame.placed) this.#undo();
      const step = this.#listCandidates(frame.first)[frame.next++];
      if (step === undefined) {
        deadEnds.add(this.#hash);
        frames.pop();
        left -= 1;
        continue;
      }
      const reads = this.#listWaiting(step, this.#after(step));
      this.#place(step);
      const placed = this.#placeReads([...reads, this.#prefix.getNext(step)]);
      if (deadEnds.has(this.#hash)) continue;
      let { first } = frame;
      while (first < this.#updates.length && this.#prefix.placed[this.#updates[first]!] === 1)
        first += 1;
      frames.push({ placed, first, next: 0 });
      if (first <= furthest) continue;
      furthest = first;
      left = maxDeadEnds;
      if (deadEnds.size > 2 * maxDeadEnds) deadEnds.clear();
    }
    return this.#order.map((step) => this.#problem.operation[step]!);
  }

  /** Lists the updates that can come next, the most likely first. */
  #listCandidates(first: number): number[] {
    const problem = this.#problem;
    const concurrent: number[] = [];
    let deadline = Infinity;
    for (let at = first; at < this.#updates.length; at += 1) {
      const step = this.#updates[at]!;
      if (problem.startOf(step) > deadline) break;
      if (this.#prefix.placed[step] === 1) continue;
      deadline = Math.min(deadline, problem.endOf(step));
      if (this.#prefix.isReady(step)) concurrent.push(step);
    }
    const ranked = concurrent
      .filter((step) => this.#canApply(step))
      .map((step) => ({ step, end: problem.endOf(step) }));
    const started = countLeading(this.#optional, (step) => problem.startOf(step) < deadline);
    for (let at = started - 1; at >= Math.max(0, started - MAX_OPTIONAL_CANDIDATES); at -= 1) {
      const step = this.#optional[at]!;
      if (!this.#prefix.isReady(step) || !this.#canApply(step)) continue;
      // Nothing has to follow an optional update, so it can wait until another step needs it.
      const state = this.#after(step);
      const enabled = [...this.#listWaiting(step, state), ...concurrent].filter(
        (other) =>
          problem.objectOf(other) === problem.objectOf(step) &&
          this.#after(other) === IMPOSSIBLE &&
          problem.after(state, other) !== IMPOSSIBLE,
      );
      if (enabled.length > 0)
        ranked.push({ step, end: Math.min(...enabled.map((other) => problem.endOf(other))) });
    }
    return ranked.sort((a, b) => a.end - b.end).map(({ step }) => step);
  }

  /** Whether the update is possible, and destroys no value that is needed and cannot return. */
  #canApply(step: number): boolean {
    const problem = this.#problem;
    const held = this.#states[problem.objectOf(step)]!;
    if (problem.after(held, step) === IMPOSSIBLE) return false;
    const demand = this.#getDemand(step, held);
    const ownRead = Number(problem.optional[step] === 0 && problem.readOf(step) === held);
    return demand === undefined || demand.writers > 0 || demand.readers === ownRead;
  }

  /** Places the possible reads among the steps and their successors. Returns the order's length. */
  #placeReads(steps: readonly number[]): number {
    for (let step of steps)
      while (step >= 0 && this.#problem.isPure(step) && this.#after(step) !== IMPOSSIBLE) {
        this.#place(step);
        step = this.#prefix.getNext(step);
      }
    return this.#order.length;
  }

  #place(step: number): void {
    this.#order.push(step);
    this.#overwritten.push(this.#states[this.#problem.objectOf(step)]!);
    this.#prefix.place(step);
    this.#setState(step, this.#after(step));
    this.#count(step, -1);
    this.#setWaiting(step, false);
    this.#setWaiting(this.#prefix.getNext(step), true);
  }

  #undo(): void {
    const step = this.#order.pop()!;
    this.#prefix.undo(step);
    this.#setState(step, this.#overwritten.pop()!);
    this.#count(step, 1);
    this.#setWaiting(this.#prefix.getNext(step), false);
    this.#setWaiting(step, true);
  }

  #setState(step: number, state: number): void {
    const object = this.#problem.objectOf(step);
    this.#stateHash ^= mix(mix(object) + this.#states[object]!) ^ mix(mix(object) + state);
    this.#states[object] = state;
  }

  /** Adds a step to the unplaced ones, or removes it. */
  #count(step: number, change: 1 | -1): void {
    const problem = this.#problem;
    this.#stepHash ^= mix(step);
    const written = this.#getDemand(step, problem.writeOf(step));
    if (written !== undefined) written.writers += change;
    if (problem.optional[step] === 1) return;
    this.#required += change;
    this.#getDemand(step, problem.readOf(step))!.readers += change;
  }

  #setWaiting(step: number, isWaiting: boolean): void {
    if (step < 0 || !this.#problem.isPure(step)) return;
    const { waiting } = this.#getDemand(step, this.#problem.readOf(step))!;
    if (isWaiting) waiting.push(step);
    else waiting.splice(waiting.indexOf(step), 1);
  }

  /** Lists the waiting reads that this state of the step's object may allow. */
  #listWaiting(step: number, state: number): number[] {
    return [
      ...(this.#getDemand(step, state)?.waiting ?? []),
      ...(this.#getDemand(step, NO_VALUE)?.waiting ?? []),
    ];
  }

  #getDemand(step: number, value: number): Demand | undefined {
    return this.#demands[this.#problem.objectOf(step)]!.get(value);
  }

  #after(step: number): number {
    return this.#problem.after(this.#states[this.#problem.objectOf(step)]!, step);
  }

  get #hash(): number {
    return this.#stepHash * 2 ** 21 + (this.#stateHash >>> 11);
  }
}

function mix(value: number): number {
  const once = Math.imul(value + 1, 0x9e3779b1);
  const twice = Math.imul(once ^ (once >>> 15), 0x85ebca6b);
  return twice ^ (twice >>> 13);
}
