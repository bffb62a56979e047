/** Words that are remembered at once. */
const WORDS_MAX = 10_000;

/**
 * Names made of a word and a number from 0, such as `x v3`. The same two give the same string each time: a map hashes a new
 * one and compares it letter by letter, which takes longer than all else that is done with it.
 */
export class NumberedNames {
  readonly #join: (word: string, number: number) => string;
  readonly #byWord = new Map<string, string[]>();

  constructor(join: (word: string, number: number) => string) {
    this.#join = join;
  }

  of(word: string, number: number): string {
    let names = this.#byWord.get(word);
    if (names === undefined) {
      if (this.#byWord.size === WORDS_MAX) this.#byWord.clear();
      names = [];
      this.#byWord.set(word, names);
    }
    return (names[number] ??= this.#join(word, number));
  }
}
