import { IMPOSSIBLE } from '../../linearizability/search/machine.ts';
import { StateSet } from './state-set.ts';

/**
 * What a search for a sequential order needs to know: steps grouped by process, each on one object, and what objects do.
 * Objects and their states are numbers.
 */
export interface SequentialProblem {
  readonly steps: number;
  readonly processes: number;
  /** First step of each process, and the number of steps at the end. */
  readonly firstStep: Int32Array;
  readonly objects: number;
  objectOf(step: number): number;
  initialState(object: number): number;
  /** The state after the step, or IMPOSSIBLE when the step cannot end like this in this state. */
  after(state: number, step: number): number;
  /** Whether the step never changes a state in which it is possible. */
  isPure(step: number): boolean;
  /** Whether nobody knows if the step happened; always the last of its process. */
  isOptional(step: number): boolean;
  /** Positions in the history, on one scale: the search follows them where it can, and no verdict depends on them. */
  startOf(step: number): number;
  endOf(step: number): number;
}

export type SearchResult =
  | { readonly kind: 'witness'; readonly order: readonly number[]; readonly states: number }
  | { readonly kind: 'refuted'; readonly states: number }
  | { readonly kind: 'budget'; readonly states: number; readonly longest: number };

const SEVERAL = -1;

interface Frame {
  readonly placed: number;
  readonly candidates: readonly number[];
  next: number;
}

/**
 * Looks for one order of all steps that keeps every process's order and that the specification allows: depth first, as it
 * happened, steps that change nothing as soon as they can be, remembering failed states exactly. A state that somebody still has
 * to see is left last. Steps of unknown outcome may be left out. Exact within `stateLimit` remembered states.
 */
export function searchSpecification(problem: SequentialProblem, stateLimit: number): SearchResult {
  const { firstStep, processes, objects } = problem;
  const cursor = firstStep.slice(0, processes);
  const states = Int32Array.from({ length: objects }, (_, object) => problem.initialState(object));
  const processOf = processesOf(problem);
  const order: number[] = [];
  const before: number[] = [];
  const failed = new StateSet(processes + objects);
  const frames: Frame[] = [];
  let longest = 0;

  const after = (step: number): number => problem.after(states[problem.objectOf(step)]!, step);
  const place = (step: number, state: number): void => {
    const object = problem.objectOf(step);
    order.push(step);
    before.push(states[object]!);
    states[object] = state;
    cursor[processOf[step]!]! += 1;
  };
  const undoTo = (depth: number): void => {
    while (order.length > depth) {
      const step = order.pop()!;
      states[problem.objectOf(step)] = before.pop()!;
      cursor[processOf[step]!]! -= 1;
    }
  };
  const heads = (): number[] => Array.from(cursor).filter((step, p) => step < firstStep[p + 1]!);
  const placeHarmless = (): void => {
    for (let progress = true; progress;) {
      progress = false;
      for (const step of heads()) {
        if (!problem.isPure(step)) continue;
        const state = after(step);
        if (state === IMPOSSIBLE) continue;
        place(step, state);
        progress = true;
      }
    }
  };
  const values = new SeenStates(problem);
  const isLeft = (step: number): boolean => step >= cursor[processOf[step]!]!;
  /** Those that may come next, the likeliest first. */
  const candidatesAmong = (left: readonly number[]): number[] =>
    left
      .flatMap((step) => {
        const object = problem.objectOf(step);
        const [from, to] = [states[object]!, after(step)];
        if (to === IMPOSSIBLE) return [];
        const start = problem.startOf(step);
        const missed =
          from !== to && !values.returns(object, from) && values.lookers(object, from).some(isLeft);
        // It had taken effect when somebody saw what it did.
        const seen = left.filter(
          (head) => start < problem.endOf(head) && values.lookers(object, to).includes(head),
        );
        values.reached(object, to, step);
        const end = Math.min(problem.endOf(step), ...seen.map((head) => problem.endOf(head)));
        return [{ step, missed, end }];
      })
      .sort((a, b) => Number(a.missed) - Number(b.missed) || a.end - b.end || a.step - b.step)
      .map(({ step }) => step);
  const current = (): Int32Array => {
    const vector = new Int32Array(processes + objects);
    vector.set(cursor);
    vector.set(states, processes);
    return vector;
  };

  for (let known = false; ;) {
    if (!known) {
      placeHarmless();
      longest = Math.max(longest, order.length);
      const left = heads();
      if (left.every((step) => problem.isOptional(step)))
        return { kind: 'witness', order: [...order], states: failed.size };
      known = failed.has(current());
      if (!known) {
        frames.push({ placed: order.length, candidates: candidatesAmong(left), next: 0 });
      }
    }
    const frame = frames.at(-1);
    if (frame === undefined) return { kind: 'refuted', states: failed.size };
    undoTo(frame.placed);
    const step = frame.candidates[frame.next];
    // A frame without candidates left is a failed state; its predecessor goes on.
    known = step === undefined;
    if (step !== undefined) {
      frame.next += 1;
      place(step, after(step));
      continue;
    }
    failed.add(current());
    frames.pop();
    if (failed.size >= stateLimit) return { kind: 'budget', states: failed.size, longest };
  }
}

/** The process of each step. */
export function processesOf({ steps, processes, firstStep }: SequentialProblem): Int32Array {
  const processOf = new Int32Array(steps);
  for (let p = 0; p < processes; p += 1) processOf.fill(p, firstStep[p], firstStep[p + 1]);
  return processOf;
}

/** What is known of the states of objects: who may look at them, and whether they come back. */
class SeenStates {
  readonly #problem: SequentialProblem;
  readonly #pure: number[][];
  readonly #lookers: Map<number, readonly number[]>[];
  /** Per object, by state: the step that leads there, or SEVERAL. */
  readonly #makers: Map<number, number>[];

  constructor(problem: SequentialProblem) {
    this.#problem = problem;
    this.#pure = Array.from({ length: problem.objects }, () => []);
    this.#lookers = this.#pure.map(() => new Map<number, readonly number[]>());
    this.#makers = this.#pure.map(() => new Map<number, number>());
    for (let step = 0; step < problem.steps; step += 1) {
      const object = problem.objectOf(step);
      if (problem.isPure(step)) this.#pure[object]!.push(step);
      else this.reached(object, problem.after(problem.initialState(object), step), step);
    }
  }

  /** The steps that change nothing and are possible in this state. */
  lookers(object: number, state: number): readonly number[] {
    const known = this.#lookers[object]!.get(state);
    if (known !== undefined) return known;
    const found = this.#pure[object]!.filter(
      (step) => this.#problem.after(state, step) !== IMPOSSIBLE,
    );
    this.#lookers[object]!.set(state, found);
    return found;
  }

  reached(object: number, state: number, by: number): void {
    const makers = this.#makers[object]!;
    const known = makers.get(state);
    if (known !== by) makers.set(state, known === undefined ? by : SEVERAL);
  }

  /** Whether several steps are known to lead to this state. */
  returns(object: number, state: number): boolean {
    return this.#makers[object]!.get(state) === SEVERAL;
  }
}
