/** Splits a process's stdout and stderr into lines. */
export class LogLines {
  readonly #tell: (line: string) => void;
  readonly #open: Record<number, string> = {};

  constructor(tell: (line: string) => void) {
    this.#tell = tell;
  }

  readonly print = (descriptor: number, bytes: Uint8Array): void => {
    const lines = `${this.#open[descriptor] ?? ''}${Buffer.from(bytes).toString()}`.split('\n');
    this.#open[descriptor] = lines.pop()!;
    for (const line of lines) this.#tell(line);
  };

  /** Flushes unterminated lines when the process exits. */
  end(): void {
    for (const [descriptor, line] of Object.entries(this.#open)) {
      this.#open[Number(descriptor)] = '';
      if (line !== '') this.#tell(line);
    }
  }
}
