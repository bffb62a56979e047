import { IMPOSSIBLE } from '../../linearizability/search/machine.ts';
import { OrderPrefix } from './order-prefix.ts';
import type { SequentialProblem } from './specification-search.ts';

/**
 * Verifies the order that the store reported in `positions`, indexed by operation. If it respects
 * program order and explains every result, it is returned and no search is needed. Returns null
 * otherwise, which is not a violation.
 */
export function verifyReportedOrder(
  problem: SequentialProblem,
  positions: Float64Array,
): readonly number[] | null {
  const { steps, optional, objects, operation } = problem;
  const states = Int32Array.from({ length: objects }, (_, object) => problem.initialState(object));
  const prefix = new OrderPrefix(problem);
  const order: number[] = [];
  /**
   * Appends a step to the order. Returns false if it is not next in its process or its result is
   * impossible here.
   */
  const place = (step: number): boolean => {
    const object = problem.objectOf(step);
    const state = problem.after(states[object]!, step);
    if (state === IMPOSSIBLE || !prefix.isReady(step)) return false;
    states[object] = state;
    prefix.place(step);
    order.push(operation[step]!);
    return true;
  };
  const all = Array.from({ length: steps }, (_, step) => step);
  const unknown = all.filter((step) => optional[step] === 1);
  /** Places an operation with an unknown outcome if `step` observed its effect. */
  const placeUnknownFor = (step: number): boolean => {
    const object = problem.objectOf(step);
    const cause = unknown.find((one) => {
      if (!prefix.isReady(one) || problem.objectOf(one) !== object) return false;
      const state = problem.after(states[object]!, one);
      return state !== IMPOSSIBLE && problem.after(state, step) !== IMPOSSIBLE;
    });
    return cause !== undefined && place(cause);
  };
  const getPosition = (step: number): number => positions[operation[step]!]!;
  const known = all
    .filter((step) => optional[step] === 0)
    .sort(
      (a, b) =>
        getPosition(a) - getPosition(b) ||
        // A read at the same position as a write has seen that write, so it sorts after it.
        Number(problem.isPure(a)) - Number(problem.isPure(b)) ||
        problem.startOf(a) - problem.startOf(b),
    );
  const isExplained = known.every(
    (step) =>
      !Number.isNaN(getPosition(step)) && (place(step) || (placeUnknownFor(step) && place(step))),
  );
  return isExplained ? order : null;
}
