import { IMPOSSIBLE } from '../../linearizability/search/machine.ts';
import type { ModelProblem } from './sequential-problems.ts';
import { processesOf } from './specification-search.ts';

/**
 * The operations in the order that the store itself gave them, if that explains every answer and keeps each process's order: then
 * it is a proof, and no search is needed. `places`: by operation. Null: it is none, which proves nothing.
 */
export function statedOrder(problem: ModelProblem, places: Float64Array): readonly number[] | null {
  const { steps, processes, firstStep, objects, operation } = problem;
  const states = Int32Array.from({ length: objects }, (_, object) => problem.initialState(object));
  const cursor = firstStep.slice(0, processes);
  const processOf = processesOf(problem);
  const order: number[] = [];
  /** False: not now, or not with this answer. */
  const place = (step: number): boolean => {
    const object = problem.objectOf(step);
    const state = problem.after(states[object]!, step);
    if (state === IMPOSSIBLE || cursor[processOf[step]!] !== step) return false;
    states[object] = state;
    cursor[processOf[step]!] = step + 1;
    order.push(operation[step]!);
    return true;
  };
  const all = Array.from({ length: steps }, (_, step) => step);
  const unknown = all.filter((step) => problem.isOptional(step));
  /** Somebody sees what an operation of unknown outcome has done: it has happened. */
  const placeUnknownFor = (step: number): boolean => {
    const object = problem.objectOf(step);
    const cause = unknown.find((one) => {
      if (cursor[processOf[one]!] !== one || problem.objectOf(one) !== object) return false;
      const state = problem.after(states[object]!, one);
      return state !== IMPOSSIBLE && problem.after(state, step) !== IMPOSSIBLE;
    });
    return cause !== undefined && place(cause);
  };
  const placeOf = (step: number): number => places[operation[step]!]!;
  const known = all
    .filter((step) => !problem.isOptional(step))
    .sort(
      (a, b) =>
        placeOf(a) - placeOf(b) ||
        // Who stands at the same place as a write has seen it.
        Number(problem.isPure(a)) - Number(problem.isPure(b)) ||
        problem.startOf(a) - problem.startOf(b),
    );
  const isExplained = known.every(
    (step) =>
      !Number.isNaN(placeOf(step)) && (place(step) || (placeUnknownFor(step) && place(step))),
  );
  return isExplained ? order : null;
}
