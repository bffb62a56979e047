import type { StableLog } from '../../kit/stable-log.ts';

/** Group commit: runs one fsync at a time, and the writes made during it share the next one. */
export class GroupSync {
  readonly #log: Pick<StableLog<never>, 'force'>;
  #waiting: (() => void)[] = [];
  #inProgress = false;

  constructor(log: Pick<StableLog<never>, 'force'>) {
    this.#log = log;
  }

  /** Calls `then` once everything written so far is durable. */
  whenDurable(then: () => void): void {
    this.#waiting.push(then);
    if (!this.#inProgress) this.#sync();
  }

  #sync(): void {
    const covered = this.#waiting;
    this.#waiting = [];
    this.#inProgress = true;
    this.#log.force(() => {
      this.#inProgress = false;
      if (this.#waiting.length > 0) this.#sync();
      for (const then of covered) then();
    });
  }
}
