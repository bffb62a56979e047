import { NEVER } from '../../../history/history.ts';
import type { Machine } from './machine.ts';

/** One object's operations, compiled for a search; all arrays are in order of invocation. */
export interface SearchTask {
  readonly machine: Machine;
  /** States the object may start in; normally one. */
  readonly starts: readonly number[];
  /** Index of each operation in the history. */
  readonly op: Int32Array;
  readonly action: Int32Array;
  /** Real-time positions; `NEVER` as completion: a crashed operation, which may or may not take effect. */
  readonly invoke: Int32Array;
  readonly complete: Int32Array;
  /** Non-zero: may be left out even though it completed (a relaxed sub-history). */
  readonly optional: Uint8Array | undefined;
}

const MOST_OVERTAKEN = 32;

/** Events of a task in order of position: twice the operation's number, plus 1 for a completion. */
export function eventsOf(task: SearchTask): Int32Array {
  const n = task.op.length;
  const completed = inOrderOfCompletion(task.complete);
  const events = new Int32Array(n + completed.length);
  let at = 0;
  let next = 0;
  for (let done = 0; done < completed.length; done++) {
    const i = completed[done]!;
    while (next < n && task.invoke[next]! < task.complete[i]!) events[at++] = 2 * next++;
    events[at++] = 2 * i + 1;
  }
  while (next < n) events[at++] = 2 * next++;
  return events;
}

/** Few operations overtake one that began before them: insertion sorts those, until it has cost more than a sort. */
function inOrderOfCompletion(complete: Int32Array): number[] {
  const completed: number[] = [];
  let steps = MOST_OVERTAKEN * complete.length;
  for (let i = 0; i < complete.length; i++) {
    const end = complete[i]!;
    if (end === NEVER) continue;
    let at = completed.length;
    for (; at > 0 && complete[completed[at - 1]!]! > end && steps > 0; at--, steps--)
      completed[at] = completed[at - 1]!;
    completed[at] = i;
  }
  return steps > 0 ? completed : completed.sort((a, b) => complete[a]! - complete[b]! || a - b);
}

/** The task with only these of its operations, by their numbers. */
export function subTask(task: SearchTask, operations: readonly number[]): SearchTask {
  const kept = [...operations].sort((a, b) => a - b);
  const take = (column: Int32Array): Int32Array => Int32Array.from(kept, (i) => column[i]!);
  return {
    machine: task.machine,
    starts: task.starts,
    op: take(task.op),
    action: take(task.action),
    invoke: take(task.invoke),
    complete: take(task.complete),
    optional: undefined,
  };
}
