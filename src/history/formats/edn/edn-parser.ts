// The edn-data package is not used, because it rounds 64-bit integers and returns null for
// malformed input.
import { canonicalJson } from '../../canonical-json.ts';
import { characterOf, stringOf } from './edn-text.ts';
import { exactNumber, digitsEnd, integerOf } from '../exact-number.ts';
import { HistoryError } from '../../history-error.ts';
import { checkLength, DEEPEST, refuseDepth } from '../../limits.ts';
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
const SYMBOLIC: Readonly<Record<string, number>> = { NaN, Inf: Infinity, '-Inf': -Infinity };

/**
 * A streaming parser for Jepsen's EDN. Keywords and symbols become strings, maps become objects,
 * `nil` becomes null, and tags are dropped. Vectors, lists and sets become arrays, with sets sorted
 * so that equal sets compare equal. Numbers that a double cannot hold stay exact.
 */
export class EdnParser {
  #text = '';
  #at = 0;
  #line = 1;
  #column = 1;
  #final = false;
  #depth = 0;
  /**
   * The buffer length at which an incomplete form is parsed again. Doubling it keeps the total time
   * linear.
   */
  #enough = 0;
  readonly #file: string | undefined;
  /** The source positions of event maps that are nested in other forms. */
  readonly #places = new WeakMap<object, { readonly line: number; readonly column: number }>();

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
  placeOf(event: object): { readonly line: number; readonly column: number } | undefined {
    return this.#places.get(event);
  }

  /** The line number at which the next chunk will start. */
  get lineOfNext(): number {
    return this.#line + this.#text.slice(this.#at).split('\n').length - 1;
  }

  /**
   * Appends a chunk and discards the text that was already parsed. `final` marks the last chunk.
   */
  push(text: string, final: boolean): void {
    this.#text = this.#text.slice(this.#at) + text;
    this.#at = 0;
    this.#final = final;
  }

  /** Whether enough text is buffered to try parsing again. */
  get ready(): boolean {
    return this.#final || this.#text.length - this.#at >= this.#enough;
  }

