import { NEVER, type History } from '../../history/index.ts';
import { IMPOSSIBLE } from './search/machine.ts';
import type { SearchTask } from './search/search-task.ts';

/**
 * Verifies the order that the store reported for one object. Returns its operations in that order
 * if it has every completed one, respects real time and satisfies the model. Returns null
 * otherwise, which is not a violation.
 */
export function verifyReportedLinearization(history: History, task: SearchTask): number[] | null {
  const { place } = history.columns;
  if (place === undefined) return null;
  const { op, machine, action, invoke, complete } = task;
  const positioned: number[] = [];
  for (let i = 0; i < op.length; i++)
    if (Number.isFinite(place[op[i]!])) positioned.push(i);
    else if (complete[i] !== NEVER) return null;
  // A read at the same position as a write has seen that write.
  const isRead = (i: number): number => Number(machine.isPure(action[i]!));
  positioned.sort((a, b) => place[op[a]!]! - place[op[b]!]! || isRead(a) - isRead(b));
  const order: number[] = [];
  let state = task.starts[0]!;
  let latestInvoke = -1;
  for (const i of positioned) {
    const next = machine.step(state, action[i]!);
    if (next === IMPOSSIBLE && complete[i] === NEVER) continue;
    if (next === IMPOSSIBLE || complete[i]! < latestInvoke) return null;
    state = next;
    latestInvoke = Math.max(latestInvoke, invoke[i]!);
    order.push(op[i]!);
  }
  return order;
}
