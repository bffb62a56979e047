import { SequenceTable } from './sequence-table.ts';

/**
 * The micro-operation names, with and without a keyword's colon. A packed step stores an index into
 * this list.
 */
export const STEP_FUNCTIONS: readonly string[] = ['r', 'w', 'append', ':r', ':w', ':append'];
export const READ_STEP = 0;
export const WRITE_STEP = 1;
export const APPEND_STEP = 2;
/** A flag that is added to the function code of a step whose value is a list. */
export const LIST_FLAG = 8;
/**
 * The number of integers in a packed step: the function, the key's code, and the value's code or
 * the list's ID.
 */
export const STEP_LENGTH = 3;

/** Decodes the first integer of a packed step to `READ_STEP`, `WRITE_STEP` or `APPEND_STEP`. */
export const decodeFunction = (code: number): number => (code % LIST_FLAG) % (APPEND_STEP + 1);

export type Step = readonly [f: string, key: unknown, value: unknown];

/**
 * Whether a value is a non-empty list of `[function, key, value]` whose functions are all in
 * `STEP_FUNCTIONS`.
 */
export function isPackable(value: unknown): value is readonly Step[] {
  if (!Array.isArray(value) || value.length === 0) return false;
  for (const step of value as readonly unknown[])
    if (!Array.isArray(step) || step.length !== 3 || !STEP_FUNCTIONS.includes(step[0] as string))
      return false;
  return true;
}

/**
 * Stores transactions as sequences of integer codes. Few transactions are equal and list reads
 * repeat all earlier elements, so arrays with JSON lookup keys would take ten times the memory.
 * @internal
 */
export class PackedTransactions {
  readonly steps = new SequenceTable();
  readonly lists = new SequenceTable();

  /** Packs a transaction and returns its ID in `steps`. */
  pack(transaction: readonly Step[], codeOf: (value: unknown) => number): number {
    const packed: number[] = [];
    for (const [name, key, value] of transaction) {
      const f = STEP_FUNCTIONS.indexOf(name);
      if (Array.isArray(value)) {
        const list: number[] = [];
        for (const element of value as readonly unknown[]) list.push(codeOf(element));
        packed.push(f + LIST_FLAG, codeOf(key), this.lists.intern(list, list.length));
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
      const value = f < LIST_FLAG ? valueOf(code) : this.unpackList(code, valueOf);
      transaction.push([STEP_FUNCTIONS[f % LIST_FLAG]!, valueOf(packed[at + 1]!), value]);
    }
    return transaction;
  }

  /** Whether `test` is true for the code of every value and list element in a transaction. */
  everyValue(id: number, test: (code: number) => boolean): boolean {
    const packed = this.steps.at(id);
    for (let at = 0; at < packed.length; at += STEP_LENGTH) {
      const code = packed[at + 2]!;
      if (packed[at]! >= LIST_FLAG) {
        const list = this.lists.at(code);
        for (let index = 0; index < list.length; index++) if (!test(list[index]!)) return false;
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
