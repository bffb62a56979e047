/**
 * Some variables of one call of a function, opened to whoever sets a world back to an earlier state. The build writes the calls of
 * this class (`tools/captured-variables.mjs`, `tools/task-frames.mjs`); no source does.
 */
export class LocalVariables {
  /** Where those go that closures keep. Null: nobody will set this world back, and all runs as it was written. */
  static captured: LocalVariables[] | null = null;
  readonly #read: () => readonly unknown[];
  readonly #write: (from: readonly unknown[], at: number) => void;

  constructor(
    read: () => readonly unknown[],
    write: (from: readonly unknown[], at: number) => void,
  ) {
    this.#read = read;
    this.#write = write;
  }

  /** Puts their values into `into` from `at` on, for {@link replaceBy}; returns where they end. */
  copyTo(into: unknown[], at: number): number {
    const values = this.#read();
    for (let index = 0; index < values.length; index += 1) into[at + index] = values[index];
    return at + values.length;
  }

  replaceBy(from: readonly unknown[], start: number): void {
    this.#write(from, start);
  }
}
