import type { CrashTable } from './crash-table.ts';
import type { Machine } from './machine.ts';

/**
 * Offsets into a configuration, which holds the state, the crash vector, the `used` bit set and the
 * `spared` bit set.
 */
export const STATE = 0;
export const CRASH = 1;
export const USED = 2;
export const WORD_BITS = 32;

/** Returns the slot of the lowest set bit in word number `word` of a bit set. */
export const lowestSlot = (word: number, bits: number): number =>
  (word << 5) + 31 - Math.clz32(bits & -bits);

/**
 * The operations that are open just before a completion. Each occupies a slot, which is one bit in
 * a configuration's bit sets.
 */
export interface OpenOperations {
  readonly machine: Machine;
  /** The number of 32-bit words in a bit set of slots. */
  readonly words: number;
  /** The bit set of the occupied slots. */
  readonly pending: Int32Array;
  /** The operation in each slot. `slotAction` holds its action. */
  readonly slotOp: readonly number[];
  readonly slotAction: readonly number[];
  readonly crash: CrashTable;
  /**
   * The action of each kind of crashed operation. `crashAvailable` counts how many of that kind
   * have been invoked.
   */
  readonly crashActions: readonly number[];
  readonly crashAvailable: readonly number[];
}
