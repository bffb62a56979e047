/**
 * What was made of files, kept for all processes of this thread. An entry holds as long as the file's text is the
 * same; a file that changed replaces its entry, so that the cache does not grow with every edit.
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
