import { basename } from 'node:path';

const WORD =
  /\s*(?:(?!\d>)((?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s"'\\;&|<>])+)|(\d?[;&|<>]+)|(\S))/gsy;
const PIECE = /"((?:\\.|[^"\\])*)"|'([^']*)'|\\(.)/gs;

/** The words of a command line up to its first shell operator. */
export interface Words {
  readonly words: readonly string[];
  /** The text from the operator on, such as `&& npm start`, or an empty string. */
  readonly rest: string;
}

/** Unlike a shell, Compose knows `\n` and `\t`, and drops any backslash in double quotes. */
type Dialect = 'shell' | 'compose';

/** Splits a command without expanding it. Returns null if a quote is not closed. */
export function splitWords(text: string, dialect: Dialect = 'shell'): Words | null {
  const words: string[] = [];
  for (const { 1: word, 2: operator, index } of text.matchAll(WORD)) {
    if (operator !== undefined) return { words, rest: text.slice(index).trim() };
    if (word === undefined) return null;
    if (word !== '\\\n') words.push(unquote(word, dialect));
  }
  return { words, rest: '' };
}

function unquote(word: string, dialect: Dialect): string {
  return word.replaceAll(PIECE, (piece, double?: string, single?: string, escaped?: string) => {
    if (dialect === 'compose') return single ?? (double ?? piece).replaceAll(/\\(.)/gs, unescape);
    return double?.replaceAll(/\\(["\\])/g, '$1') ?? single ?? escaped!;
  });
}

function unescape(_escape: string, letter: string): string {
  return letter === 'n' ? '\n' : letter === 't' ? '\t' : letter;
}

/** Returns the script of `sh -c SCRIPT`, or null for any other command. */
export function getShellScript([program = '', ...rest]: readonly string[]): string | null {
  const at = rest.findIndex((word) => /^-[a-z]*c[a-z]*$/.test(word));
  return /^(ba|a|da|z)?sh$/.test(basename(program)) && at >= 0 ? (rest[at + 1] ?? null) : null;
}
