// Parses the part of the POSIX shell language that start commands and entrypoint scripts use.
// Not `unbash`: this grammar is exactly what shell.ts can evaluate, and it loads four times as fast.

import { getLine, ProjectError } from '../files/index.ts';

export type WordPart = { readonly isQuoted: boolean } & (
  | { readonly kind: 'text'; readonly text: string }
  | {
      readonly kind: 'variable';
      readonly name: string;
      readonly operator: string;
      readonly word: Word;
    }
  | { readonly kind: 'output'; readonly command: ShellNode }
);
export type Word = readonly WordPart[];

export type ShellNode =
  | { readonly kind: 'simple'; readonly words: readonly Word[]; readonly line: number }
  | { readonly kind: 'list'; readonly items: readonly ShellNode[] }
  | { readonly kind: '&&' | '||' | '|'; readonly left: ShellNode; readonly right: ShellNode }
  | { readonly kind: 'not' | 'subshell'; readonly body: ShellNode }
  | { readonly kind: 'while'; readonly test: ShellNode; readonly body: ShellNode }
  | {
      readonly kind: 'if';
      readonly test: ShellNode;
      readonly body: ShellNode;
      readonly otherwise: ShellNode;
    };

export const SIMPLIFY = 'Set `command` to the Node.js programs that it starts, joined with &&.';

