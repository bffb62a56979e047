import { assignDenseIds, gather, selectIndices } from '../columns.ts';
import {
  buildProgramOrder,
  listStepsThrough,
  precedes,
  type ProgramOrder,
} from '../program-order.ts';

/** The entry in `read` or `write` for a step that does not read or does not write. */
export const NO_VALUE = -1;

/**
 * A register history as a shared memory, in columns. Each operation is one step, and steps are
 * grouped by process in invocation order. A step reads, writes, or does both (a successful
 * compare-and-set). Keys and values are small integers.
 *
 * `toMemory` omits failed operations and reads with an unknown outcome. A write with an unknown
 * outcome is an `optional` step.
 */
export interface Memory extends ProgramOrder {
  readonly keys: number;
  readonly key: Int32Array;
  /** The value that each step read, or NO_VALUE. */
  readonly read: Int32Array;
  /** The value that each step wrote, or NO_VALUE. */
  readonly write: Int32Array;
  /** The index of each step's operation in the history. */
  readonly operation: Int32Array;
  /**
   * Event positions in the history. Searches use them as a heuristic, and no verdict depends on
   * them.
   */
  readonly invoke: Int32Array;
  readonly complete: Int32Array;
  /** The value every key holds before the first write. */
  readonly initial: number;
}

type MemoryColumns = Pick<Memory, 'key' | 'read' | 'write' | 'invoke' | 'complete' | 'initial'>;

/** Takes the values of each step from its `row` of the columns. Keys get dense IDs. */
export function createMemory(
  order: ProgramOrder & Pick<Memory, 'operation'>,
  columns: MemoryColumns,
  row: Int32Array,
): Memory {
  const { ids, count } = assignDenseIds(order.steps, (step) => columns.key[row[step]!]!);
  return {
    ...order,
    keys: count,
    key: ids,
    read: gather(columns.read, row),
    write: gather(columns.write, row),
    invoke: gather(columns.invoke, row),
    complete: gather(columns.complete, row),
    initial: columns.initial,
  };
}

/** Returns a copy with only the steps for which `keep` is true. Operation indices are preserved. */
export function restrict(memory: Memory, keep: (step: number) => boolean): Memory {
  const kept = selectIndices(memory.steps, keep);
  // The steps are already grouped by process, so they keep their order.
  const { order } = buildProgramOrder({
    length: kept.length,
    getProcess: (at) => memory.process[kept[at]!]!,
    isOptional: (at) => memory.optional[kept[at]!] === 1,
    endsBefore: (a, b) => precedes(memory, kept[a]!, kept[b]!),
    getStart: (at) => memory.invoke[kept[at]!]!,
  });
  return createMemory({ ...order, operation: gather(memory.operation, kept) }, memory, kept);
}

/**
 * Yields the sets of steps whose reads need one common explanation, in invocation order. The
 * completed steps of a process are one. An optional compare-and-set and its predecessors are another.
 */
export function* iterateSessions(memory: Memory): Generator<readonly number[]> {
  const { processes, firstStep, optional, read } = memory;
  for (let p = 0; p < processes; p += 1) {
    const completed: number[] = [];
    for (let step = firstStep[p]!; step < firstStep[p + 1]!; step += 1)
      if (optional[step] === 0) completed.push(step);
      else if (read[step] !== NO_VALUE) yield listStepsThrough(memory, step);
    if (completed.length > 0) yield completed;
  }
}
