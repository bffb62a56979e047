type Listener = () => void;

/** The light or dark theme. It follows the system preference until the user toggles it. */
export class Theme {
  readonly #listeners: Listener[] = [];

  constructor() {
    for (const query of ['(prefers-color-scheme: dark)', '(forced-colors: active)'])
      matchMedia(query).addEventListener('change', () => {
        this.#notify();
      });
  }

  get dark(): boolean {
    const chosen = document.documentElement.dataset['theme'];
    return chosen === undefined
      ? matchMedia('(prefers-color-scheme: dark)').matches
      : chosen === 'dark';
  }

  toggle(): void {
    document.documentElement.dataset['theme'] = this.dark ? 'light' : 'dark';
    this.#notify();
  }

  listen(listener: Listener): void {
    this.#listeners.push(listener);
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}
