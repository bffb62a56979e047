import type { RegisterColumns } from '../compile/compile-registers.ts';
import { WRITE } from '../search/machine.ts';

/**
 * Value codes are looked up in a plain array if their range is at most this many times the number
 * of operations.
 */
const SPREAD = 16;
/** Odd multipliers that scatter value codes and register numbers in the hash table. */
const [SPREAD_CODES, SPREAD_REGISTERS] = [0x9e3779b1, 0x85ebca6b];

/** Maps a register and a value to the operation that wrote it. */
export class WriterTable {
  readonly #columns: RegisterColumns;
  readonly #lowest: number;
  /** 1 if all value codes have the same parity, which halves the array. Otherwise 0. */
  readonly #shift: number;
  /**
   * Maps a value code to its write plus 1. Used as long as no value is written to two registers.
   */
  #byCode: Int32Array | undefined;
  /** An open-addressing table from value code and register to the write plus 1. */
  #byBoth = new Int32Array(0);
  readonly #writes: number;

  constructor(columns: RegisterColumns) {
    this.#columns = columns;
    const { kind, to } = columns;
    let lowest = 0;
    let highest = 0;
    let parities = 0;
    let writes = 0;
    for (let i = 0; i < kind.length; i++) {
      if (kind[i] !== WRITE) continue;
      if (to[i]! < lowest) lowest = to[i]!;
      if (to[i]! > highest) highest = to[i]!;
      parities |= (to[i]! & 1) + 1;
      writes++;
    }
    this.#writes = writes;
    this.#shift = parities < 3 ? 1 : 0;
    this.#lowest = lowest;
    const span = Math.floor((highest - lowest) / (1 + this.#shift)) + 1;
    if (span <= SPREAD * kind.length + 4096) this.#byCode = new Int32Array(span);
    else this.#byBoth = this.#allocateSlots();
  }

  /** Adds a write. Returns false if its value was already written to its register. */
  add(write: number): boolean {
    const { to, object } = this.#columns;
    if (this.#byCode !== undefined) {
      const at = (to[write]! - this.#lowest) >> this.#shift;
      const other = this.#byCode[at]! - 1;
      if (other < 0) {
        this.#byCode[at] = write + 1;
        return true;
      }
      if (object[other] === object[write]) return false;
      const before = this.#byCode;
      this.#byCode = undefined;
      this.#byBoth = this.#allocateSlots();
      for (const op of before) if (op > 0) this.add(op - 1);
    }
    const slot = this.#findSlot(object[write]!, to[write]!);
    if (this.#byBoth[slot] !== 0) return false;
    this.#byBoth[slot] = write + 1;
    return true;
  }

  /** Returns the write of a value code to a register, or -1. */
  find(register: number, code: number): number {
    if (this.#byCode === undefined) return this.#byBoth[this.#findSlot(register, code)]! - 1;
    const write = (this.#byCode[(code - this.#lowest) >> this.#shift] ?? 0) - 1;
    const { to, object } = this.#columns;
    return write >= 0 && to[write] === code && object[write] === register ? write : -1;
  }

  /** Allocates a hash table with a load factor of at most one half. */
  #allocateSlots(): Int32Array<ArrayBuffer> {
    let slots = 2;
    while (slots < 2 * this.#writes + 2) slots *= 2;
    return new Int32Array(slots);
  }

  /**
   * Returns the slot that holds the write of `code` to `register`, or the empty slot where it would
   * go.
   */
  #findSlot(register: number, code: number): number {
    const { to, object } = this.#columns;
    const mask = this.#byBoth.length - 1;
    const hash = Math.imul(code, SPREAD_CODES) + Math.imul(register, SPREAD_REGISTERS);
    for (let slot = (hash ^ (hash >>> 15)) & mask; ; slot = (slot + 1) & mask) {
      const write = this.#byBoth[slot]! - 1;
      if (write < 0 || (to[write] === code && object[write] === register)) return slot;
    }
  }
}
