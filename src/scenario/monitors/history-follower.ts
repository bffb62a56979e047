import { IncrementalChecker, type Model } from '../../checker/index.ts';
import type { Dialect } from '../../history/index.ts';
import type { OperationRequest, Outcome } from '../../protocols/index.ts';

/**
 * Checks linearizability incrementally, as the clients invoke and complete operations.
 * @internal
 */
export class HistoryFollower {
  readonly #checker: IncrementalChecker;

  /** @param model The name of a built-in model, or a user-defined one. */
  constructor(model: string | Model, dialect: Partial<Dialect> = {}) {
    this.#checker = new IncrementalChecker(model, dialect);
  }

  /** The number of events and search configurations that the checker holds in memory. */
  get retained(): number {
    return this.#checker.retained;
  }

  /**
   * @param value The operation's value as the history records it.
   * @param id Identifies the operation to `complete()`.
   */
  invoke(
    process: number,
    operation: OperationRequest,
    value: unknown = operation.value,
    id = process,
  ): void {
    const { f, key } = operation;
    this.#checker.invoke(process, f, key ?? undefined, value, id);
  }

  /** Records a response. Returns true if the history is no longer linearizable. */
  complete(id: number, outcome: Outcome): boolean {
    const { type, value, error } = outcome;
    return this.#checker.complete(id, type, value, error ?? null) !== undefined;
  }
}
