import { NEVER, type History } from '../../history/index.ts';

/**
 * The order of each client's steps. Steps are grouped by process, in invocation order. An optional
 * step, whose outcome is unknown, follows the earlier steps of its process, but precedes none.
 */
export interface ProgramOrder {
  readonly steps: number;
  readonly processes: number;
  /** The first step of each process, followed by the total number of steps. */
  readonly firstStep: Int32Array;
  readonly process: Int32Array;
  /** 1 for a step that may or may not have taken effect. */
  readonly optional: Uint8Array;
  /** The latest earlier step of the same process that is not optional, or -1. */
  readonly previous: Int32Array;
}

/** Computes {@link ProgramOrder.previous}. */
export function linkSteps(process: Int32Array, optional: Uint8Array): Int32Array {
  const previous = new Int32Array(process.length).fill(-1);
  for (let step = 1; step < process.length; step += 1)
    if (process[step - 1] === process[step])
      previous[step] = optional[step - 1] === 1 ? previous[step - 1]! : step - 1;
  return previous;
}

export function precedes({ process, optional }: ProgramOrder, a: number, b: number): boolean {
  return a < b && process[a] === process[b] && optional[a] === 0;
}

/** Lists the steps that precede `last`, in order, followed by `last`. */
export function listStepsThrough({ previous }: ProgramOrder, last: number): number[] {
  const steps: number[] = [];
  for (let step = last; step >= 0; step = previous[step]!) steps.push(step);
  return steps.reverse();
}

/**
 * Whether every linearization respects program order. With equal timestamps, consecutive
 * operations of a client can be concurrent in real time.
 */
export function isProgramOrderInRealTime({ columns, length }: History): boolean {
  const { process, processes, invoke, complete } = columns;
  const completed = new Int32Array(processes.length).fill(-1);
  for (let index = 0; index < length; index += 1) {
    if (invoke[index]! < completed[process[index]!]!) return false;
    if (complete[index] !== NEVER) completed[process[index]!] = complete[index]!;
  }
  return true;
}
