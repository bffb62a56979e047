import type { Operators } from './operators.ts';
import type { LuaValue } from './value.ts';

const OPEN = -1;
const POSITION = -2;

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
      if (capture.length === POSITION) return capture.start + 1;
      return this.#text.slice(capture.start, capture.start + capture.length);
    });
  }

  #match(textIndex: number, patternIndex: number): number {
    const pattern = this.#pattern;
    if (patternIndex === pattern.length) return textIndex;
    const char = pattern[patternIndex];
    if (char === '(') {
      const isPosition = pattern[patternIndex + 1] === ')';
      return this.#begin(
        textIndex,
        patternIndex + (isPosition ? 2 : 1),
        isPosition ? POSITION : OPEN,
      );
    }
    if (char === ')') return this.#end(textIndex, patternIndex + 1);
    if (char === '$' && patternIndex + 1 === pattern.length)
      return textIndex === this.#text.length ? textIndex : -1;
    if (char === '%') {
      const next = pattern[patternIndex + 1] ?? '';
      if (next === 'b') return this.#balanced(textIndex, patternIndex + 2);
      if (next === 'f') return this.#frontier(textIndex, patternIndex + 2);
      if (/\d/.test(next))
        return this.#backReference(textIndex, patternIndex + 2, Number(next) - 1);
    }
    return this.#repeated(textIndex, patternIndex, this.#itemEnd(patternIndex));
  }

  #begin(textIndex: number, patternIndex: number, length: number): number {
    this.captures.push({ start: textIndex, length });
    const end = this.#match(textIndex, patternIndex);
    if (end < 0) this.captures.pop();
    return end;
  }

  #end(textIndex: number, patternIndex: number): number {
    const capture = this.captures.findLast(({ length }) => length === OPEN);
    if (capture === undefined) return this.#lua.fail('invalid pattern capture');
    capture.length = textIndex - capture.start;
    const end = this.#match(textIndex, patternIndex);
    if (end < 0) capture.length = OPEN;
    return end;
  }

  #balanced(textIndex: number, patternIndex: number): number {
    const [opens, closes] = [this.#pattern[patternIndex], this.#pattern[patternIndex + 1]];
    if (closes === undefined) return this.#lua.fail('unbalanced pattern');
    if (this.#text[textIndex] !== opens) return -1;
    for (let depth = 1, next = textIndex + 1; next < this.#text.length; next += 1) {
      if (this.#text[next] === closes) {
        depth -= 1;
        if (depth === 0) return this.#match(next + 1, patternIndex + 2);
      } else if (this.#text[next] === opens) depth += 1;
    }
    return -1;
  }

  #frontier(textIndex: number, patternIndex: number): number {
    if (this.#pattern[patternIndex] !== '[')
      return this.#lua.fail("missing '[' after '%f' in pattern");
    const end = this.#itemEnd(patternIndex);
    const isIn = (char: string): boolean => this.#inSet(char, patternIndex, end - 1);
    const [before, next] = [this.#text[textIndex - 1] ?? '\0', this.#text[textIndex] ?? '\0'];
    return !isIn(before) && isIn(next) ? this.#match(textIndex, end) : -1;
  }

  #backReference(textIndex: number, patternIndex: number, index: number): number {
    const capture = this.captures[index];
    if (capture === undefined || capture.length === OPEN)
      return this.#lua.fail('invalid capture index');
    const text = this.#text.slice(capture.start, capture.start + capture.length);
    return this.#text.startsWith(text, textIndex)
      ? this.#match(textIndex + text.length, patternIndex)
      : -1;
  }

  #repeated(textIndex: number, patternIndex: number, end: number): number {
    const matches = (index: number): boolean =>
      index < this.#text.length && this.#matchesItem(this.#text[index]!, patternIndex, end);
    switch (this.#pattern[end] ?? '') {
      case '?': {
        const with_ = matches(textIndex) ? this.#match(textIndex + 1, end + 1) : -1;
        return with_ >= 0 ? with_ : this.#match(textIndex, end + 1);
      }
      case '+':
        return matches(textIndex) ? this.#matchGreedy(textIndex + 1, end, matches) : -1;
      case '*':
        return this.#matchGreedy(textIndex, end, matches);
      case '-':
        for (let next = textIndex; ; next += 1) {
          const found = this.#match(next, end + 1);
          if (found >= 0) return found;
          if (!matches(next)) return -1;
        }
      default:
        return matches(textIndex) ? this.#match(textIndex + 1, end) : -1;
    }
  }

  #matchGreedy(textIndex: number, end: number, matches: (index: number) => boolean): number {
    let last = textIndex;
    while (matches(last)) last += 1;
    for (; last >= textIndex; last -= 1) {
      const found = this.#match(last, end + 1);
      if (found >= 0) return found;
    }
    return -1;
  }

  /** Returns the pattern index after a single character, class or set. */
  #itemEnd(patternIndex: number): number {
    const pattern = this.#pattern;
    if (pattern[patternIndex] === '%') {
      if (patternIndex + 1 === pattern.length)
        return this.#lua.fail("malformed pattern (ends with '%')");
      return patternIndex + 2;
    }
    if (pattern[patternIndex] !== '[') return patternIndex + 1;
    let end = patternIndex + (pattern[patternIndex + 1] === '^' ? 2 : 1);
    do {
      if (end >= pattern.length) return this.#lua.fail("malformed pattern (missing ']')");
      end += pattern[end] === '%' ? 2 : 1;
    } while (pattern[end] !== ']');
    return end + 1;
  }

  #matchesItem(char: string, patternIndex: number, end: number): boolean {
    const item = this.#pattern[patternIndex]!;
    if (item === '.') return true;
    if (item === '%') return isOfClass(char, this.#pattern[patternIndex + 1]!);
    return item === '[' ? this.#inSet(char, patternIndex, end - 1) : item === char;
  }

  /** `last` is the index of the closing bracket. */
  #inSet(char: string, patternIndex: number, last: number): boolean {
    const pattern = this.#pattern;
    const isNegated = pattern[patternIndex + 1] === '^';
    for (let textIndex = patternIndex + (isNegated ? 2 : 1); textIndex < last; textIndex += 1) {
      if (pattern[textIndex] === '%') {
        textIndex += 1;
        if (isOfClass(char, pattern[textIndex]!)) return !isNegated;
      } else if (pattern[textIndex + 1] === '-' && textIndex + 2 < last) {
        if (pattern[textIndex]! <= char && char <= pattern[textIndex + 2]!) return !isNegated;
        textIndex += 2;
      } else if (pattern[textIndex] === char) return !isNegated;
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
