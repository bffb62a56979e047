// JSON.parse is not enough: histories contain 64-bit integers and NaN, and errors must give the
// line and column.
import { exactNumber, digitsEnd, integerOf } from '../exact-number.ts';
import { HistoryError, type SourcePlace } from '../../history-error.ts';
import { DEEPEST, refuseDepth } from '../../limits.ts';
import { setField } from '../set-field.ts';

/** `NaN` and the infinities are not valid JSON, but Python and JavaScript libraries write them. */
const WORDS: readonly [word: string, value: unknown][] = [
  ['null', null],
  ['true', true],
  ['false', false],
  ['NaN', NaN],
  ['Infinity', Infinity],
  ['-Infinity', -Infinity],
];
const LONGEST_NUMBER = 400;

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
  #at = 0;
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
    this.#space();
    if (this.#take(',')) this.#space();
    if (this.#at < this.#text.length) this.#refuse('the end of the line after one JSON value');
    return value;
  }

  #value(): unknown {
    this.#space();
    const c = this.#text[this.#at];
    if (c === '"') return this.#string();
    if (c === '{' || c === '[') {
      if (++this.#depth > DEEPEST) refuseDepth(this.#place());
      const value = c === '{' ? this.#object() : this.#array();
      this.#depth--;
      return value;
    }
    const integer = this.#smallInteger();
    if (integer >= 0) return integer;
    for (const [word, value] of WORDS)
      if (this.#text.startsWith(word, this.#at)) {
        this.#at += word.length;
        return value;
      }
    return exactNumber(this.#number());
  }

  #object(): Record<string, unknown> {
    const object: Record<string, unknown> = {};
    this.#at++;
    for (;;) {
      this.#space();
      // A trailing comma is accepted, because hand edits often leave one.
      if (this.#take('}')) return object;
      if (this.#text[this.#at] !== '"') this.#refuse('a quoted field name');
      const name = this.#string();
      this.#space();
      if (!this.#take(':')) this.#refuse('":" after a field name');
      this.#space();
      const start = this.#at;
      const value = this.#value();
      if (this.#depth === 1 && /^time$/i.test(name) && /[-\d]/.test(this.#text[start]!))
        this.timeText = this.#text.slice(start, this.#at);
      setField(object, name, value);
      this.#space();
      if (this.#take('}')) return object;
      if (!this.#take(',')) this.#refuse('"," or "}"');
    }
  }

  #array(): unknown[] {
    const array: unknown[] = [];
    this.#at++;
    for (;;) {
      this.#space();
      if (this.#take(']')) return array;
      array.push(this.#value());
      this.#space();
      if (this.#take(']')) return array;
      if (!this.#take(',')) this.#refuse('"," or "]"');
    }
  }

  #string(): string {
    const start = this.#at++;
    for (;;) {
      const c = this.#text.charCodeAt(this.#at);
      if (Number.isNaN(c) || c < 0x20) this.#refuse('the closing quote of a string');
      this.#at++;
      if (c === 0x22) break;
      if (c === 0x5c) this.#at++;
    }
    const literal = this.#text.slice(start, this.#at);
    if (!literal.includes('\\')) return literal.slice(1, -1);
    try {
      return JSON.parse(literal) as string;
    } catch {
      this.#at = start;
      return this.#refuse('a string with valid escapes');
    }
  }

  /** A fast path for small non-negative integers. Returns -1 for any other value. */
  #smallInteger(): number {
    const text = this.#text;
    const start = this.#at;
    const end = digitsEnd(text, start);
    if (end === start || (text[start] === '0' && end - start > 1)) return -1;
    const next = text[end];
    if (next !== ',' && next !== ']' && next !== '}') return -1;
    this.#at = end;
    return integerOf(text, start, end);
  }

  #number(): string {
    const match = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/.exec(
      this.#text.slice(this.#at, this.#at + LONGEST_NUMBER),
    );
    if (match === null) return this.#refuse('a JSON value');
    this.#at += match[0].length;
    return match[0];
  }

  #space(): void {
    let c = this.#text[this.#at];
    while (c === ' ' || c === '\t' || c === '\r' || c === '\n') c = this.#text[++this.#at];
  }

  #take(c: string): boolean {
    if (this.#text[this.#at] !== c) return false;
    this.#at++;
    return true;
  }

  #place(): SourcePlace {
    const lines = this.#text.slice(0, this.#at).split('\n');
    const column = (lines.length === 1 ? this.#column : 1) + lines.at(-1)!.length;
    return { file: this.#file, line: this.#line + lines.length - 1, column };
  }

  #refuse(expected: string): never {
    const ended = this.#at >= this.#text.length;
    throw new HistoryError(
      this.#place(),
      ended
        ? 'the line ends in the middle of a JSON value'
        : `invalid JSON at ${JSON.stringify(this.#text.slice(this.#at, this.#at + 12))}`,
      expected,
      ended
        ? 'The file may be truncated. Record it again, or cut it after the last complete line.'
        : 'Write one JSON event per line.',
    );
  }
}
