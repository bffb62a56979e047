import { NO_VALUE, restrict, type Memory } from './memory.ts';

/** The `from` entry of a step that does not read. */
export const READS_NOTHING = -3;
/** The `from` entry of a read whose value was never written and is not the initial value. */
export const THIN_AIR = -2;
/** The `from` entry of a read of the initial value. */
export const INITIAL = -1;

/** A register history with its reads-from relation. Every step in it took effect. */
export interface Execution {
  readonly memory: Memory;
  /** For each step, the write that it read from, or INITIAL, THIN_AIR or READS_NOTHING. */
  readonly from: Int32Array;
}

/**
 * Maps (key, value) to its writes. An open-addressing table holds the first write, and `next` links
 * the others.
 */
class WriterTable {
  readonly #slots: Int32Array;
  readonly #next: Int32Array;
  readonly #memory: Memory;

  constructor(memory: Memory) {
    let size = 16;
    while (size < memory.steps * 2) size *= 2;
    this.#slots = new Int32Array(size).fill(-1);
    this.#next = new Int32Array(memory.steps).fill(-1);
    this.#memory = memory;
    for (let step = memory.steps - 1; step >= 0; step -= 1) {
      if (memory.write[step] === NO_VALUE) continue;
      const slot = this.#slot(memory.key[step]!, memory.write[step]!);
      this.#next[step] = this.#slots[slot]!;
      this.#slots[slot] = step;
    }
  }

  first(key: number, value: number): number {
    return this.#slots[this.#slot(key, value)]!;
  }

  next(step: number): number {
    return this.#next[step]!;
  }

  #slot(key: number, value: number): number {
    const mask = this.#slots.length - 1;
    const { key: keys, write } = this.#memory;
    let slot = (Math.imul(value, 0x9e3779b1) ^ Math.imul(key, 0x85ebca6b)) & mask;
    for (;;) {
      const step = this.#slots[slot]!;
      if (step === -1 || (keys[step] === key && write[step] === value)) return slot;
      slot = (slot + 1) & mask;
    }
  }
}

/**
 * The reads-from relation of a history. It is ambiguous if a read returned a value that was written
 * more than once.
 */
export type Resolution =
  | { readonly kind: 'unique'; readonly execution: Execution }
  | {
      readonly kind: 'ambiguous';
      /** One read with several possible writers, to name in the report. */
      readonly step: number;
      /** Lazily enumerates all reads-from relations. The caller stops when its budget runs out. */
      readonly executions: Iterable<Execution>;
    };

/**
 * Matches each read with its write. A write with an unknown outcome is dropped if nothing read it,
 * because it may never have happened.
 */
export function resolveReads(memory: Memory): Resolution {
  const table = new WriterTable(memory);
  const from = new Int32Array(memory.steps).fill(READS_NOTHING);
  const live = new Uint8Array(memory.steps);
  const pending: number[] = [];
  let unread = 0;
  for (let step = 0; step < memory.steps; step += 1) {
    if (memory.optional[step] === 1) {
      unread += 1;
      continue;
    }
    live[step] = 1;
    if (memory.read[step] !== NO_VALUE) pending.push(step);
  }
  for (let head = 0; head < pending.length; head += 1) {
    const step = pending[head]!;
    const choices = findCandidates(memory, table, step, 2);
    if (choices.length > 1) {
      return { kind: 'ambiguous', step, executions: enumerateExecutions(memory, table) };
    }
    const writer = choices[0]!;
    from[step] = writer;
    if (writer >= 0 && live[writer] === 0) {
      live[writer] = 1;
      unread -= 1;
      if (memory.read[writer] !== NO_VALUE) pending.push(writer);
    }
  }
  if (unread === 0) return { kind: 'unique', execution: { memory, from } };
  return { kind: 'unique', execution: dropDead(memory, from, live) };
}

/**
 * Removes the reads that have several possible writers. A violation in the result is a violation
 * under every reads-from relation.
 */
export function dropAmbiguousReads(memory: Memory): Memory {
  const table = new WriterTable(memory);
  const read = memory.read.map((value, step) =>
    value !== NO_VALUE && findCandidates(memory, table, step, 2).length > 1 ? NO_VALUE : value,
  );
  return restrict(
    { ...memory, read },
    (step) => read[step] !== NO_VALUE || memory.write[step] !== NO_VALUE,
  );
}

