import { CHINESE_TERMS } from './chinese-terms.ts';
import { FAMILY_WORDS } from './family-words.ts';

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
  readonly places: readonly { readonly weight: number; readonly words: ReadonlySet<string> }[];
  readonly text: string;
}

/** The alternative queries for one search term. A query matches if all its words occur. */
type Meaning = readonly (readonly string[])[];

const FAMILY_WEIGHT = 6;
/** Score factor for a word that matches only by prefix. */
const BEGINS_LIKE = 0.5;

const FILLING = new Set(
  'a an and are as at after be before by can do does for from how i if in is it my of on or the to what when while who why with'.split(
    ' ',
  ),
);

/** Keyword search over scenarios, in English or Chinese. */
export class ScenarioSearch<T extends Searchable> {
  readonly #indexed: readonly { readonly scenario: T; readonly index: Indexed }[];

  constructor(all: readonly T[]) {
    this.#indexed = all.map((scenario) => ({ scenario, index: indexOf(scenario) }));
  }

  /** Returns the scenarios that match the most terms of the query, best first. */
  find(question: string): T[] {
    const results = this.#indexed.map(({ scenario }) => ({ scenario, matched: 0, score: 0 }));
    for (const meaning of meaningsOf(question)) {
      const scores = this.#indexed.map(({ index }) => scoreOf(meaning, index));
      const matches = scores.filter((score) => score > 0).length;
      // Inverse document frequency: a rare term counts for more than a common one.
      const rarity = Math.log2(1 + scores.length / Math.max(1, matches));
      for (const [at, result] of results.entries()) {
        if (scores[at]! > 0) result.matched += 1;
        result.score += scores[at]! * rarity;
      }
    }
    const most = Math.max(1, ...results.map(({ matched }) => matched));
    return results
      .filter(({ matched }) => matched === most)
      .sort((a, b) => b.score - a.score || (a.scenario.name < b.scenario.name ? -1 : 1))
      .map(({ scenario }) => scenario);
  }

  /** Returns the known terms, from which to suggest one when a query finds nothing. */
  words(question: string): string[] {
    // Edit distance is useless for two-character terms, so require a shared character.
    if (isChinese(question))
      return Object.keys(CHINESE_TERMS).filter((term) =>
        Array.from(term).some((character) => question.includes(character)),
      );
    const all = this.#indexed.map(({ scenario }) => scenario);
    const names = all.flatMap(({ name }) => [name, name.slice(name.indexOf('/') + 1)]);
    const words = all.flatMap(({ name, title }) => wordsOf(`${name} ${title}`));
    return [...new Set([...names, ...words])].filter((word) => word.length > 3);
  }
}

function indexOf({ name, title, claim, tags, protocol }: Searchable): Indexed {
  const family = name.includes('/') ? name.slice(0, name.indexOf('/')) : '';
  const place = (weight: number, text: string) => ({
    weight,
    words: new Set(wordsOf(text).map(stem)),
  });
  return {
    family,
    places: [
      place(6, name.slice(family.length)),
      place(5, title),
      place(4, tags.join(' ')),
      place(3, `${family} ${protocol}`),
      place(1, FAMILY_WORDS[family] ?? FAMILY_WORDS[protocol] ?? ''),
      place(1, claim),
    ],
    text: `${name} ${title} ${claim} ${tags.join(' ')}`.toLowerCase(),
  };
}

function scoreOf(meaning: Meaning, index: Indexed): number {
  let sum = 0;
  for (const words of meaning) {
    const scores = words.map((word) => scoreOfWord(word, index));
    if (scores.every((score) => score > 0)) sum += scores.reduce((a, b) => a + b) / scores.length;
  }
  return sum;
}

function scoreOfWord(word: string, { family, places, text }: Indexed): number {
  if (word.endsWith('/')) return family === word.slice(0, -1) ? FAMILY_WEIGHT : 0;
  if (isChinese(word)) return text.includes(word) ? FAMILY_WEIGHT : 0;
  const asked = stem(word);
  let sum = 0;
  for (const { weight, words } of places)
    if (words.has(asked)) sum += weight;
    else if (asked.length > 2 && [...words].some((one) => one.startsWith(asked)))
      sum += weight * BEGINS_LIKE;
  return sum;
}

function meaningsOf(question: string): Meaning[] {
  const words = wordsOf(question);
  const telling = words.filter((word) => !FILLING.has(word));
  return (telling.length === 0 ? words : telling).flatMap((word) =>
    isChinese(word) ? chineseMeanings(word) : [[[word]]],
  );
}

const LONGEST_TERM = Math.max(...Object.keys(CHINESE_TERMS).map((term) => term.length));

/**
 * Segments Chinese text, which has no spaces, by the longest known term. The remaining text is
 * searched for literally.
 */
function chineseMeanings(text: string): Meaning[] {
  const meanings: Meaning[] = [];
  let unknown = '';
  const endUnknown = (): void => {
    // A single character between two terms is usually a function word, so it is dropped.
    if (unknown.length > 1 || (unknown !== '' && unknown === text)) meanings.push([[unknown]]);
    unknown = '';
  };
  for (let at = 0; at < text.length;) {
    const term = termAt(text, at);
    if (term === null) {
      unknown += text[at]!;
      at += 1;
    } else {
      endUnknown();
      meanings.push(CHINESE_TERMS[term]!.map((words) => words.split(' ')));
      at += term.length;
    }
  }
  endUnknown();
  return meanings;
}

function termAt(text: string, at: number): string | null {
  for (let length = Math.min(LONGEST_TERM, text.length - at); length > 0; length -= 1) {
    const term = text.slice(at, at + length);
    if (Object.hasOwn(CHINESE_TERMS, term)) return term;
  }
  return null;
}

function isChinese(word: string): boolean {
  return /^\p{Script=Han}/u.test(word);
}

function wordsOf(text: string): string[] {
  return text.toLowerCase().match(/\p{Script=Han}+|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu) ?? [];
}

/** Reduces `restarts`, `restarted` and `restarting` to `restart`. */
function stem(word: string): string {
  return word.length < 4 ? word : word.replace(/(?<=...)(?:ing|ed|es|s|e)$/, '');
}
