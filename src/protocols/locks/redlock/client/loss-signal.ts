/** The reason why a lock was lost before its release. */
export type LossReason = 'extension failed' | 'deadline';

/**
 * Notifies a holder once that its lock is lost. It resembles an AbortSignal, but stays inside the
 * simulation.
 */
export class LossSignal {
  /** Null until the holder detects a loss. */
  reason: LossReason | null = null;
  readonly #listeners: (() => void)[] = [];

  get aborted(): boolean {
    return this.reason !== null;
  }

  /** Calls `listener` when the lock is lost, or immediately if it is already lost. */
  onAbort(listener: () => void): void {
    if (this.aborted) listener();
    else this.#listeners.push(listener);
  }

  /** Signals the loss. Later calls have no effect. */
  abort(reason: LossReason): void {
    if (this.aborted) return;
    this.reason = reason;
    for (const listener of this.#listeners.splice(0)) listener();
  }
}