const BLANK = /(?:[ \t]|\\\n)*(?:#.*)?/y;
const LIST_END = /\)|$|(?:then|elif|else|fi|do|done|\})(?=[\s;&|)]|$)/y;
const KEYWORD = /(?:if|while|until|for|case|function|[{!])(?=\s)/y;
/** All output goes to the service's log, so these redirections change nothing. */
const LOG_REDIRECTION =
  /[12&]?>>?[ \t]*(?:&[12]|\/dev\/(?:null|stdout|stderr))|<[ \t]*\/dev\/null/y;
const NAME = /[A-Za-z_]\w*|[\d@*#]/y;

/** @param locate Returns the place of a line, for errors. */
export function parseShell(text: string, locate: (line: number) => string | undefined): ShellNode {
  return new ShellParser(text, locate).parse();
}

class ShellParser {
  readonly #text: string;
  readonly #locate: (line: number) => string | undefined;
  #at = 0;

  constructor(text: string, locate: (line: number) => string | undefined) {
    this.#text = text;
    this.#locate = locate;
  }

  parse(): ShellNode {
    const list = this.#list();
    if (this.#at < this.#text.length) this.#failAtToken();
    return list;
  }

  #peek(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    return pattern.exec(this.#text)?.[0];
  }

  #take(pattern: RegExp): string | undefined {
    const found = this.#peek(pattern);
    this.#at += found?.length ?? 0;
    return found;
  }

  /** Takes the next token if it matches, ignoring blanks and comments before it. */
  #token(pattern: RegExp): string | undefined {
    this.#take(BLANK);
    return this.#take(pattern);
  }

  #fail(message: string, fix: string, at = this.#at): never {
    throw new ProjectError(message, fix, this.#locate(getLine(this.#text, at)));
  }

  #failAtToken(): never {
    const token = this.#peek(/\S+/y);
    const found = token === undefined ? 'end of the command' : `"${token}"`;
    this.#fail(`unexpected ${found}`, 'Correct the shell syntax.');
  }

  #reject(feature: string, fix = SIMPLIFY): never {
    this.#fail(`${feature} is not supported in a command`, fix);
  }

  #skipLines(): void {
    while (this.#token(/\n/y) !== undefined);
  }

  #list(): ShellNode {
    const items: ShellNode[] = [];
    this.#skipLines();
    while (this.#peek(LIST_END) === undefined) {
      items.push(this.#andOr());
      if (this.#token(/&/y) !== undefined)
        this.#reject('a background job (&)', 'Define one service for each program.');
      if (this.#token(/[;\n]/y) === undefined) break;
      this.#skipLines();
    }
    return { kind: 'list', items };
  }

  #listUntil(end: string): ShellNode {
    const list = this.#list();
    if (this.#peek(LIST_END) !== end) this.#fail(`expected "${end}"`, 'Correct the shell syntax.');
    this.#at += end.length;
    return list;
  }

  #andOr(): ShellNode {
    let left = this.#pipeline();
    for (let kind; (kind = this.#token(/&&|\|\|/y)) !== undefined;) {
      this.#skipLines();
      left = { kind: kind as '&&' | '||', left, right: this.#pipeline() };
    }
    return left;
  }

  #pipeline(): ShellNode {
    let left = this.#command();
    while (this.#token(/\|(?!\|)/y) !== undefined) {
      this.#skipLines();
      left = { kind: '|', left, right: this.#command() };
    }
    return left;
  }

  #command(): ShellNode {
    if (this.#token(/\(/y) !== undefined) return { kind: 'subshell', body: this.#listUntil(')') };
    const keyword = this.#token(KEYWORD);
    switch (keyword) {
      case undefined:
        return this.#simple();
      case '!':
        return { kind: 'not', body: this.#pipeline() };
      case '{':
        return this.#listUntil('}');
      case 'if':
        return this.#if();
      case 'while':
      case 'until': {
        const body = this.#listUntil('do');
        const test: ShellNode = keyword === 'while' ? body : { kind: 'not', body };
        return { kind: 'while', test, body: this.#listUntil('done') };
      }
      default:
        return this.#reject(`"${keyword}"`);
    }
  }

  #if(): ShellNode {
    const test = this.#listUntil('then');
    const body = this.#list();
    if (this.#token(/elif/y) !== undefined)
      return { kind: 'if', test, body, otherwise: this.#if() };
    this.#token(/else/y);
    return { kind: 'if', test, body, otherwise: this.#listUntil('fi') };
  }

  #simple(): ShellNode {
    const line = getLine(this.#text, this.#at);
    const words: Word[] = [];
    for (;;) {
      if (this.#token(LOG_REDIRECTION) !== undefined) continue;
      if (this.#peek(/[\d&]?[<>]/y) !== undefined)
        this.#reject('a redirection to or from a file', 'Remove it: output goes to the log.');
      if (this.#peek(/\(\s*\)/y) !== undefined) this.#reject('a shell function');
      const word = this.#word(/[\s;&|()<>]|$/y, false);
      if (word.length === 0) break;
      words.push(word);
    }
    if (words.length === 0) this.#failAtToken();
    return { kind: 'simple', words, line };
  }

  #word(end: RegExp, isQuoted: boolean): Word {
    const parts: WordPart[] = [];
    while (this.#peek(end) === undefined) parts.push(...this.#parts(isQuoted));
    return parts;
  }

  #enclosed(closer: string, end: RegExp, isQuoted: boolean): Word {
    const start = this.#at;
    const word = this.#word(end, isQuoted);
    if (!this.#text.startsWith(closer, this.#at))
      this.#fail(`the closing ${closer} is missing`, 'Add it.', start);
    this.#at += 1;
    return word;
  }

  #parts(isQuoted: boolean): Word {
    const toText = (text: string, isLiteral = true): Word => [
      { kind: 'text', text, isQuoted: isLiteral },
    ];
    if (this.#take(/\\\n/y) !== undefined) return [];
    const escaped = this.#take(isQuoted ? /\\["$`\\]/y : /\\./y);
    if (escaped !== undefined) return toText(escaped.slice(1));
    if (!isQuoted && this.#peek(/'/y) !== undefined) {
      const text = this.#take(/'[^']*'/y) ?? this.#fail("the closing ' is missing", 'Add it.');
      return toText(text.slice(1, -1));
    }
    if (this.#take(/"/y) !== undefined) {
      const word = this.#enclosed('"', /"|$/y, true);
      return word.length === 0 ? toText('') : word;
    }
    const special = this.#peek(/`|\$\(\(|\$[?$!]/y);
    if (special !== undefined) this.#reject(`"${special}"`);
    if (this.#take(/\$\(/y) !== undefined)
      return [{ kind: 'output', command: this.#listUntil(')'), isQuoted }];
    if (this.#take(/\$\{/y) !== undefined) {
      const name = this.#take(NAME) ?? '';
      const operator = this.#take(/:?[-=+?]|(?=\}|$)/y);
      if (name === '' || operator === undefined) this.#reject('this form of ${...}');
      const word = this.#enclosed('}', /\}|$/y, isQuoted);
      return [{ kind: 'variable', name, operator, word, isQuoted }];
    }
    if (this.#take(/\$(?=[\w@*#])/y) !== undefined)
      return [{ kind: 'variable', name: this.#take(NAME)!, operator: '', word: [], isQuoted }];
    return toText(this.#take(/\w+=?|[^]/y)!, isQuoted);
  }
}
