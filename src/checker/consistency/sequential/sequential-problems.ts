import type { History } from '../../../history/index.ts';
import { NO_VALUE, type Memory } from '../causal/memory.ts';
import { DROPPED, type RegisterColumns } from '../../linearizability/compile/compile-registers.ts';
import type { ObjectTask } from '../../linearizability/compile/search-tasks.ts';
import { CAS, IMPOSSIBLE, OTHER, READ, WRITE } from '../../linearizability/search/machine.ts';
import { gather, selectIndices } from '../columns.ts';
import { orderOperations } from '../program-order.ts';
import type { SequentialProblem } from './specification-search.ts';

/**
 * Converts a register history to a search problem. Each key is an object whose state is its value
 * code, which is never -1.
 */
export function createMemoryProblem(memory: Memory): SequentialProblem {
  const { read, write } = memory;
  return {
    ...memory,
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
  const objectOf = new Int32Array(history.length).fill(-1);
  const actionOf = new Int32Array(history.length);
  for (const [index, { task }] of tasks.entries())
    task.op.forEach((operation, at) => {
      objectOf[operation] = index;
      actionOf[operation] = task.action[at]!;
    });
  const order = orderOperations(
    history,
    selectIndices(history.length, (index) => objectOf[index]! >= 0),
  );
  const { operation } = order;
  const [object, action] = [gather(objectOf, operation), gather(actionOf, operation)];
  const { invoke, complete } = history.columns;
  const machineOf = (step: number) => tasks[object[step]!]!.task.machine;
  return {
    ...order,
    objects: tasks.length,
    objectOf: (step) => object[step]!,
    initialState: (index) => tasks[index]!.task.starts[0]!,
    after: (state, step) => machineOf(step).step(state, action[step]!),
    isPure: (step) => machineOf(step).isPure(action[step]!),
    readOf: () => NO_VALUE,
    writeOf: () => NO_VALUE,
    startOf: (step) => invoke[operation[step]!]!,
    endOf: (step) => complete[operation[step]!]!,
  };
}

/** Combines all registers into one search problem. Unlike a `Memory`, it has failed comparisons. */
export function createRegisterProblem(
  history: History,
  { kind, from, to, object, objects, initial }: RegisterColumns,
): SequentialProblem {
  const order = orderOperations(
    history,
    selectIndices(history.length, (index) => kind[index] !== DROPPED),
  );
  const { operation } = order;
  const { invoke, complete } = history.columns;
  const isPure = (index: number): boolean =>
    kind[index] === CAS ? from[index] === to[index] : kind[index] !== WRITE;
  return {
    ...order,
    objects,
    objectOf: (step) => object[operation[step]!]!,
    initialState: () => initial,
    after(state, step) {
      const index = operation[step]!;
      if (kind[index] === WRITE) return to[index]!;
      if (kind[index] === OTHER) return state === from[index] ? IMPOSSIBLE : state;
      if (state !== from[index]) return IMPOSSIBLE;
      return kind[index] === CAS ? to[index]! : state;
    },
    isPure: (step) => isPure(operation[step]!),
    readOf(step) {
      const index = operation[step]!;
      return kind[index] === READ || kind[index] === CAS ? from[index]! : NO_VALUE;
    },
    writeOf: (step) => (isPure(operation[step]!) ? NO_VALUE : to[operation[step]!]!),
    startOf: (step) => invoke[operation[step]!]!,
    endOf: (step) => complete[operation[step]!]!,
  };
}
