/** Splits a process's stdout and stderr into lines. */
export class LogLines {
  readonly #onLine: (line: string) => void;
  readonly #partial: Record<number, string> = {};

  constructor(onLine: (line: string) => void) {
    this.#onLine = onLine;
  }

  readonly print = (descriptor: number, bytes: Uint8Array): void => {
    const lines = `${this.#partial[descriptor] ?? ''}${Buffer.from(bytes).toString()}`.split('\n');
    this.#partial[descriptor] = lines.pop()!;
    for (const line of lines) this.#onLine(line);
  };

  /** Flushes unterminated lines when the process exits. */
  end(): void {
    for (const [descriptor, line] of Object.entries(this.#partial)) {
      this.#partial[Number(descriptor)] = '';
      if (line !== '') this.#onLine(line);
    }
  }
}
