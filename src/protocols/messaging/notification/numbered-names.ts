/** The maximum number of prefixes in the cache. */
const WORDS_MAX = 10_000;

/**
 * Interns names that consist of a prefix and a number, such as `x v3`. A Map has to hash and
 * compare a newly built string, which would cost more than all other work with that name.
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
