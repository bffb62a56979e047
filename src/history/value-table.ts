import type { Buffer } from 'node:buffer';

import { canonicalJson } from './canonical-json.ts';
import { isPackable, PackedTransactions, type Step } from './packed-transactions.ts';
import { StringTable } from './string-table.ts';

/** The code of `null`, which is a value like any other (an empty register, an empty dequeue). */
export const NULL_VALUE = 1;
/** The code of "no value given": an operation without argument, or one whose result nobody knows. */
export const ABSENT = 3;

const SMALLEST_DIRECT = -0x40000000;
const LARGEST_DIRECT = 0x3fffffff;

/**
 * Turns the values of a history into 32-bit codes, so that equal values have equal codes and a million operations need no
 * million objects. Integers of 31 bits are encoded directly (even codes: twice the integer); everything else lives in a
 * table (odd codes) and is told apart by its canonical JSON. Identity therefore ignores the order of object keys.
 * Transactions are kept packed, and told apart by the codes of their parts.
 */
export class ValueTable {
  /** An integer that has a code of its own never stands here as a value: it is the number of a packed transaction. */
  readonly #values: unknown[] = [null, undefined];
  readonly #strings = new StringTable(this.#values);
  readonly #byJson = new Map<string, number>([['null', NULL_VALUE]]);
  /** Codes by the number of a packed transaction. */
  readonly #byPacked: number[] = [];
  #transactions: PackedTransactions | undefined;
  readonly #valueOf = (code: number): unknown => this.decode(code);

  readonly #isCompared: boolean;

  /** `isCompared` false: nobody will compare codes, so equal objects may have different ones; their texts are not made. */
  constructor(isCompared = true) {
    this.#isCompared = isCompared;
  }

  get transactions(): PackedTransactions {
    return (this.#transactions ??= new PackedTransactions());
  }

  /** The code of a plain value (JSON data, or a bigint). `undefined` is {@link ABSENT}. */
  intern(value: unknown): number {
    if (value === null) return NULL_VALUE;
    if (value === undefined) return ABSENT;
    if (typeof value === 'string') return this.internString(value);
    if (typeof value === 'number') return this.internNumber(value);
    if (typeof value === 'bigint' && ValueTable.isDirect(Number(value))) return Number(value) * 2;
    if (!this.#isCompared && typeof value === 'object') return this.#add(value);
    return isPackable(value) ? this.#internTransaction(value) : this.#internByJson(value);
  }

  internNumber(value: number): number {
    return ValueTable.isDirect(value) ? value << 1 : this.#internByJson(value);
  }

  internString(value: string): number {
    return codeAt(this.#strings.placeOf(value));
  }

  /** The code of the string whose UTF-8 is `bytes[from, to)`. */
  internBytes(bytes: Buffer, from: number, to: number): number {
    return codeAt(this.#strings.placeOfBytes(bytes, from, to));
  }

  /** The code of the transaction whose packed steps are the first `length` items. */
  internPacked(steps: readonly number[], length: number): number {
    const id = this.transactions.steps.intern(steps, length);
    return (this.#byPacked[id] ??= this.#add(id));
  }

  /** The value behind a code; `undefined` for {@link ABSENT}. Do not change what is returned. */
  decode(code: number): unknown {
    if ((code & 1) === 0) return code >> 1;
    const value = this.#values[code >> 1];
    return isPackedNumber(value) ? this.transactions.unpack(value, this.#valueOf) : value;
  }

  /** The number of a value among the packed {@link transactions}; `undefined` when it is not kept as one. */
  packedNumber(code: number): number | undefined {
    const value = (code & 1) === 0 ? undefined : this.#values[code >> 1];
    return isPackedNumber(value) ? value : undefined;
  }

  /** The value as people and files write it: JSON. */
  text(code: number): string {
    return canonicalJson(this.decode(code));
  }

  /** How many values needed the table. */
  get size(): number {
    return this.#values.length;
  }

  static isDirect(value: number): boolean {
    return Number.isInteger(value) && value >= SMALLEST_DIRECT && value <= LARGEST_DIRECT;
  }

  #internByJson(value: unknown): number {
    const text = canonicalJson(value);
    const known = this.#byJson.get(text);
    if (known !== undefined) return known;
    const code = this.#add(value);
    this.#byJson.set(text, code);
    return code;
  }

  #internTransaction(transaction: readonly Step[]): number {
    // `undefined` is the same value as null, but would not be unpacked as it was given.
    // eslint-disable-next-line snapshots/no-closure-state -- the callback is synchronous
    let kept: readonly Step[] | undefined;
    const id = this.transactions.pack(transaction, (part) => {
      if (part === undefined) kept = transaction;
      return this.intern(part ?? null);
    });
    return (this.#byPacked[id] ??= this.#add(kept ?? id));
  }

  #add(value: unknown): number {
    return codeAt(this.#values.push(value) - 1);
  }
}

const codeAt = (place: number): number => (place << 1) | 1;

const isPackedNumber = (entry: unknown): entry is number =>
  typeof entry === 'number' && ValueTable.isDirect(entry);
