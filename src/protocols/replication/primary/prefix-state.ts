import type { WriteLog } from './write-log.ts';

/** The key-value state after the first `length` writes of a log. */
export class PrefixState {
  readonly #log: WriteLog;
  readonly #values = new Map<string, unknown>();
  length = 0;

  constructor(log: WriteLog) {
    this.#log = log;
  }

  get(key: string): unknown {
    return this.#values.get(key) ?? null;
  }

  toObject(): Record<string, unknown> {
    return Object.fromEntries(this.#values);
  }

  /** Applies the writes up to `length`. It never moves backward. */
  advance(length: number): void {
    for (; this.length < length; this.length += 1) {
      const { key, value } = this.#log.at(this.length);
      if (key !== null) this.#values.set(key, value);
    }
  }

  /** Rebuilds the state after the log was truncated to `length`. */
  rewind(length: number): void {
    if (length >= this.length) return;
    this.#values.clear();
    this.length = 0;
    this.advance(length);
  }
}
