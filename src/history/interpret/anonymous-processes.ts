import type { HistoryBuilder } from '../history-builder.ts';
import { HistoryError } from '../history-error.ts';

/**
 * Assigns a new process to each operation that was recorded without one, as in Elle's examples.
 * Either all events have a process or none does.
 */
export class AnonymousProcesses {
  readonly #builder: HistoryBuilder;
  #count = 0;
  /** Whether the previous event was an invocation, which the next event completes. */
  #open = false;

  constructor(builder: HistoryBuilder) {
    this.#builder = builder;
  }

  /**
   * Whether any process was assigned. If so, the fast scanner must not be used for later events.
   */
  get hasAssigned(): boolean {
    return this.#count > 0;
  }

  /**
   * Returns the event's process, or assigns one. Returns undefined if it is missing and cannot be
   * assigned.
   */
  resolve(
    event: Readonly<Record<string, unknown>>,
    position: { readonly file: string | undefined; readonly line: number; readonly column: number },
  ): unknown {
    const { process, type } = event;
    if (process !== undefined) {
      if (this.#count > 0 && process !== 'nemesis' && process !== ':nemesis')
        throw new HistoryError(
          position,
          'this event has a process, but earlier events have none',
          'a "process" in every event, or in none',
          'Give each client its own number.',
        );
      return process;
    }
    if (typeof type !== 'string' || (this.#count === 0 && this.#builder.length > 0))
      return undefined;
    const isInvocation = /^:?invoke$/i.test(type);
    // Without processes, nothing shows which of two open operations a completion ends.
    if (isInvocation && this.#open) return undefined;
    this.#builder.addGap('clients', 'the events name no process');
    if (!this.#open) this.#count++;
    this.#open = isInvocation;
    return this.#count - 1;
  }
}
