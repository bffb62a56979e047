import { SequenceTable } from './sequence-table.ts';

/** How the functions of packed micro-operations are spelled, also as keywords that became strings; a step names one by its place. */
export const STEP_FUNCTIONS: readonly string[] = ['r', 'w', 'append', ':r', ':w', ':append'];
export const READ_STEP = 0;
export const WRITE_STEP = 1;
export const APPEND_STEP = 2;
/** Added to the function of a step whose value is a list. */
export const OF_LIST = 8;
/** A packed step: its function, the code of its key, and the code of its value or the number of its list. */
export const STEP_LENGTH = 3;

/** `READ_STEP`, `WRITE_STEP` or `APPEND_STEP`, for the first code of a packed step. */
export const functionOf = (code: number): number => (code % OF_LIST) % (APPEND_STEP + 1);

export type Step = readonly [f: string, key: unknown, value: unknown];

/** Whether a value is a list of `[function, key, value]` with the usual functions. */
export function isPackable(value: unknown): value is readonly Step[] {
  if (!Array.isArray(value) || value.length === 0) return false;
  for (const step of value as readonly unknown[])
    if (!Array.isArray(step) || step.length !== 3 || !STEP_FUNCTIONS.includes(step[0] as string))
      return false;
  return true;
}

/**
 * Transactions as sequences of codes. Hardly two in a history are equal, and the reads of list-append repeat all that
 * came before: as arrays, each with its text to be found by, they would take ten times the memory.
 * @internal
 */
export class PackedTransactions {
  readonly steps = new SequenceTable();
  readonly lists = new SequenceTable();

  /** The number of a transaction among `steps`. */
  pack(transaction: readonly Step[], codeOf: (value: unknown) => number): number {
    const packed: number[] = [];
    for (const [name, key, value] of transaction) {
      const f = STEP_FUNCTIONS.indexOf(name);
      if (Array.isArray(value)) {
        const list: number[] = [];
        for (const element of value as readonly unknown[]) list.push(codeOf(element));
        packed.push(f + OF_LIST, codeOf(key), this.lists.intern(list, list.length));
      } else packed.push(f, codeOf(key), codeOf(value));
    }
    return this.steps.intern(packed, packed.length);
  }

  unpack(id: number, valueOf: (code: number) => unknown): Step[] {
    const packed = this.steps.at(id);
    const transaction: Step[] = [];
    for (let at = 0; at < packed.length; at += STEP_LENGTH) {
      const f = packed[at]!;
      const code = packed[at + 2]!;
      const value = f < OF_LIST ? valueOf(code) : this.unpackList(code, valueOf);
      transaction.push([STEP_FUNCTIONS[f % OF_LIST]!, valueOf(packed[at + 1]!), value]);
    }
    return transaction;
  }

  /** Whether a test holds for the codes of all values of a transaction: of a list, for those of its elements. */
  everyValue(id: number, test: (code: number) => boolean): boolean {
    const packed = this.steps.at(id);
    for (let at = 0; at < packed.length; at += STEP_LENGTH) {
      const code = packed[at + 2]!;
      if (packed[at]! >= OF_LIST) {
        const list = this.lists.at(code);
        for (let place = 0; place < list.length; place++) if (!test(list[place]!)) return false;
      } else if (!test(code)) return false;
    }
    return true;
  }

  unpackList(id: number, valueOf: (code: number) => unknown): unknown[] {
    const list: unknown[] = [];
    for (const code of this.lists.at(id)) list.push(valueOf(code));
    return list;
  }
}
