// JSON.parse is not enough: histories contain 64-bit integers and NaN, and errors must give the
// line and column.
import { parseExactNumber, findDigitsEnd, parseDigits } from '../exact-number.ts';
import { HistoryError, type SourcePlace } from '../../history-error.ts';
import { MAX_DEPTH, throwTooDeep } from '../../limits.ts';
import { setField } from '../set-field.ts';

/** `NaN` and the infinities are not valid JSON, but Python and JavaScript libraries write them. */
const LITERALS: readonly [word: string, value: unknown][] = [
  ['null', null],
  ['true', true],
  ['false', false],
  ['NaN', NaN],
  ['Infinity', Infinity],
  ['-Infinity', -Infinity],
];
const MAX_NUMBER_LENGTH = 400;

/**
 * A JSON parser that reports error positions and keeps large numbers exact, so that two 64-bit IDs
 * never become equal. It handles the lines that the fast scanner rejects.
 */
export class JsonParser {
  /** The source text of the top-level `time` field, if that is a number. */
  timeText: string | undefined;
  readonly #text: string;
  readonly #file: string | undefined;
  readonly #line: number;
  readonly #column: number;
  #offset = 0;
  #depth = 0;

  /** `line` and `column` give the position of the first character in the file. */
  constructor(text: string, file: string | undefined, line: number, column = 1) {
    this.#text = text;
    this.#file = file;
    this.#line = line;
    this.#column = column;
  }

  /**
   * Parses the single value in the text, which may be followed by a comma.
   * @throws HistoryError with the line and column.
   */
  parse(): unknown {
    const value = this.#value();
    this.#skipSpace();
    if (this.#take(',')) this.#skipSpace();
    if (this.#offset < this.#text.length) this.#fail('the end of the line after one JSON value');
    return value;
  }

  #value(): unknown {
    this.#skipSpace();
    const c = this.#text[this.#offset];
    if (c === '"') return this.#string();
    if (c === '{' || c === '[') {
      if (++this.#depth > MAX_DEPTH) throwTooDeep(this.#getPosition());
      const value = c === '{' ? this.#object() : this.#array();
      this.#depth--;
      return value;
    }
    const integer = this.#smallInteger();
    if (integer >= 0) return integer;
    for (const [literal, value] of LITERALS)
      if (this.#text.startsWith(literal, this.#offset)) {
        this.#offset += literal.length;
        return value;
      }
    return parseExactNumber(this.#number());
  }

  #object(): Record<string, unknown> {
    const object: Record<string, unknown> = {};
    this.#offset++;
    for (;;) {
      this.#skipSpace();
      // A trailing comma is accepted, because hand edits often leave one.
      if (this.#take('}')) return object;
      if (this.#text[this.#offset] !== '"') this.#fail('a quoted field name');
      const name = this.#string();
      this.#skipSpace();
      if (!this.#take(':')) this.#fail('":" after a field name');
      this.#skipSpace();
      const start = this.#offset;
      const value = this.#value();
      if (this.#depth === 1 && /^time$/i.test(name) && /[-\d]/.test(this.#text[start]!))
        this.timeText = this.#text.slice(start, this.#offset);
      setField(object, name, value);
      this.#skipSpace();
      if (this.#take('}')) return object;
      if (!this.#take(',')) this.#fail('"," or "}"');
    }
  }

  #array(): unknown[] {
    const array: unknown[] = [];
    this.#offset++;
    for (;;) {
      this.#skipSpace();
      if (this.#take(']')) return array;
      array.push(this.#value());
      this.#skipSpace();
      if (this.#take(']')) return array;
      if (!this.#take(',')) this.#fail('"," or "]"');
    }
  }

  #string(): string {
    const start = this.#offset++;
    for (;;) {
      const c = this.#text.charCodeAt(this.#offset);
      if (Number.isNaN(c) || c < 0x20) this.#fail('the closing quote of a string');
      this.#offset++;
      if (c === 0x22) break;
      if (c === 0x5c) this.#offset++;
    }
    const literal = this.#text.slice(start, this.#offset);
    if (!literal.includes('\\')) return literal.slice(1, -1);
    try {
      return JSON.parse(literal) as string;
    } catch {
      this.#offset = start;
      return this.#fail('a string with valid escapes');
    }
  }

  /** A fast path for small non-negative integers. Returns -1 for any other value. */
  #smallInteger(): number {
    const text = this.#text;
    const start = this.#offset;
    const end = findDigitsEnd(text, start);
    if (end === start || (text[start] === '0' && end - start > 1)) return -1;
    const next = text[end];
    if (next !== ',' && next !== ']' && next !== '}') return -1;
    this.#offset = end;
    return parseDigits(text, start, end);
  }

  #number(): string {
    const match = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/.exec(
      this.#text.slice(this.#offset, this.#offset + MAX_NUMBER_LENGTH),
    );
    if (match === null) return this.#fail('a JSON value');
    this.#offset += match[0].length;
    return match[0];
  }

  #skipSpace(): void {
    let c = this.#text[this.#offset];
    while (c === ' ' || c === '\t' || c === '\r' || c === '\n') c = this.#text[++this.#offset];
  }

  #take(c: string): boolean {
    if (this.#text[this.#offset] !== c) return false;
    this.#offset++;
    return true;
  }

  #getPosition(): SourcePlace {
    const lines = this.#text.slice(0, this.#offset).split('\n');
    const column = (lines.length === 1 ? this.#column : 1) + lines.at(-1)!.length;
    return { file: this.#file, line: this.#line + lines.length - 1, column };
  }

  #fail(expected: string): never {
    const ended = this.#offset >= this.#text.length;
    throw new HistoryError(
      this.#getPosition(),
      ended
        ? 'the line ends in the middle of a JSON value'
        : `invalid JSON at ${JSON.stringify(this.#text.slice(this.#offset, this.#offset + 12))}`,
      expected,
      ended
        ? 'The file may be truncated. Record it again, or cut it after the last complete line.'
        : 'Write one JSON event per line.',
    );
  }
}
