import type { Operators } from './operators.ts';
import type { LuaValue } from './value.ts';

const OPEN = -1;
const PLACE = -2;

interface Capture {
  readonly start: number;
  /** The length, {@link OPEN} for an unfinished capture, or {@link POSITION} for `()`. */
  length: number;
}

const CLASSES: Readonly<Record<string, RegExp>> = {
  a: /[A-Za-z]/,
  c: /[\0-\x1f\x7f]/,
  d: /\d/,
  l: /[a-z]/,
  p: /[!-/:-@[-`{-~]/,
  s: /[ \t-\r]/,
  u: /[A-Z]/,
  w: /[A-Za-z0-9]/,
  x: /[\dA-Fa-f]/,
  z: /\0/,
};

/** Matches a Lua pattern, following `lstrlib.c`. */
export class Matcher {
  readonly #text: string;
  readonly #pattern: string;
  readonly #lua: Operators;
  captures: Capture[] = [];

  constructor(text: string, pattern: string, lua: Operators) {
    this.#text = text;
    this.#pattern = pattern;
    this.#lua = lua;
  }

  /** Returns the end of a match that starts at `from`, or -1. */
  at(from: number, patternFrom: number): number {
    this.captures = [];
    return this.#match(from, patternFrom);
  }

  /** Returns the captures, or the whole match if the pattern has none. */
  values(start: number, end: number): LuaValue[] {
    if (this.captures.length === 0) return [this.#text.slice(start, end)];
    return this.captures.map((capture) => {
      if (capture.length === OPEN) return this.#lua.fail('unfinished capture');
      if (capture.length === PLACE) return capture.start + 1;
      return this.#text.slice(capture.start, capture.start + capture.length);
    });
  }

  #match(at: number, place: number): number {
    const pattern = this.#pattern;
    if (place === pattern.length) return at;
    const char = pattern[place];
    if (char === '(') {
      const isPlace = pattern[place + 1] === ')';
      return this.#begin(at, place + (isPlace ? 2 : 1), isPlace ? PLACE : OPEN);
    }
    if (char === ')') return this.#end(at, place + 1);
    if (char === '$' && place + 1 === pattern.length) return at === this.#text.length ? at : -1;
    if (char === '%') {
      const next = pattern[place + 1] ?? '';
      if (next === 'b') return this.#balanced(at, place + 2);
      if (next === 'f') return this.#frontier(at, place + 2);
      if (/\d/.test(next)) return this.#again(at, place + 2, Number(next) - 1);
    }
    return this.#repeated(at, place, this.#itemEnd(place));
  }

  #begin(at: number, place: number, length: number): number {
    this.captures.push({ start: at, length });
    const end = this.#match(at, place);
    if (end < 0) this.captures.pop();
    return end;
  }

  #end(at: number, place: number): number {
    const capture = this.captures.findLast(({ length }) => length === OPEN);
    if (capture === undefined) return this.#lua.fail('invalid pattern capture');
    capture.length = at - capture.start;
    const end = this.#match(at, place);
    if (end < 0) capture.length = OPEN;
    return end;
  }

  #balanced(at: number, place: number): number {
    const [opens, closes] = [this.#pattern[place], this.#pattern[place + 1]];
    if (closes === undefined) return this.#lua.fail('unbalanced pattern');
    if (this.#text[at] !== opens) return -1;
    for (let depth = 1, next = at + 1; next < this.#text.length; next += 1) {
      if (this.#text[next] === closes) {
        depth -= 1;
        if (depth === 0) return this.#match(next + 1, place + 2);
      } else if (this.#text[next] === opens) depth += 1;
    }
    return -1;
  }

  #frontier(at: number, place: number): number {
    if (this.#pattern[place] !== '[') return this.#lua.fail("missing '[' after '%f' in pattern");
    const end = this.#itemEnd(place);
    const isIn = (char: string): boolean => this.#inSet(char, place, end - 1);
    const [before, next] = [this.#text[at - 1] ?? '\0', this.#text[at] ?? '\0'];
    return !isIn(before) && isIn(next) ? this.#match(at, end) : -1;
  }

  #again(at: number, place: number, index: number): number {
    const capture = this.captures[index];
    if (capture === undefined || capture.length === OPEN)
      return this.#lua.fail('invalid capture index');
    const text = this.#text.slice(capture.start, capture.start + capture.length);
    return this.#text.startsWith(text, at) ? this.#match(at + text.length, place) : -1;
  }

  #repeated(at: number, place: number, end: number): number {
    const fits = (index: number): boolean =>
      index < this.#text.length && this.#fits(this.#text[index]!, place, end);
    switch (this.#pattern[end] ?? '') {
      case '?': {
        const with_ = fits(at) ? this.#match(at + 1, end + 1) : -1;
        return with_ >= 0 ? with_ : this.#match(at, end + 1);
      }
      case '+':
        return fits(at) ? this.#most(at + 1, end, fits) : -1;
      case '*':
        return this.#most(at, end, fits);
      case '-':
        for (let next = at; ; next += 1) {
          const found = this.#match(next, end + 1);
          if (found >= 0) return found;
          if (!fits(next)) return -1;
        }
      default:
        return fits(at) ? this.#match(at + 1, end) : -1;
    }
  }

  #most(at: number, end: number, fits: (index: number) => boolean): number {
    let last = at;
    while (fits(last)) last += 1;
    for (; last >= at; last -= 1) {
      const found = this.#match(last, end + 1);
      if (found >= 0) return found;
    }
    return -1;
  }

  /** Returns the pattern index after a single character, class or set. */
  #itemEnd(place: number): number {
    const pattern = this.#pattern;
    if (pattern[place] === '%') {
      if (place + 1 === pattern.length) return this.#lua.fail("malformed pattern (ends with '%')");
      return place + 2;
    }
    if (pattern[place] !== '[') return place + 1;
    let end = place + (pattern[place + 1] === '^' ? 2 : 1);
    do {
      if (end >= pattern.length) return this.#lua.fail("malformed pattern (missing ']')");
      end += pattern[end] === '%' ? 2 : 1;
    } while (pattern[end] !== ']');
    return end + 1;
  }

  #fits(char: string, place: number, end: number): boolean {
    const item = this.#pattern[place]!;
    if (item === '.') return true;
    if (item === '%') return isOfClass(char, this.#pattern[place + 1]!);
    return item === '[' ? this.#inSet(char, place, end - 1) : item === char;
  }

  /** `last` is the index of the closing bracket. */
  #inSet(char: string, place: number, last: number): boolean {
    const pattern = this.#pattern;
    const isNegated = pattern[place + 1] === '^';
    for (let at = place + (isNegated ? 2 : 1); at < last; at += 1) {
      if (pattern[at] === '%') {
        at += 1;
        if (isOfClass(char, pattern[at]!)) return !isNegated;
      } else if (pattern[at + 1] === '-' && at + 2 < last) {
        if (pattern[at]! <= char && char <= pattern[at + 2]!) return !isNegated;
        at += 2;
      } else if (pattern[at] === char) return !isNegated;
    }
    return isNegated;
  }
}

/**
 * An upper-case class is the complement of its lower-case form. Any other character matches itself.
 */
function isOfClass(char: string, name: string): boolean {
  const known = CLASSES[name.toLowerCase()];
  if (known === undefined) return char === name;
  return known.test(char) === (name === name.toLowerCase());
}
