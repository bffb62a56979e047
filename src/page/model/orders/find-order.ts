import { checkOrder, type OrderProblem } from '../manual-order.ts';

const MAX_ATTEMPTS = 5_000;

/** Searches for an order that `checkOrder` accepts. Null means that it found none in its budget. */
export function findOrder(problem: OrderProblem): readonly number[] | null {
  let attempts = 0;
  const extend = (order: readonly number[]): readonly number[] | null => {
    attempts += 1;
    if (attempts > MAX_ATTEMPTS) return null;
    const { kind, objection } = checkOrder(problem, order);
    if (kind === 'explains') return order;
    if (objection !== undefined) return null;
    for (const { index } of problem.operations) {
      const found = order.includes(index) ? null : extend([...order, index]);
      if (found !== null) return found;
    }
    return null;
  };
  return extend([]);
}
