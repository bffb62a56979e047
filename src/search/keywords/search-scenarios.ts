// Overview: Keyword search for `splitbrain list`. It ranks scenarios by weighted matches of stemmed
// words, and looks up technical terms, in Chinese and English, in a dictionary.

import { FAMILY_KEYWORDS } from './family-keywords.ts';
import {
  isChinese,
  parseQuery,
  SPELLINGS,
  stem,
  tokenize,
  type Alternatives,
} from './parse-query.ts';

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
  readonly name: string;
  readonly fields: readonly { readonly weight: number; readonly words: ReadonlySet<string> }[];
  readonly text: string;
}

const FAMILY_WEIGHT = 6;
/** The score of a scenario that a term names. It exceeds any score for matching words. */
const NAMED_WEIGHT = 1000;
/** Score factor for a word that matches only by prefix. */
const PREFIX_FACTOR = 0.5;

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
      return SPELLINGS.filter((term) =>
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
    name,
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
  const named = alternatives.findIndex(
    ([word]) => /\/./.test(word!) && index.name.startsWith(word!),
  );
  if (named >= 0) return NAMED_WEIGHT * (1 + (alternatives.length - named) / alternatives.length);
  let sum = 0;
  for (const words of alternatives) {
    const scores = words.map((word) => scoreWord(word, index));
    if (scores.every((score) => score > 0)) sum += scores.reduce((a, b) => a + b) / scores.length;
  }
  return sum;
}

function scoreWord(word: string, { name, fields, text }: Indexed): number {
  if (word.includes('/')) return name.startsWith(word) ? FAMILY_WEIGHT : 0;
  if (isChinese(word)) return text.includes(word) ? FAMILY_WEIGHT : 0;
  const stemmed = stem(word);
  let sum = 0;
  for (const { weight, words } of fields)
    if (words.has(stemmed)) sum += weight;
    else if (stemmed.length > 2 && [...words].some((one) => one.startsWith(stemmed)))
      sum += weight * PREFIX_FACTOR;
  return sum;
}
