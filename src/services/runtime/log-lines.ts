import { StringDecoder } from 'node:string_decoder';

/** Splits a process's stdout and stderr into lines. */
export class LogLines {
  readonly #onLine: (line: string, descriptor: number) => void;
  readonly #partial: Record<number, string> = {};
  /** A write may end in the middle of a character. */
  #decoders: Record<number, StringDecoder> = {};

  constructor(onLine: (line: string, descriptor: number) => void) {
    this.#onLine = onLine;
  }

  readonly print = (descriptor: number, bytes: Uint8Array): void => {
    const text = (this.#decoders[descriptor] ??= new StringDecoder()).write(bytes);
    const lines = `${this.#partial[descriptor] ?? ''}${text}`.split('\n');
    this.#partial[descriptor] = lines.pop()!;
    for (const line of lines) this.#onLine(line, descriptor);
  };

  /** Flushes unterminated lines when the process exits. */
  end(): void {
    this.#decoders = {};
    for (const [descriptor, line] of Object.entries(this.#partial)) {
      this.#partial[Number(descriptor)] = '';
      if (line !== '') this.#onLine(line, Number(descriptor));
    }
  }
}
