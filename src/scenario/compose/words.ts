import { basename } from 'node:path';

const WORD = /\s*(?:((?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s"'\\;&|<>])+)|([;&|<>]+)|(\S))/gsy;
const PIECE = /"((?:\\.|[^"\\])*)"|'([^']*)'|\\(.)/gs;

/** The words of a command line up to its first shell operator. */
export interface Words {
  readonly words: readonly string[];
  /** The text from the operator on, such as `&& npm start`, or an empty string. */
  readonly rest: string;
}

/** Splits a command as Compose does, without a shell. Returns null if a quote is not closed. */
export function splitWords(text: string): Words | null {
  const words: string[] = [];
  for (const { 1: word, 2: operator, index } of text.matchAll(WORD)) {
    if (operator !== undefined) return { words, rest: text.slice(index).trim() };
    if (word === undefined) return null;
    if (word !== '\\\n') words.push(unquote(word));
  }
  return { words, rest: '' };
}

function unquote(word: string): string {
  return word.replaceAll(
    PIECE,
    (_piece, double?: string, single?: string, escaped?: string) =>
      double?.replaceAll(/\\(["\\])/g, '$1') ?? single ?? escaped!,
  );
}

/** Returns the script of `sh -c SCRIPT`, or null for any other command. */
export function getShellScript([program = '', ...rest]: readonly string[]): string | null {
  const at = rest.findIndex((word) => /^-[a-z]*c[a-z]*$/.test(word));
  return /^(ba|a|da|z)?sh$/.test(basename(program)) && at >= 0 ? (rest[at + 1] ?? null) : null;
}
