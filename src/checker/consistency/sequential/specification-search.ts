import { IMPOSSIBLE } from '../../linearizability/search/machine.ts';
import type { ProgramOrder } from '../program-order.ts';
import { OrderPrefix } from './order-prefix.ts';
import { StateSet } from './state-set.ts';

/**
 * The input of the search for a sequential order: steps grouped by process, each on one object, and
 * a transition function. Objects and states are integers.
 */
export interface SequentialProblem extends ProgramOrder {
  /** The index in the history of each step's operation. */
  readonly operation: Int32Array;
  readonly objects: number;
  objectOf(step: number): number;
  initialState(object: number): number;
  /**
   * Returns the state after the step, or IMPOSSIBLE if the step cannot have its recorded result in
   * this state.
   */
  after(state: number, step: number): number;
  /** Whether the step is read-only. */
  isPure(step: number): boolean;
  /** For a register, the one state in which the step is possible. Otherwise NO_VALUE. */
  readOf(step: number): number;
  /** For a register, the state that the step stores. Otherwise NO_VALUE. */
  writeOf(step: number): number;
  /**
   * The event position of the invocation. With `endOf`, it guides the search, but no verdict
   * depends on either.
   */
  startOf(step: number): number;
  endOf(step: number): number;
}

export type SearchResult =
  | { readonly kind: 'witness'; readonly order: readonly number[]; readonly states: number }
  | { readonly kind: 'refuted'; readonly states: number }
  | { readonly kind: 'budget'; readonly states: number; readonly longest: number };

const SEVERAL = -1;

interface Frame {
  /** The number of steps that were already ordered at this choice point. */
  readonly placed: number;
  readonly candidates: readonly number[];
  next: number;
}

/**
 * Searches depth-first for a total order that respects program order and satisfies the
 * specification. It follows the recorded order where it can, places read-only steps as soon as they
 * are enabled, and postpones overwriting a state that a read still needs. Steps with an unknown
 * outcome may be omitted. The result is exact unless more than `stateLimit` dead-end states must be
 * cached.
 */
export function searchSpecification(problem: SequentialProblem, stateLimit: number): SearchResult {
  const { objects } = problem;
  const prefix = new OrderPrefix(problem);
  const states = Int32Array.from({ length: objects }, (_, object) => problem.initialState(object));
  const order: number[] = [];
  const before: number[] = [];
  const failed = new StateSet(prefix.encode(states).length);
  const frames: Frame[] = [];
  let longest = 0;

  const after = (step: number): number => problem.after(states[problem.objectOf(step)]!, step);
  const place = (step: number, state: number): void => {
    const object = problem.objectOf(step);
    order.push(step);
    before.push(states[object]!);
    states[object] = state;
    prefix.place(step);
  };
  const undoTo = (depth: number): void => {
    while (order.length > depth) {
      const step = order.pop()!;
      states[problem.objectOf(step)] = before.pop()!;
      prefix.undo(step);
    }
  };
  const placeReads = (): void => {
    for (let progress = true; progress;) {
      progress = false;
      for (const step of prefix.listReady()) {
        if (!problem.isPure(step)) continue;
        const state = after(step);
        if (state === IMPOSSIBLE) continue;
        place(step, state);
        progress = true;
      }
    }
  };
  const values = new SeenStates(problem);
  const isLeft = (step: number): boolean => prefix.placed[step] === 0;
  /** Returns the steps that can come next, the most likely first. */
  const candidatesAmong = (left: readonly number[]): number[] =>
    left
      .flatMap((step) => {
        const object = problem.objectOf(step);
        const [from, to] = [states[object]!, after(step)];
        if (to === IMPOSSIBLE) return [];
        const start = problem.startOf(step);
        const missed =
          from !== to &&
          !values.canRecur(object, from) &&
          values.findReaders(object, from).some(isLeft);
        // A step must have taken effect by the time a read that observed its result completed.
        const seen = left.filter(
          (head) => start < problem.endOf(head) && values.findReaders(object, to).includes(head),
        );
        values.reached(object, to, step);
        const end = Math.min(problem.endOf(step), ...seen.map((head) => problem.endOf(head)));
        return [{ step, missed, end }];
      })
      .sort((a, b) => Number(a.missed) - Number(b.missed) || a.end - b.end || a.step - b.step)
      .map(({ step }) => step);

  for (let known = false; ;) {
    if (!known) {
      placeReads();
      longest = Math.max(longest, order.length);
      const left = prefix.listReady();
      if (left.every((step) => problem.optional[step] === 1))
        return { kind: 'witness', order: [...order], states: failed.size };
      known = failed.has(prefix.encode(states));
      if (!known) {
        frames.push({ placed: order.length, candidates: candidatesAmong(left), next: 0 });
      }
    }
    const frame = frames.at(-1);
    if (frame === undefined) return { kind: 'refuted', states: failed.size };
    undoTo(frame.placed);
    const step = frame.candidates[frame.next];
    // A frame with no candidates left is a dead end, so the search backtracks to its parent.
    known = step === undefined;
    if (step !== undefined) {
      frame.next += 1;
      place(step, after(step));
      continue;
    }
    failed.add(prefix.encode(states));
    frames.pop();
    if (failed.size >= stateLimit) return { kind: 'budget', states: failed.size, longest };
  }
}

/**
 * Heuristic data about object states: which reads are possible in each, and whether a state can be
 * reached again.
 */
class SeenStates {
  readonly #problem: SequentialProblem;
  readonly #pure: number[][];
  readonly #readers: Map<number, readonly number[]>[];
  /** For each object, maps a state to the step that produces it, or to SEVERAL. */
  readonly #producers: Map<number, number>[];

  constructor(problem: SequentialProblem) {
    this.#problem = problem;
    this.#pure = Array.from({ length: problem.objects }, () => []);
    this.#readers = this.#pure.map(() => new Map<number, readonly number[]>());
    this.#producers = this.#pure.map(() => new Map<number, number>());
    for (let step = 0; step < problem.steps; step += 1) {
      const object = problem.objectOf(step);
      if (problem.isPure(step)) this.#pure[object]!.push(step);
      else this.reached(object, problem.after(problem.initialState(object), step), step);
    }
  }

  /** Returns the read-only steps that are possible in this state. */
  findReaders(object: number, state: number): readonly number[] {
    const known = this.#readers[object]!.get(state);
    if (known !== undefined) return known;
    const found = this.#pure[object]!.filter(
      (step) => this.#problem.after(state, step) !== IMPOSSIBLE,
    );
    this.#readers[object]!.set(state, found);
    return found;
  }

  reached(object: number, state: number, by: number): void {
    const producers = this.#producers[object]!;
    const known = producers.get(state);
    if (known !== by) producers.set(state, known === undefined ? by : SEVERAL);
  }

  /** Whether several steps are known to produce this state. */
  canRecur(object: number, state: number): boolean {
    return this.#producers[object]!.get(state) === SEVERAL;
  }
}
