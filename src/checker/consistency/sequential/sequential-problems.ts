import { INFO, type History } from '../../../history/index.ts';
import { NO_VALUE, type Memory } from '../causal/memory.ts';
import type { ObjectTask } from '../../linearizability/compile/search-tasks.ts';
import { CAS, IMPOSSIBLE, READ, WRITE } from '../../linearizability/search/machine.ts';
import { linkSteps } from '../program-order.ts';
import type { SequentialProblem } from './specification-search.ts';

/**
 * Converts a register history to a search problem. Each key is an object whose state is its value
 * code, which is never -1.
 */
export function createMemoryProblem(memory: Memory): SequentialProblem {
  const { read, write } = memory;
  return {
    steps: memory.steps,
    processes: memory.processes,
    firstStep: memory.firstStep,
    process: memory.process,
    optional: memory.optional,
    previous: memory.previous,
    operation: memory.operation,
    objects: memory.keys,
    objectOf: (step) => memory.key[step]!,
    initialState: () => memory.initial,
    after(state, step) {
      if (read[step] !== NO_VALUE && read[step] !== state) return IMPOSSIBLE;
      return write[step] === NO_VALUE ? state : write[step]!;
    },
    isPure: (step) => write[step] === NO_VALUE || write[step] === read[step],
    readOf: (step) => read[step]!,
    writeOf: (step) => write[step]!,
    startOf: (step) => memory.invoke[step]!,
    endOf: (step) => memory.complete[step]!,
  };
}

/**
 * Combines all objects into one search problem, because sequential consistency, unlike
 * linearizability, is not local.
 */
export function createModelProblem(
  history: History,
  tasks: readonly ObjectTask[],
): SequentialProblem {
  const rows = tasks.flatMap(({ task }, object) =>
    Array.from(task.op, (operation, at) => ({ operation, object, action: task.action[at]! })),
  );
  const { process, status, invoke, complete } = history.columns;
  rows.sort((a, b) => process[a.operation]! - process[b.operation]! || a.operation - b.operation);
  const firstStep: number[] = [];
  const processOf = new Int32Array(rows.length);
  rows.forEach((row, step) => {
    const previous = rows[step - 1];
    if (previous === undefined || process[previous.operation] !== process[row.operation])
      firstStep.push(step);
    processOf[step] = firstStep.length - 1;
  });
  const processes = firstStep.length;
  firstStep.push(rows.length);
  const machineOf = (step: number) => tasks[rows[step]!.object]!.task.machine;
  const optional = Uint8Array.from(rows, (row) => Number(status[row.operation] === INFO));
  const getRegisterValue = (step: number, kind: number, part: 'from' | 'to'): number => {
    const { register } = machineOf(step);
    const { action } = rows[step]!;
    const actual = register?.kind(action);
    return actual === kind || actual === CAS ? register![part](action) : NO_VALUE;
  };
  return {
    steps: rows.length,
    process: processOf,
    optional,
    previous: linkSteps(processOf, optional),
    processes,
    firstStep: Int32Array.from(firstStep),
    objects: tasks.length,
    operation: Int32Array.from(rows, (row) => row.operation),
    objectOf: (step) => rows[step]!.object,
    initialState: (object) => tasks[object]!.task.starts[0]!,
    after: (state, step) => machineOf(step).step(state, rows[step]!.action),
    isPure: (step) => machineOf(step).isPure(rows[step]!.action),
    readOf: (step) => getRegisterValue(step, READ, 'from'),
    writeOf: (step) => getRegisterValue(step, WRITE, 'to'),
    startOf: (step) => invoke[rows[step]!.operation]!,
    endOf: (step) => complete[rows[step]!.operation]!,
  };
}