/** Returns the possible writers of each step that reads. */
export function listCandidates(memory: Memory): Map<number, readonly number[]> {
  const table = new WriterTable(memory);
  const reads = [...memory.read.keys()].filter((step) => memory.read[step] !== NO_VALUE);
  return new Map(reads.map((step) => [step, findCandidates(memory, table, step, Infinity)]));
}

function findCandidates(memory: Memory, table: WriterTable, step: number, limit: number): number[] {
  const value = memory.read[step]!;
  const found: number[] = [];
  for (let w = table.first(memory.key[step]!, value); w >= 0; w = table.next(w)) {
    if (w !== step) found.push(w);
    if (found.length >= limit) return found;
  }
  if (value === memory.initial) found.push(INITIAL);
  if (found.length === 0) found.push(THIN_AIR);
  return found;
}

/** Completes a choice of writers: a write with an unknown outcome took effect only if it was read. */
export function toExecution(memory: Memory, from: Int32Array): Execution {
  const live = new Uint8Array(memory.steps);
  for (let step = 0; step < memory.steps; step += 1)
    if (memory.optional[step] === 0)
      for (let at = step; at >= 0 && live[at] === 0; at = from[at]!) live[at] = 1;
  return live.includes(0) ? dropDead(memory, from, live) : { memory, from };
}

function dropDead(memory: Memory, from: Int32Array, live: Uint8Array): Execution {
  const renumbered = new Int32Array(memory.steps);
  let count = 0;
  for (let step = 0; step < memory.steps; step += 1)
    renumbered[step] = live[step] === 1 ? count++ : -1;
  const remaining = restrict(memory, (step) => live[step] === 1);
  // `restrict` preserves the order of the processes, so the steps that remain are renumbered
  // consecutively.
  const remainingFrom = new Int32Array(count);
  for (let step = 0; step < memory.steps; step += 1) {
    if (live[step] === 0) continue;
    const writer = from[step]!;
    remainingFrom[renumbered[step]!] = writer >= 0 ? renumbered[writer]! : writer;
  }
  return { memory: remaining, from: remainingFrom };
}

/**
 * Sorts a read's possible writers by likelihood: the last one invoked before the read completed
 * comes first.
 */
export function sortByLikelihood(
  { invoke, complete }: Memory,
  read: number,
  writers: number[],
): number[] {
  const rank = (writer: number): number =>
    writer < 0 ? -1 : invoke[writer]! > complete[read]! ? -2 : invoke[writer]!;
  return writers.sort((a, b) => rank(b) - rank(a));
}

/**
 * Enumerates reads-from relations by backtracking over each read's writer. An optional write is
 * included once an included read chooses it.
 */
function* enumerateExecutions(memory: Memory, table: WriterTable): Iterable<Execution> {
  const from = new Int32Array(memory.steps).fill(READS_NOTHING);
  const live = new Uint8Array(memory.steps);
  const order: number[] = [];
  for (let step = 0; step < memory.steps; step += 1) {
    if (memory.optional[step] === 1) continue;
    live[step] = 1;
    if (memory.read[step] !== NO_VALUE) order.push(step);
  }
  interface Choice {
    readonly options: readonly number[];
    taken: number;
    /** The optional write that this choice included, or -1. */
    revived: number;
  }
  const stack: Choice[] = [];
  const undo = (choice: Choice): void => {
    if (choice.revived < 0) return;
    live[choice.revived] = 0;
    if (memory.read[choice.revived] !== NO_VALUE) {
      from[choice.revived] = READS_NOTHING;
      order.pop();
    }
    choice.revived = -1;
  };
  const apply = (choice: Choice, depth: number): void => {
    const writer = choice.options[choice.taken]!;
    from[order[depth]!] = writer;
    if (writer < 0 || live[writer] === 1) return;
    live[writer] = 1;
    choice.revived = writer;
    if (memory.read[writer] !== NO_VALUE) order.push(writer);
  };
  for (;;) {
    while (stack.length < order.length) {
      const step = order[stack.length]!;
      const options = sortByLikelihood(memory, step, findCandidates(memory, table, step, Infinity));
      const choice: Choice = { options, taken: 0, revived: -1 };
      stack.push(choice);
      apply(choice, stack.length - 1);
    }
    yield dropDead(memory, from.slice(), live);
    for (;;) {
      const last = stack.at(-1);
      if (last === undefined) return;
      undo(last);
      last.taken += 1;
      if (last.taken < last.options.length) {
        apply(last, stack.length - 1);
        break;
      }
      stack.pop();
    }
  }
}
