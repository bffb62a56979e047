import type { HistoryBuilder } from '../history-builder.ts';
import { HistoryError } from '../history-error.ts';

/**
 * Processes for transactions that were written without any (as Elle's examples are): each gets one of its own. Whoever names
 * some processes must name them all.
 */
export class NamelessProcesses {
  readonly #builder: HistoryBuilder;
  #count = 0;
  /** Whether the last event was an invocation, which the next one answers. */
  #open = false;

  constructor(builder: HistoryBuilder) {
    this.#builder = builder;
  }

  /** Whether events had none so far: then those that come have to be looked at. */
  get some(): boolean {
    return this.#count > 0;
  }

  /** The event's process; `undefined` when it has none and needs one. */
  of(
    event: Readonly<Record<string, unknown>>,
    place: { readonly file: string | undefined; readonly line: number; readonly column: number },
  ): unknown {
    const { process, type, f, value } = event;
    if (process !== undefined) {
      if (this.#count > 0)
        throw new HistoryError(
          place,
          'an event with a process, after events without one',
          'a "process" in every event, or in none',
          'Give each client its own number.',
        );
      return process;
    }
    const isTransaction = Array.isArray(value) && (f === undefined || f === null || f === 'txn');
    if (!isTransaction || (this.#count === 0 && this.#builder.length > 0)) return undefined;
    if (type === 'invoke' || !this.#open) this.#count++;
    this.#open = type === 'invoke';
    return this.#count - 1;
  }
}
