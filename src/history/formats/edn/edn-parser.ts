// The edn-data package is not used, because it rounds 64-bit integers and returns null for
// malformed input.
import { canonicalJson } from '../../canonical-json.ts';
import { decodeCharacter, decodeString } from './edn-text.ts';
import { parseExactNumber, findDigitsEnd, parseDigits } from '../exact-number.ts';
import { HistoryError } from '../../history-error.ts';
import { checkLength, MAX_DEPTH, throwTooDeep } from '../../limits.ts';
import { setField } from '../set-field.ts';

/**
 * Thrown by {@link EdnParser.form} when the buffered text ends inside a form and more input may
 * follow.
 */
export class EdnNeedsMore extends Error {}

/** A lookup table with 1 for each character code that ends a token. */
const DELIMITERS = Uint8Array.from({ length: 0x80 }, (_, code) =>
  Number(' \t\r\n,()[]{}";'.includes(String.fromCharCode(code))),
);
const isDelimiter = (code: number): boolean => code < 0x80 && DELIMITERS[code] === 1;
const SYMBOLIC = new Map(Object.entries({ NaN, Inf: Infinity, '-Inf': -Infinity }));

/**
 * A streaming parser for Jepsen's EDN. Keywords and symbols become strings, maps become objects,
 * `nil` becomes null, and tags are dropped. Vectors, lists and sets become arrays, with sets sorted
 * so that equal sets compare equal. Numbers that a double cannot hold stay exact.
 */
export class EdnParser {
  #text = '';
  #offset = 0;
  #line = 1;
  #column = 1;
  #final = false;
  #depth = 0;
  /**
   * The buffer length at which an incomplete form is parsed again. Doubling it keeps the total time
   * linear.
   */
  #retryLength = 0;
  readonly #file: string | undefined;
  /** The source positions of event maps that are nested in other forms. */
  readonly #positions = new WeakMap<object, { readonly line: number; readonly column: number }>();

  /** `line` and `column` give the position of the first character in the file. */
  constructor(file: string | undefined, line = 1, column = 1) {
    this.#file = file;
    this.#line = line;
    this.#column = column;
  }

  get line(): number {
    return this.#line;
  }

  get column(): number {
    return this.#column;
  }

  /** Returns the source position of an event map that was nested in a result of {@link form}. */
  getPosition(event: object): { readonly line: number; readonly column: number } | undefined {
    return this.#positions.get(event);
  }

  /** The line number at which the next chunk will start. */
  get nextLine(): number {
    return this.#line + this.#text.slice(this.#offset).split('\n').length - 1;
  }

  /**
   * Appends a chunk and discards the text that was already parsed. `final` marks the last chunk.
   */
  push(text: string, final: boolean): void {
    this.#text = this.#text.slice(this.#offset) + text;
    this.#offset = 0;
    this.#final = final;
  }

  /** Whether enough text is buffered to try parsing again. */
  get ready(): boolean {
    return this.#final || this.#text.length - this.#offset >= this.#retryLength;
  }

