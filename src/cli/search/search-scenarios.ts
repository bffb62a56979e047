// Overview: Keyword search for `splitbrain list`. It ranks scenarios by weighted matches of stemmed
// words, and translates Chinese terms with a dictionary.

import { CHINESE_TERMS } from './chinese-terms.ts';
import { FAMILY_KEYWORDS } from './family-keywords.ts';

/** The searchable fields of a scenario. */
export interface Searchable {
  /** The name with its family, such as `raft/showcase`. */
  readonly name: string;
  readonly title: string;
  readonly claim: string;
  readonly tags: readonly string[];
  readonly protocol: string;
}

/** The stemmed words in each field of a scenario, with the field's weight. */
interface Indexed {
  readonly family: string;
  readonly fields: readonly { readonly weight: number; readonly words: ReadonlySet<string> }[];
  readonly text: string;
}

/** The alternative queries for one search term. A query matches if all its words occur. */
type Alternatives = readonly (readonly string[])[];

const FAMILY_WEIGHT = 6;
/** Score factor for a word that matches only by prefix. */
const PREFIX_FACTOR = 0.5;

const STOP_WORDS = new Set(
  'a an and are as at after be before by can do does for from how i if in is it my of on or the to what when while who why with'.split(
    ' ',
  ),
);

/** Keyword search over scenarios, in English or Chinese. */
export class ScenarioSearch<T extends Searchable> {
  readonly #indexed: readonly { readonly scenario: T; readonly index: Indexed }[];

  constructor(all: readonly T[]) {
    this.#indexed = all.map((scenario) => ({ scenario, index: buildIndex(scenario) }));
  }

  /** Returns the scenarios that match the most terms of the query, best first. */
  find(query: string): T[] {
    const results = this.#indexed.map(({ scenario }) => ({ scenario, matched: 0, score: 0 }));
    for (const alternatives of parseQuery(query)) {
      const scores = this.#indexed.map(({ index }) => scoreTerm(alternatives, index));
      const matches = scores.filter((score) => score > 0).length;
      // Inverse document frequency: a rare term counts for more than a common one.
      const rarity = Math.log2(1 + scores.length / Math.max(1, matches));
      for (const [position, result] of results.entries()) {
        if (scores[position]! > 0) result.matched += 1;
        result.score += scores[position]! * rarity;
      }
    }
    const maxMatched = Math.max(1, ...results.map(({ matched }) => matched));
    return results
      .filter(({ matched }) => matched === maxMatched)
      .sort((a, b) => b.score - a.score || (a.scenario.name < b.scenario.name ? -1 : 1))
      .map(({ scenario }) => scenario);
  }

  /** Returns the known terms, from which to suggest one when a query finds nothing. */
  words(query: string): string[] {
    // Edit distance is useless for two-character terms, so require a shared character.
    if (isChinese(query))
      return Object.keys(CHINESE_TERMS).filter((term) =>
        Array.from(term).some((character) => query.includes(character)),
      );
    const all = this.#indexed.map(({ scenario }) => scenario);
    const names = all.flatMap(({ name }) => [name, name.slice(name.indexOf('/') + 1)]);
    const words = all.flatMap(({ name, title }) => tokenize(`${name} ${title}`));
    return [...new Set([...names, ...words])].filter((word) => word.length > 3);
  }
}

function buildIndex({ name, title, claim, tags, protocol }: Searchable): Indexed {
  const family = name.includes('/') ? name.slice(0, name.indexOf('/')) : '';
  const indexField = (weight: number, text: string) => ({
    weight,
    words: new Set(tokenize(text).map(stem)),
  });
  return {
    family,
    fields: [
      indexField(6, name.slice(family.length)),
      indexField(5, title),
      indexField(4, tags.join(' ')),
      indexField(3, `${family} ${protocol}`),
      indexField(1, FAMILY_KEYWORDS[family] ?? FAMILY_KEYWORDS[protocol] ?? ''),
      indexField(1, claim),
    ],
    text: `${name} ${title} ${claim} ${tags.join(' ')}`.toLowerCase(),
  };
}

function scoreTerm(alternatives: Alternatives, index: Indexed): number {
  let sum = 0;
  for (const words of alternatives) {
    const scores = words.map((word) => scoreWord(word, index));
    if (scores.every((score) => score > 0)) sum += scores.reduce((a, b) => a + b) / scores.length;
  }
  return sum;
}

function scoreWord(word: string, { family, fields: fields, text }: Indexed): number {
  if (word.endsWith('/')) return family === word.slice(0, -1) ? FAMILY_WEIGHT : 0;
  if (isChinese(word)) return text.includes(word) ? FAMILY_WEIGHT : 0;
  const stemmed = stem(word);
  let sum = 0;
  for (const { weight, words } of fields)
    if (words.has(stemmed)) sum += weight;
    else if (stemmed.length > 2 && [...words].some((one) => one.startsWith(stemmed)))
      sum += weight * PREFIX_FACTOR;
  return sum;
}

function parseQuery(query: string): Alternatives[] {
  const words = tokenize(query);
  const significant = words.filter((word) => !STOP_WORDS.has(word));
  return (significant.length === 0 ? words : significant).flatMap((word) =>
    isChinese(word) ? segmentChinese(word) : [[[word]]],
  );
}

const MAX_TERM_LENGTH = Math.max(...Object.keys(CHINESE_TERMS).map((term) => term.length));

/**
 * Segments Chinese text, which has no spaces, by the longest known term. The remaining text is
 * searched for literally.
 */
function segmentChinese(text: string): Alternatives[] {
  const terms: Alternatives[] = [];
  let unknown = '';
  const endUnknown = (): void => {
    // A single character between two terms is usually a function word, so it is dropped.
    if (unknown.length > 1 || (unknown !== '' && unknown === text)) terms.push([[unknown]]);
    unknown = '';
  };
  for (let position = 0; position < text.length;) {
    const term = findTermAt(text, position);
    if (term === null) {
      unknown += text[position]!;
      position += 1;
    } else {
      endUnknown();
      terms.push(CHINESE_TERMS[term]!.map((words) => words.split(' ')));
      position += term.length;
    }
  }
  endUnknown();
  return terms;
}

function findTermAt(text: string, position: number): string | null {
  for (let length = Math.min(MAX_TERM_LENGTH, text.length - position); length > 0; length -= 1) {
    const term = text.slice(position, position + length);
    if (Object.hasOwn(CHINESE_TERMS, term)) return term;
  }
  return null;
}

function isChinese(word: string): boolean {
  return /^\p{Script=Han}/u.test(word);
}

function tokenize(text: string): string[] {
  return text.toLowerCase().match(/\p{Script=Han}+|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu) ?? [];
}

/** Reduces `restarts`, `restarted` and `restarting` to `restart`. */
function stem(word: string): string {
  return word.length < 4 ? word : word.replace(/(?<=...)(?:ing|ed|es|s|e)$/, '');
}