  /**
   * Skips whitespace and comments, and returns the next character without consuming it. Returns
   * undefined at the end.
   */
  peek(): string | undefined {
    this.#whole(() => {
      this.#space();
    });
    return this.#text[this.#at];
  }

  /** Returns the text that has not been parsed. */
  rest(): string {
    return this.#text.slice(this.#at);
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
    const end = this.#text.indexOf('\n', this.#at);
    if (end < 0 && !this.#final) throw new EdnNeedsMore();
    this.#advance((end < 0 ? this.#text.length : end) - this.#at);
  }

  /**
   * Parses one form.
   * @throws EdnNeedsMore if the form is incomplete. No input is consumed in that case.
   * @throws HistoryError with the line and column if the form is malformed.
   */
  form(): unknown {
    return this.#whole(() => this.#form());
  }

  /** Runs `read`, and restores the position if it needs more input. */
  #whole<T>(read: () => T): T {
    const [at, line, column] = [this.#at, this.#line, this.#column];
    this.#depth = 0;
    this.#enough = 0;
    try {
      return read();
    } catch (error) {
      if (error instanceof EdnNeedsMore) {
        [this.#at, this.#line, this.#column] = [at, line, column];
        const length = this.#text.length - at;
        checkLength(length, { file: this.#file, line, column });
        this.#enough = 2 * length;
      }
      throw error;
    }
  }

  /** Throws a HistoryError at the current position. */
  refuse(problem: string, expected: string, fix: string): never {
    throw new HistoryError(
      { file: this.#file, line: this.#line, column: this.#column },
      problem,
      expected,
      fix,
    );
  }

  #form(): unknown {
    if (++this.#depth > DEEPEST)
      refuseDepth({ file: this.#file, line: this.#line, column: this.#column });
    const form = this.#anyForm();
    this.#depth--;
    return form;
  }

  #anyForm(): unknown {
    this.#space();
    const c = this.#text[this.#at];
    if (c === undefined) return this.#ended('an EDN value');
    if (c === '{') return this.#map();
    if (c === '[') return this.#sequence(']');
    if (c === '(') return this.#sequence(')');
    if (c === '"') return this.#string();
    if (c === '#') return this.#dispatch();
    if (c === '\\') return this.#character();
    if (')]}'.includes(c))
      this.refuse(
        `unexpected "${c}"`,
        'an EDN value',
        'Remove it, or add the matching opening bracket.',
      );
    return this.#atom();
  }

  #sequence(close: string): unknown[] {
    const items: unknown[] = [];
    this.#advance(1);
    for (;;) {
      if (this.#depth < DEEPEST) this.#integers(items);
      this.#space();
      const c = this.#text[this.#at];
      if (c === undefined) return this.#ended(`"${close}"`);
      if (c === close) {
        this.#advance(1);
        return items;
      }
      items.push(this.#form());
    }
  }

  #map(namespace = ''): Record<string, unknown> {
    const place = { line: this.#line, column: this.#column };
    const items = this.#sequence('}');
    if (items.length % 2 === 1)
      this.refuse('a map with a key but no value', 'a value for every key', 'Add the value.');
    const map: Record<string, unknown> = {};
    const prefix = namespace === '' ? '' : `${namespace}/`;
    for (let i = 0; i < items.length; i += 2) {
      const key = items[i];
      const name = typeof key === 'string' ? key : canonicalJson(key);
      setField(map, name.includes('/') ? name : prefix + name, items[i + 1]);
    }
    if (this.#depth > 1 && ('type' in map || 'op/type' in map)) this.#places.set(map, place);
    return map;
  }

  #dispatch(): unknown {
    const next = this.#text[this.#at + 1];
    if (next === undefined) return this.#ended('an EDN value after "#"');
    if (next === '{') {
      this.#advance(1);
      return this.#set();
    }
    this.#advance(1);
    if (next === '#') {
      this.#advance(1);
      const name = this.#token();
      const value = SYMBOLIC[name];
      return (
        value ??
        this.refuse(`##${name} is not a number`, '##NaN, ##Inf or ##-Inf', 'Correct the value.')
      );
    }
    const tag = this.#token();
    // `#:user{:name 1}` means `{:user/name 1}`. Any other tag only names a type and is ignored.
    if (tag.startsWith(':') && this.#text[this.#at] === '{')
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
    const start = this.#at;
    let end = start + 1;
    for (;;) {
      const c = this.#text[end];
      if (c === undefined) return this.#ended('the closing quote of a string');
      if (c === '"') break;
      end += c === '\\' ? 2 : 1;
    }
    const literal = this.#text.slice(start, end + 1);
    this.#advance(literal.length);
    return (
      stringOf(literal.slice(1, -1)) ??
      this.refuse('a string with an unknown escape', 'a valid string', 'Correct the string.')
    );
  }

  #character(): string {
    this.#advance(1);
    const token = this.#text[this.#at] === undefined ? '' : this.#token(1);
    return (
      characterOf(token) ??
      this.refuse(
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
    let at = this.#at;
    for (;;) {
      const start = text[at] === ' ' ? at + 1 : at;
      const end = digitsEnd(text, start);
      if (end === start || end === text.length || !isDelimiter(text.charCodeAt(end))) break;
      items.push(integerOf(text, start, end));
      at = end;
    }
    this.#column += at - this.#at;
    this.#at = at;
  }

  #atom(): unknown {
    const [line, column] = [this.#line, this.#column];
    const token = this.#token();
    if (token === 'nil') return null;
    if (token === 'true') return true;
    if (token === 'false') return false;
    if (token.startsWith(':') && token.length > 1) return token.slice(1);
    if (/^[+-]?\d+N?$/.test(token) || /^[+-]?\d+(\.\d*)?([eE][+-]?\d+)?M?$/.test(token))
      return exactNumber(token.replace(/^\+|[NM]$/g, ''));
    if (/^[+-]?\d+\/\d+$/.test(token) || /^[\p{L}*!_?$%&=<>./+|-]/u.test(token)) return token;
    [this.#line, this.#column] = [line, column];
    return this.refuse(
      `"${token}" is not valid EDN`,
      'nil, a number, a :keyword or a string',
      'Correct the value.',
    );
  }

  #token(atLeast = 0): string {
    let end = this.#at + atLeast;
    while (end < this.#text.length && !isDelimiter(this.#text.charCodeAt(end))) end++;
    if (end >= this.#text.length && !this.#final) throw new EdnNeedsMore();
    const token = this.#text.slice(this.#at, end);
    this.#advance(token.length);
    return token;
  }

  #space(): void {
    for (;;) {
      const c = this.#text[this.#at];
      if (c === ';' || this.#isForeignComment(c)) {
        const end = this.#text.indexOf('\n', this.#at);
        if (end < 0 && !this.#final) throw new EdnNeedsMore();
        this.#advance((end < 0 ? this.#text.length : end) - this.#at);
      } else if (c === '#' && this.#text[this.#at + 1] === '_') {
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
    const next = this.#text[this.#at + 1];
    return c === '/' ? next === '/' : c === '#' && next !== undefined && ' \t!\n'.includes(next);
  }

  #advance(count: number): void {
    for (let i = 0; i < count; i++) {
      if (this.#text[this.#at++] === '\n') {
        this.#line++;
        this.#column = 1;
      } else this.#column++;
    }
  }

  #ended(expected: string): never {
    if (!this.#final) throw new EdnNeedsMore();
    return this.refuse(
      'the file ends in the middle of an EDN value',
      expected,
      'The file may be truncated. Record it again, or close the open brackets.',
    );
  }
}
