import { SEARCH_TERMS } from './search-terms.ts';

/** The alternative queries for one search term. A query matches if all its words occur. */
export type Alternatives = readonly (readonly string[])[];

const STOP_WORDS = new Set(
  'a an and are as at after be before by can do does for from how i if in is it my of on or the to vs what when while who why with'.split(
    ' ',
  ),
);

/** The spellings of all known terms. */
export const SPELLINGS: readonly string[] = Object.keys(SEARCH_TERMS).flatMap((key) =>
  key.split('|'),
);

/** The alternatives of each spelling, keyed by {@link toKey}. */
const TERMS = new Map(
  Object.entries(SEARCH_TERMS).flatMap(([key, queries]) =>
    key.split('|').map((spelling) => [toKey(splitUnits(spelling)), queries] as const),
  ),
);
const MAX_TERM_UNITS = Math.max(...SPELLINGS.map((spelling) => splitUnits(spelling).length));

/**
 * Splits a query into terms. Chinese text has no spaces, so the longest known term is taken at each
 * position, and the text between known terms is searched for literally.
 */
export function parseQuery(query: string): Alternatives[] {
  const units = splitUnits(query);
  const terms: Alternatives[] = [];
  const unknown: string[] = [];
  for (let start = 0; start < units.length;) {
    const term = findTermAt(units, start);
    if (term === null) unknown.push(units[start]!);
    else {
      const queries = TERMS.get(toKey(term))!.map((words) => words.split(' '));
      terms.push([...queries, dropStopWords(joinUnits(term))]);
      unknown.push(' ');
    }
    start += term?.length ?? 1;
  }
  const words = joinUnits(unknown);
  // A single character between two terms is usually a function word, so it is dropped.
  const rest =
    terms.length === 0
      ? dropStopWords(words)
      : words.filter((word) => !STOP_WORDS.has(word) && !(isChinese(word) && word.length === 1));
  return [...terms, ...rest.map((word) => [[word]])];
}

function findTermAt(units: readonly string[], start: number): readonly string[] | null {
  for (let length = Math.min(MAX_TERM_UNITS, units.length - start); length > 0; length -= 1) {
    const term = units.slice(start, start + length);
    if (TERMS.has(toKey(term))) return term;
  }
  return null;
}

function dropStopWords(words: readonly string[]): readonly string[] {
  const significant = words.filter((word) => !STOP_WORDS.has(word));
  return significant.length === 0 ? words : significant;
}

/** Splits text into words and single Chinese characters. */
function splitUnits(text: string): string[] {
  return tokenize(text).flatMap((word) => (isChinese(word) ? Array.from(word) : [word]));
}

/** Joins adjacent Chinese characters again. */
function joinUnits(units: readonly string[]): string[] {
  return tokenize(units.map((unit) => (isChinese(unit) ? unit : ` ${unit} `)).join(''));
}

function toKey(units: readonly string[]): string {
  return units.map((unit) => stem(unit)).join(' ');
}

export function isChinese(word: string): boolean {
  return /^\p{Script=Han}/u.test(word);
}

/** Returns the lower-case words of a text. Full-width letters count as the usual ones. */
export function tokenize(text: string): string[] {
  return (
    text
      .normalize('NFKC')
      .toLowerCase()
      .match(/\p{Script=Han}+|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu) ?? []
  );
}

/** Reduces `restarts`, `restarted` and `restarting` to `restart`. */
export function stem(word: string): string {
  return word.length < 4 ? word : word.replace(/(?<=...)(?:ing|ed|es|s|e)$/, '');
}
