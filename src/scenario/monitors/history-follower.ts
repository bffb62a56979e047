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

  /** @param value The operation's value as the history records it. */
  invoke(process: number, operation: OperationRequest, value: unknown = operation.value): void {
    const { f, key } = operation;
    this.#checker.invoke(process, f, key ?? undefined, value);
  }

  /** Records a response. Returns true if the history is no longer linearizable. */
  complete(process: number, outcome: Outcome): boolean {
    const { type, value, error } = outcome;
    return this.#checker.complete(process, type, value, error ?? null) !== undefined;
  }
}
