/** The maximum number of prefixes in the cache. */
const MAX_PREFIXES = 10_000;

/**
 * Interns names that consist of a prefix and a number, such as `x v3`. A Map has to hash and
 * compare a newly built string, which would cost more than all other work with that name.
 */
export class NumberedNames {
  readonly #join: (prefix: string, number: number) => string;
  readonly #byPrefix = new Map<string, string[]>();

  constructor(join: (prefix: string, number: number) => string) {
    this.#join = join;
  }

  get(prefix: string, number: number): string {
    let names = this.#byPrefix.get(prefix);
    if (names === undefined) {
      if (this.#byPrefix.size === MAX_PREFIXES) this.#byPrefix.clear();
      names = [];
      this.#byPrefix.set(prefix, names);
    }
    return (names[number] ??= this.#join(prefix, number));
  }
}
