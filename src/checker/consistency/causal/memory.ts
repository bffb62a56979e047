import { getOrCreate } from '../../../util/index.ts';
import { linkSteps, type ProgramOrder } from '../program-order.ts';

/** The entry in `read` or `write` for a step that does not read or does not write. */
export const NO_VALUE = -1;

/**
 * A register history as a shared memory, in columns. Each operation is one step, and steps are
 * grouped by process in program order. A step reads, writes, or does both (a successful
 * compare-and-set). Keys and values are small integers.
 *
 * `toMemory` omits failed operations and reads with an unknown outcome. A write with an unknown
 * outcome is an `optional` step.
 */
export interface Memory extends ProgramOrder {
  readonly keys: number;
  /**
   * Splits program order into totally ordered chains, which index vector clocks. Chain p has the
   * completed steps of process p, and each optional step is a further chain.
   */
  readonly chain: Int32Array;
  readonly chains: number;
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

export interface MemoryColumns {
  readonly process: Int32Array;
  readonly key: Int32Array;
  readonly read: Int32Array;
  readonly write: Int32Array;
  readonly optional: Uint8Array;
  readonly operation: Int32Array;
  readonly invoke: Int32Array;
  readonly complete: Int32Array;
}

/**
 * Builds a `Memory` from columns with a stable counting sort by process. Processes and keys get
 * dense IDs.
 */
export function groupByProcess(columns: MemoryColumns, initial: number): Memory {
  const steps = columns.process.length;
  const processIds = assignDenseIds(columns.process);
  const keyIds = assignDenseIds(columns.key);
  const firstStep = new Int32Array(processIds.count + 1);
  for (const process of processIds.ids) firstStep[process + 1]! += 1;
  for (let p = 0; p < processIds.count; p += 1) firstStep[p + 1]! += firstStep[p]!;
  const cursor = firstStep.slice();
  const memory = {
    steps,
    processes: processIds.count,
    keys: keyIds.count,
    firstStep,
    chain: new Int32Array(steps),
    chains: processIds.count,
    process: new Int32Array(steps),
    key: new Int32Array(steps),
    read: new Int32Array(steps),
    write: new Int32Array(steps),
    optional: new Uint8Array(steps),
    operation: new Int32Array(steps),
    invoke: new Int32Array(steps),
    complete: new Int32Array(steps),
    initial,
  };
  for (let row = 0; row < steps; row += 1) {
    const process = processIds.ids[row]!;
    const step = cursor[process]!;
    cursor[process] = step + 1;
    memory.process[step] = process;
    memory.chain[step] = columns.optional[row] === 1 ? memory.chains++ : process;
    memory.key[step] = keyIds.ids[row]!;
    memory.read[step] = columns.read[row]!;
    memory.write[step] = columns.write[row]!;
    memory.optional[step] = columns.optional[row]!;
    memory.operation[step] = columns.operation[row]!;
    memory.invoke[step] = columns.invoke[row]!;
    memory.complete[step] = columns.complete[row]!;
  }
  return { ...memory, previous: linkSteps(memory.process, memory.optional) };
}

/**
 * Returns the last step of each session: a sequence in program order whose reads need one common
 * explanation. A process has one, and each of its optional compare-and-sets ends another.
 */
export function listSessionEnds({ steps, previous, optional, read }: Memory): number[] {
  const isEnd = new Uint8Array(steps);
  const ends: number[] = [];
  for (let step = 0; step < steps; step += 1) {
    if (optional[step] === 1 && read[step] === NO_VALUE) continue;
    isEnd[step] = 1;
    if (previous[step]! >= 0) isEnd[previous[step]!] = 0;
  }
  for (let step = 0; step < steps; step += 1) if (isEnd[step] === 1) ends.push(step);
  return ends;
}

/** Returns a copy with only the steps for which `keep` is true. Operation indices are preserved. */
export function restrict(memory: Memory, keep: (step: number) => boolean): Memory {
  const selected: number[] = [];
  for (let step = 0; step < memory.steps; step += 1) if (keep(step)) selected.push(step);
  const pick = (column: Int32Array): Int32Array =>
    Int32Array.from(selected, (step) => column[step]!);
  return groupByProcess(
    {
      process: pick(memory.process),
      key: pick(memory.key),
      read: pick(memory.read),
      write: pick(memory.write),
      optional: Uint8Array.from(selected, (step) => memory.optional[step]!),
      operation: pick(memory.operation),
      invoke: pick(memory.invoke),
      complete: pick(memory.complete),
    },
    memory.initial,
  );
}

function assignDenseIds(column: Int32Array): { ids: Int32Array; count: number } {
  const ids = new Int32Array(column.length);
  const known = new Map<number, number>();
  for (let row = 0; row < column.length; row += 1) {
    const id = getOrCreate(known, column[row]!, () => known.size);
    ids[row] = id;
  }
  return { ids, count: known.size };
}
