import { INFO, precedesInClient, type History } from '../../history/index.ts';
import { buildAdjacency } from '../transactions/components.ts';
import { assignDenseIds, gather } from './columns.ts';

/**
 * The order of each client's steps: one precedes another if it ended before the other began. Steps
 * are grouped by process, in invocation order. This is an interval order, so the successors of a
 * step are a suffix of its process, and its predecessors a prefix of that process in `byEnd`.
 */
export interface ProgramOrder extends Successors, Predecessors, Chains {}

interface Successors {
  readonly steps: number;
  readonly processes: number;
  /** The first step of each process, followed by the total number of steps. */
  readonly firstStep: Int32Array;
  readonly process: Int32Array;
  /** 1 for a step that may or may not have taken effect. It precedes no other. */
  readonly optional: Uint8Array;
  /** `step < firstSuccessor[step] <= firstStep[process[step] + 1]` */
  readonly firstSuccessor: Int32Array;
}

interface Predecessors {
  /** The steps, sorted by `firstSuccessor`. */
  readonly byEnd: Int32Array;
  /** The immediate predecessors of a step are `byEnd[pastStart[step] .. pastEnd[step] - 1]`. */
  readonly pastStart: Int32Array;
  readonly pastEnd: Int32Array;
}

interface Chains {
  /**
   * Splits each process into totally ordered chains, which index vector clocks. They are numbered
   * in the order in which they begin, so those that change together are adjacent in a clock.
   */
  readonly chain: Int32Array;
  readonly chains: number;
}

/** Operations to put in program order. Those of one process must be in invocation order. */
interface OrderRows {
  readonly length: number;
  getProcess(row: number): number;
  isOptional(row: number): boolean;
  /** For two rows of one process with `a < b`: whether `a` had ended when `b` began. */
  endsBefore(a: number, b: number): boolean;
  /** The event position of the invocation. It affects only the speed. */
  getStart(row: number): number;
}

/** Returns the program order of the rows, and the row of each step. */
export function buildProgramOrder(rows: OrderRows): { order: ProgramOrder; row: Int32Array } {
  const steps = rows.length;
  const { ids, count: processes } = assignDenseIds(steps, (at) => rows.getProcess(at));
  const { start: firstStep, edges: row } = buildAdjacency(processes, ids);
  const process = gather(ids, row);
  const optional = new Uint8Array(steps);
  const firstSuccessor = new Int32Array(steps);
  for (let step = 0; step < steps; step += 1) {
    const end = firstStep[process[step]! + 1]!;
    optional[step] = Number(rows.isOptional(row[step]!));
    let next = optional[step] === 1 ? end : step + 1;
    while (next < end && !rows.endsBefore(row[step]!, row[next]!)) next += 1;
    firstSuccessor[step] = next;
  }
  const successors = { steps, processes, firstStep, process, optional, firstSuccessor };
  const linked = { ...successors, ...findPredecessors(successors) };
  const chains = assignChains(linked, (step) => rows.getStart(row[step]!));
  return { order: { ...linked, ...chains }, row };
}

/** Puts some operations, given in ascending order, in program order. */
export function orderOperations(
  { columns }: History,
  operations: Int32Array,
): ProgramOrder & { readonly operation: Int32Array } {
  const { order, row } = buildProgramOrder({
    length: operations.length,
    getProcess: (at) => columns.process[operations[at]!]!,
    isOptional: (at) => columns.status[operations[at]!] === INFO,
    endsBefore: (a, b) => precedesInClient(columns, operations[a]!, operations[b]!),
    getStart: (at) => columns.invoke[operations[at]!]!,
  });
  return { ...order, operation: gather(operations, row) };
}

function findPredecessors({ steps, firstStep, process, firstSuccessor }: Successors): Predecessors {
  const { start, edges: byEnd } = buildAdjacency(steps + 1, firstSuccessor);
  const pastEnd = start.subarray(1, steps + 1);
  const pastStart = new Int32Array(steps);
  // A predecessor is immediate unless it precedes the one that began last.
  let latest = 0;
  for (let step = 0; step < steps; step += 1) {
    latest = Math.max(latest, firstStep[process[step]!]!);
    for (let at = start[step]!; at < pastEnd[step]!; at += 1) latest = Math.max(latest, byEnd[at]!);
    pastStart[step] = pastEnd[latest]!;
  }
  return { byEnd, pastStart, pastEnd };
}

function assignChains(
  order: Successors & Predecessors,
  getStart: (step: number) => number,
): Chains {
  const { steps, processes, firstStep, optional, byEnd, pastEnd } = order;
  const chain = new Int32Array(steps);
  const starts: number[] = [];
  for (let p = 0; p < processes; p += 1) {
    const end = firstStep[p + 1]!;
    const free: number[] = [];
    for (let step = firstStep[p]!, ended = step; step < end; step += 1) {
      while (ended < pastEnd[step]!) free.push(chain[byEnd[ended++]!]!);
      // Nothing can continue the chain of an optional step, so it leaves the others to later steps.
      const reused = optional[step] === 0 || step === end - 1 ? free.pop() : undefined;
      chain[step] = reused ?? starts.push(getStart(step)) - 1;
    }
  }
  const rank = new Int32Array(starts.length);
  [...starts.keys()].sort((a, b) => starts[a]! - starts[b]!).forEach((id, at) => (rank[id] = at));
  return { chain: gather(rank, chain), chains: starts.length };
}

export function precedes({ process, firstSuccessor }: ProgramOrder, a: number, b: number): boolean {
  return firstSuccessor[a]! <= b && process[a] === process[b];
}

/** Lists the steps that precede `last` in invocation order, followed by `last`. */
export function listStepsThrough(order: ProgramOrder, last: number): number[] {
  const steps: number[] = [];
  for (let step = order.firstStep[order.process[last]!]!; step < last; step += 1)
    if (precedes(order, step, last)) steps.push(step);
  steps.push(last);
  return steps;
}
