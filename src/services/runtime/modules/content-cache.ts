/**
 * Caches values derived from file contents, for all processes in this thread. An entry is valid
 * while the file's text is unchanged. A changed file replaces its entry, so the cache does not grow
 * with every edit.
 */
export class ContentCache<T> {
  readonly #entries = new Map<string, { readonly text: string; readonly made: T }>();

  get(path: string, text: string, make: () => T): T {
    const entry = this.#entries.get(path);
    if (entry?.text === text) return entry.made;
    const made = make();
    this.#entries.set(path, { text, made });
    return made;
  }
}
