// Not edn-data: it rounds 64-bit integers, and returns null for malformed input without an error.
import { canonicalJson } from '../../canonical-json.ts';
import { characterOf, stringOf } from './edn-text.ts';
import { exactNumber, digitsEnd, integerOf } from '../exact-number.ts';
import { HistoryError } from '../../history-error.ts';
import { checkLength, DEEPEST, refuseDepth } from '../../limits.ts';
import { setField } from '../set-field.ts';

/** Thrown by {@link EdnParser.form} when the text ends inside a form and more may come. */
export class EdnNeedsMore extends Error {}

/** 1 for the code of each character that ends a token. */
const DELIMITERS = Uint8Array.from({ length: 0x80 }, (_, code) =>
  Number(' \t\r\n,()[]{}";'.includes(String.fromCharCode(code))),
);
const isDelimiter = (code: number): boolean => code < 0x80 && DELIMITERS[code] === 1;
const SYMBOLIC: Readonly<Record<string, number>> = { NaN, Inf: Infinity, '-Inf': -Infinity };

/**
 * A reader for Jepsen's EDN, one form at a time. Keywords and symbols become their bare names, vectors, lists and sets become
 * arrays (a set in an order of its own: equal sets are equal), maps become objects, tagged elements become the element, `nil`
 * becomes null; numbers that no double holds stay exact.
 */
export class EdnParser {
  #text = '';
  #at = 0;
  #line = 1;
  #column = 1;
  #final = false;
  #depth = 0;
  /** A form that was cut off is read again once there is twice as much of it, so that a long one costs no squares. */
  #enough = 0;
  readonly #file: string | undefined;
  /** Where events inside of other forms began. */
  readonly #places = new WeakMap<object, { readonly line: number; readonly column: number }>();

  /** `line` and `column` are the place where the text begins. */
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

  /** Where a map of an event began that {@link form} returned inside of another form. */
  placeOf(event: object): { readonly line: number; readonly column: number } | undefined {
    return this.#places.get(event);
  }

  /** The line of what {@link push} will bring. */
  get lineOfNext(): number {
    return this.#line + this.#text.slice(this.#at).split('\n').length - 1;
  }

  /** Adds text; `final` says that nothing follows. What was read already is forgotten. */
  push(text: string, final: boolean): void {
    this.#text = this.#text.slice(this.#at) + text;
    this.#at = 0;
    this.#final = final;
  }

  /** Whether it is worth while to go on reading. */
  get ready(): boolean {
    return this.#final || this.#text.length - this.#at >= this.#enough;
  }

  /** The next character that is neither space nor comment, without taking it; undefined at the end. */
  peek(): string | undefined {
    this.#whole(() => {
      this.#space();
    });
    return this.#text[this.#at];
  }

  /** What was not read yet. */
  rest(): string {
    return this.#text.slice(this.#at);
  }

  /** Takes the bracket that {@link peek} showed. */
  skip(): void {
    this.#advance(1);
  }

  /** Takes the rest of the line. @throws EdnNeedsMore */
  skipLine(): void {
    const end = this.#text.indexOf('\n', this.#at);
    if (end < 0 && !this.#final) throw new EdnNeedsMore();
    this.#advance((end < 0 ? this.#text.length : end) - this.#at);
  }

  /** Reads one form. @throws EdnNeedsMore without having taken anything; HistoryError with line and column. */
  form(): unknown {
    return this.#whole(() => this.#form());
  }

  /** Reads all of something, or takes nothing. */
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

  /** The text ended inside a form, or something else was expected here. */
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
    if (c === undefined) return this.#ended('a form');
    if (c === '{') return this.#map();
    if (c === '[') return this.#sequence(']');
    if (c === '(') return this.#sequence(')');
    if (c === '"') return this.#string();
    if (c === '#') return this.#dispatch();
    if (c === '\\') return this.#character();
    if (')]}'.includes(c))
      this.refuse(`unexpected "${c}"`, 'a form', 'Remove it, or add the bracket that opens it.');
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
      this.refuse('a map with a key but no value', 'an even number of forms', 'Add the value.');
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
    if (next === undefined) return this.#ended('a form after "#"');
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
        value ?? this.refuse(`##${name} is no number`, '##NaN, ##Inf or ##-Inf', 'Correct it.')
      );
    }
    const tag = this.#token();
    // `#:user{:name 1}` is {:user/name 1}; any other tag says only what made the element.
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
      this.refuse(`\\${token} is no character`, '\\a, \\newline or \\u0041', 'Correct it.')
    );
  }

  /** Takes the plain small integers that stand next in a sequence: the lists that were read are most of a long history. */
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
      `"${token}" is no EDN`,
      'nil, a number, a :keyword or a string',
      'Correct it.',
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

  /** `//`, `# ` and `#!`: what people write above a history in any format. */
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
      'the file ends in the middle of a form',
      expected,
      'Is the file truncated? Write it again, or close the open brackets.',
    );
  }
}
