import { NEVER } from '../../history/history.ts';
import type { SearchTask } from '../linearizability/search/search-task.ts';

/**
 * Relaxes a task so that only the `required` operations must have happened. Other updates become
 * optional within their intervals, and other reads are dropped. Relaxing preserves linearizability,
 * so a violation of the result is a violation of the history. With `anyStart`, operations before
 * the first required one are dropped and the object may start in any of the given states.
 */
export function relaxTask(
  task: SearchTask,
  required: ReadonlySet<number>,
  anyStart?: readonly number[],
): SearchTask {
  let from = NEVER;
  let until = -1;
  for (const i of required) {
    from = Math.min(from, task.invoke[i]!);
    until = Math.max(until, task.complete[i]!);
  }
  const included: number[] = [];
  for (let i = 0; i < task.op.length; i++) {
    if (!required.has(i)) {
      if (task.machine.isPure(task.action[i]!)) continue;
      if (task.invoke[i]! > until) continue;
      if (anyStart !== undefined && task.complete[i]! < from) continue;
    }
    included.push(i);
  }
  const take = (column: Int32Array): Int32Array => Int32Array.from(included, (i) => column[i]!);
  return {
    machine: task.machine,
    starts: anyStart ?? task.starts,
    op: take(task.op),
    action: take(task.action),
    invoke: take(task.invoke),
    complete: take(task.complete),
    optional: Uint8Array.from(included, (i) => (required.has(i) ? 0 : 1)),
  };
}
