import { IncrementalChecker } from '../../checker/linearizability/stream/incremental-checker.ts';
import type { Model } from '../../checker/models/model.ts';
import type { OperationRequest, Outcome } from '../../protocols/kit/protocol.ts';

/**
 * Follows the clients' requests and responses during the run.
 * @internal
 */
export class HistoryFollower {
  readonly #checker: IncrementalChecker;

  /** `model`: the data type, by name or as a specification. */
  constructor(model: string | Model) {
    this.#checker = new IncrementalChecker(model);
  }

  /** Events and configurations held now. */
  get retained(): number {
    return this.#checker.retained;
  }

  /** `value`: as the history tells it. */
  invoke(process: number, operation: OperationRequest, value: unknown = operation.value): void {
    const { f, key } = operation;
    this.#checker.invoke(process, f, key ?? undefined, value);
  }

  /** Whether what clients have been told by now has no order. */
  complete(process: number, outcome: Outcome): boolean {
    const { type, value, error } = outcome;
    return this.#checker.complete(process, type, value, error ?? null) !== undefined;
  }
}
