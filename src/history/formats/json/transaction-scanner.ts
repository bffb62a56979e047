import type { Buffer } from 'node:buffer';

import { LIST_FLAG, READ_STEP, STEP_FUNCTIONS, WRITE_STEP } from '../../packed-transactions.ts';
import { findStringEnd } from './value-end.ts';
import { NULL_VALUE, type ValueTable } from '../../value-table.ts';

const SPACE = 0x20;
const QUOTE = 0x22;
const COMMA = 0x2c;
const MINUS = 0x2d;
const ZERO = 0x30;
const OPEN = 0x5b;
const CLOSE = 0x5d;
/** Integers with more digits are left to the parser, which keeps them exact. */
const MAX_INTEGER_DIGITS = 15;
/** Returned instead of a code if the value needs the parser. */
export const UNKNOWN = -1;

/** The micro-operation names as they appear in JSON, with their quotes. */
const NAMES: readonly { readonly text: string; readonly f: number; readonly isLong: boolean }[] = [
  ...STEP_FUNCTIONS.map((name, f) => ({ text: `"${name}"`, f, isLong: false })),
  { text: '"read"', f: READ_STEP, isLong: true },
  { text: '"write"', f: WRITE_STEP, isLong: true },
];

/**
 * Packs a transaction directly from its JSON bytes, if all keys and values are integers, unescaped
 * strings or null.
 */
export class TransactionScanner {
  /** The offset after the most recently scanned transaction. */
  end = 0;
  /** Whether the last transaction used `read` or `write`, which were packed as `r` and `w`. */
  isRenamed = false;
  readonly #values: ValueTable;
  readonly #steps: number[] = [];
  readonly #list: number[] = [];

  constructor(values: ValueTable) {
    this.#values = values;
  }

  /**
   * Returns the value code of the transaction at `start`, or {@link UNKNOWN}. The line must end
   * with a newline.
   */
  scan(bytes: Buffer, start: number): number {
    this.end = start;
    this.isRenamed = false;
    if (!this.#take(bytes, OPEN)) return UNKNOWN;
    const steps = this.#steps;
    let length = 0;
    do {
      if (!this.#take(bytes, OPEN)) return UNKNOWN;
      const f = this.#function(bytes);
      if (f === UNKNOWN || !this.#take(bytes, COMMA)) return UNKNOWN;
      const key = this.#scalar(bytes);
      if (key === UNKNOWN || !this.#take(bytes, COMMA)) return UNKNOWN;
      const isList = this.#take(bytes, OPEN);
      const value = isList ? this.#restOfList(bytes) : this.#scalar(bytes);
      if (value === UNKNOWN || !this.#take(bytes, CLOSE)) return UNKNOWN;
      steps[length++] = isList ? f + LIST_FLAG : f;
      steps[length++] = key;
      steps[length++] = value;
    } while (this.#take(bytes, COMMA));
    return this.#take(bytes, CLOSE) ? this.#values.internPacked(steps, length) : UNKNOWN;
  }

  #function(bytes: Buffer): number {
    this.#skipSpaces(bytes);
    for (const { text, f, isLong } of NAMES) {
      if (!this.#takeText(bytes, text)) continue;
      this.isRenamed ||= isLong;
      return f;
    }
    return UNKNOWN;
  }

  #restOfList(bytes: Buffer): number {
    const list = this.#list;
    let length = 0;
    if (!this.#take(bytes, CLOSE)) {
      do {
        const element = this.#scalar(bytes);
        if (element === UNKNOWN) return UNKNOWN;
        list[length++] = element;
      } while (this.#take(bytes, COMMA));
      if (!this.#take(bytes, CLOSE)) return UNKNOWN;
    }
    return this.#values.transactions.lists.intern(list, length);
  }

  #scalar(bytes: Buffer): number {
    this.#skipSpaces(bytes);
    const start = this.end;
    const isNegative = bytes[start] === MINUS;
    const first = isNegative ? start + 1 : start;
    let at = first;
    let integer = 0;
    for (let digit = bytes[at]! - ZERO; digit >= 0 && digit <= 9; digit = bytes[++at]! - ZERO)
      integer = integer * 10 + digit;
    if (at === first) return this.#stringOrNull(bytes);
    // Leave leading zeros, negative zero and very large integers to the parser.
    if ((bytes[first] === ZERO && at - start > 1) || at - first > MAX_INTEGER_DIGITS)
      return UNKNOWN;
    this.end = at;
    return this.#values.internNumber(isNegative ? -integer : integer);
  }

  #stringOrNull(bytes: Buffer): number {
    const start = this.end;
    if (bytes[start] !== QUOTE) return this.#takeText(bytes, 'null') ? NULL_VALUE : UNKNOWN;
    this.end = findStringEnd(bytes, start);
    return this.end < 0 ? UNKNOWN : this.#values.internBytes(bytes, start + 1, this.end - 1);
  }

  #take(bytes: Buffer, byte: number): boolean {
    this.#skipSpaces(bytes);
    if (bytes[this.end] !== byte) return false;
    this.end++;
    return true;
  }

  #takeText(bytes: Buffer, text: string): boolean {
    for (let at = 0; at < text.length; at++)
      if (bytes[this.end + at] !== text.charCodeAt(at)) return false;
    this.end += text.length;
    return true;
  }

  #skipSpaces(bytes: Buffer): void {
    while (bytes[this.end] === SPACE) this.end++;
  }
}
