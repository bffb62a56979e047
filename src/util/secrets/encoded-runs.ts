// Finds the values of a large data set that a text contains in an encoding.

import { addToGroup } from '../maps.ts';
import { listDecodings } from './secret-matcher.ts';

/** How many leading bytes identify a value. The first is the fewest that a key has. */
const START_LENGTHS = [8, 12] as const;
const BASE64_RUN = /[\w+/-]{11,}/g;
const HEX_RUN = /[\da-f]{16,}|\b[\da-f]{2}(?: [\da-f]{2}){7,}/gi;
const BYTE_LIST = /\b\d{1,3}(?:,\s*\d{1,3}){7,}/g;
const ESCAPE = /%(?:25)*([\da-f]{2})|\\+u00([\da-f]{2})|\\+(?=\/)|\\+([nrt])/gi;

/** Holds a few bytes of each value, because its 20 encoded forms would take too much memory. */
export class EncodedValues {
  readonly #unindexed: string[] = [];
  readonly #byStart = new Map<string, string[]>();

  add(value: string): void {
    this.#unindexed.push(value);
  }

  /** Removes and returns the values that the text may have in base64, in hexadecimal or as bytes. */
  takeFrom(text: string): string[] {
    if (this.#unindexed.length + this.#byStart.size === 0) return [];
    for (const value of this.#unindexed.splice(0))
      for (const bytes of [new TextEncoder().encode(value), ...listDecodings(value)]) {
        const length = START_LENGTHS.findLast((one) => one <= bytes.length);
        if (length === undefined) continue;
        addToGroup(this.#byStart, String.fromCharCode(...bytes.subarray(0, length)), value);
      }
    const found: string[][] = [];
    for (const bytes of decodeRuns(text))
      for (const length of START_LENGTHS)
        for (let at = 0; at + length <= bytes.length; at++) {
          const start = bytes.slice(at, at + length);
          const values = this.#byStart.get(start);
          if (values !== undefined && this.#byStart.delete(start)) found.push(values);
        }
    return found.flat();
  }
}

/** Yields the bytes of each run, as one character each, for each place at which a byte may start. */
function* decodeRuns(escaped: string): Generator<string> {
  const text = escaped.replaceAll(ESCAPE, (_, url?: string, json?: string, space?: string) => {
    const code = url ?? json;
    if (code !== undefined) return String.fromCharCode(Number.parseInt(code, 16));
    return space === undefined ? '' : ' ';
  });
  for (const run of new Set(text.match(BASE64_RUN)))
    for (const shift of [0, 1, 2, 3]) {
      const base64 = run.slice(shift).replaceAll('-', '+').replaceAll('_', '/');
      yield atob(base64.length % 4 === 1 ? base64.slice(0, -1) : base64);
    }
  for (const run of new Set(text.match(HEX_RUN)))
    for (const shift of [0, 1])
      yield toCharacters(run.replaceAll(' ', '').slice(shift).match(/../g)!, 16);
  for (const run of new Set(text.match(BYTE_LIST))) yield toCharacters(run.split(','), 10);
}

function toCharacters(numbers: readonly string[], radix: number): string {
  return numbers.map((number) => String.fromCharCode(Number.parseInt(number, radix))).join('');
}