  /**
   * Skips whitespace and comments, and returns the next character without consuming it. Returns
   * undefined at the end.
   */
  peek(): string | undefined {
    this.#parseAtomically(() => {
      this.#skipSpace();
    });
    return this.#text[this.#offset];
  }

  /** Returns the text that has not been parsed. */
  rest(): string {
    return this.#text.slice(this.#offset);
  }

  /** Consumes the character that {@link peek} returned. */
  skip(): void {
    this.#advance(1);
  }

  /**
   * Consumes the rest of the line.
   * @throws EdnNeedsMore if the line is incomplete.
   */
  skipLine(): void {
    const end = this.#text.indexOf('\n', this.#offset);
    if (end < 0 && !this.#final) throw new EdnNeedsMore();
    this.#advance((end < 0 ? this.#text.length : end) - this.#offset);
  }

  /**
   * Parses one form.
   * @throws EdnNeedsMore if the form is incomplete. No input is consumed in that case.
   * @throws HistoryError with the line and column if the form is malformed.
   */
  form(): unknown {
    return this.#parseAtomically(() => this.#form());
  }

  /** Runs `read`, and restores the position if it needs more input. */
  #parseAtomically<T>(read: () => T): T {
    const [at, line, column] = [this.#offset, this.#line, this.#column];
    this.#depth = 0;
    this.#retryLength = 0;
    try {
      return read();
    } catch (error) {
      if (error instanceof EdnNeedsMore) {
        [this.#offset, this.#line, this.#column] = [at, line, column];
        const length = this.#text.length - at;
        checkLength(length, { file: this.#file, line, column });
        this.#retryLength = 2 * length;
      }
      throw error;
    }
  }

  /** Throws a HistoryError at the current position. */
  fail(problem: string, expected: string, fix: string): never {
    throw new HistoryError(
      { file: this.#file, line: this.#line, column: this.#column },
      problem,
      expected,
      fix,
    );
  }

  #form(): unknown {
    if (++this.#depth > MAX_DEPTH)
      throwTooDeep({ file: this.#file, line: this.#line, column: this.#column });
    const form = this.#anyForm();
    this.#depth--;
    return form;
  }

  #anyForm(): unknown {
    this.#skipSpace();
    const c = this.#text[this.#offset];
    if (c === undefined) return this.#handleEndOfInput('an EDN value');
    if (c === '{') return this.#map();
    if (c === '[') return this.#sequence(']');
    if (c === '(') return this.#sequence(')');
    if (c === '"') return this.#string();
    if (c === '#') return this.#dispatch();
    if (c === '\\') return this.#character();
    if (')]}'.includes(c))
      this.fail(
        `unexpected "${c}"`,
        'an EDN value',
        'Remove it, or add the matching opening bracket.',
      );
    return this.#atom();
  }

  #sequence(close: string): unknown[] {
    const items: unknown[] = [];
    const [line, column] = [this.#line, this.#column];
    this.#advance(1);
    for (;;) {
      if (this.#depth < MAX_DEPTH) this.#integers(items);
      this.#skipSpace();
      const c = this.#text[this.#offset];
      // After a cut line, the following events become items, so the cause is where the value starts.
      const isUnclosed = c === undefined ? this.#final : c !== close && ')]}'.includes(c);
      if (isUnclosed && this.#line > line + 1)
        throw new HistoryError(
          { file: this.#file, line, column },
          `the EDN value that starts here is not closed by line ${this.#line}`,
          `"${close}"`,
          'The line or the file may have been cut. Complete it, or record the history again.',
        );
      if (c === undefined) return this.#handleEndOfInput(`"${close}"`);
      if (c === close) {
        this.#advance(1);
        return items;
      }
      items.push(this.#form());
    }
  }

  #map(namespace = ''): Record<string, unknown> {
    const position = { line: this.#line, column: this.#column };
    const items = this.#sequence('}');
    if (items.length % 2 === 1)
      this.fail('a map with a key but no value', 'a value for every key', 'Add the value.');
    const map: Record<string, unknown> = {};
    const prefix = namespace === '' ? '' : `${namespace}/`;
    for (let i = 0; i < items.length; i += 2) {
      const key = items[i];
      const name = typeof key === 'string' ? key : canonicalJson(key);
      setField(map, name.includes('/') ? name : prefix + name, items[i + 1]);
    }
    if (this.#depth > 1 && ('type' in map || 'op/type' in map)) this.#positions.set(map, position);
    return map;
  }

  #dispatch(): unknown {
    const next = this.#text[this.#offset + 1];
    if (next === undefined) return this.#handleEndOfInput('an EDN value after "#"');
    if (next === '{') {
      this.#advance(1);
      return this.#set();
    }
    this.#advance(1);
    if (next === '#') {
      this.#advance(1);
      const name = this.#token();
      const value = SYMBOLIC.get(name);
      return (
        value ??
        this.fail(`##${name} is not a number`, '##NaN, ##Inf or ##-Inf', 'Correct the value.')
      );
    }
    const tag = this.#token();
    // `#:user{:name 1}` means `{:user/name 1}`. Any other tag only names a type and is ignored.
    if (tag.startsWith(':') && this.#text[this.#offset] === '{')
      return this.#map(tag.replace(/^:+/, ''));
    return this.#form();
  }

  #set(): unknown[] {
    const texts = new Map<unknown, string>();
    const items = this.#sequence('}');
    for (const item of items) texts.set(item, canonicalJson(item));
    return items.sort((a, b) => {
      if (typeof a === 'number' && typeof b === 'number') return a - b;
      const [x, y] = [texts.get(a)!, texts.get(b)!];
      return x < y ? -1 : x > y ? 1 : 0;
    });
  }

  #string(): string {
    const start = this.#offset;
    let end = start + 1;
    for (;;) {
      const c = this.#text[end];
      if (c === undefined) return this.#handleEndOfInput('the closing quote of a string');
      if (c === '"') break;
      end += c === '\\' ? 2 : 1;
    }
    const literal = this.#text.slice(start, end + 1);
    this.#advance(literal.length);
    return (
      decodeString(literal.slice(1, -1)) ??
      this.fail('a string with an unknown escape', 'a valid string', 'Correct the string.')
    );
  }

  #character(): string {
    this.#advance(1);
    const token = this.#token(1);
    return (
      decodeCharacter(token) ??
      this.fail(
        `\\${token} is not a valid character`,
        '\\a, \\newline or \\u0041',
        'Correct the value.',
      )
    );
  }

  /**
   * A fast path for consecutive small integers in a sequence, because list reads make up most of a
   * long history.
   */
  #integers(items: unknown[]): void {
    const text = this.#text;
    let at = this.#offset;
    for (;;) {
      const start = text[at] === ' ' ? at + 1 : at;
      const end = findDigitsEnd(text, start);
      if (end === start || end === text.length || !isDelimiter(text.charCodeAt(end))) break;
      items.push(parseDigits(text, start, end));
      at = end;
    }
    this.#column += at - this.#offset;
    this.#offset = at;
  }

  #atom(): unknown {
    const [line, column] = [this.#line, this.#column];
    const token = this.#token();
    if (token === 'nil') return null;
    if (token === 'true') return true;
    if (token === 'false') return false;
    if (token.startsWith(':') && token.length > 1) return token.slice(1);
    if (/^[+-]?\d+N?$/.test(token) || /^[+-]?\d+(\.\d*)?([eE][+-]?\d+)?M?$/.test(token))
      return parseExactNumber(token.replace(/^\+|[NM]$/g, ''));
    if (/^[+-]?\d+\/\d+$/.test(token) || /^[\p{L}*!_?$%&=<>./+|-]/u.test(token)) return token;
    [this.#line, this.#column] = [line, column];
    return this.fail(
      `"${token}" is not valid EDN`,
      'nil, a number, a :keyword or a string',
      'Correct the value.',
    );
  }

  #token(atLeast = 0): string {
    let end = this.#offset + atLeast;
    while (end < this.#text.length && !isDelimiter(this.#text.charCodeAt(end))) end++;
    if (end >= this.#text.length && !this.#final) throw new EdnNeedsMore();
    const token = this.#text.slice(this.#offset, end);
    this.#advance(token.length);
    return token;
  }

  #skipSpace(): void {
    for (;;) {
      const c = this.#text[this.#offset];
      if (c === ';' || this.#isForeignComment(c)) {
        const end = this.#text.indexOf('\n', this.#offset);
        if (end < 0 && !this.#final) throw new EdnNeedsMore();
        this.#advance((end < 0 ? this.#text.length : end) - this.#offset);
      } else if (c === '#' && this.#text[this.#offset + 1] === '_') {
        this.#advance(2);
        this.#form();
      } else if (c === ' ' || c === '\n' || c === ',' || c === '\t' || c === '\r' || c === '\ufeff')
        this.#advance(1);
      else return;
    }
  }

  /**
   * Whether a `//`, `# ` or `#!` comment starts here. These are not EDN, but users put them above
   * histories of any format.
   */
  #isForeignComment(c: string | undefined): boolean {
    const next = this.#text[this.#offset + 1];
    return c === '/' ? next === '/' : c === '#' && next !== undefined && ' \t!\n'.includes(next);
  }

  #advance(count: number): void {
    for (let i = 0; i < count; i++) {
      if (this.#text[this.#offset++] === '\n') {
        this.#line++;
        this.#column = 1;
      } else this.#column++;
    }
  }

  #handleEndOfInput(expected: string): never {
    if (!this.#final) throw new EdnNeedsMore();
    return this.fail(
      'the file ends in the middle of an EDN value',
      expected,
      'The file may be truncated. Record it again, or close the open brackets.',
    );
  }
}
