import type { StableLog } from '../../kit/stable-log.ts';

/** Group commit: runs one fsync at a time, and the writes made during it share the next one. */
export class SharedForce {
  readonly #log: Pick<StableLog<never>, 'force'>;
  #waiting: (() => void)[] = [];
  #underWay = false;

  constructor(log: Pick<StableLog<never>, 'force'>) {
    this.#log = log;
  }

  /** Calls `then` once everything written so far is durable. */
  whenDurable(then: () => void): void {
    this.#waiting.push(then);
    if (!this.#underWay) this.#force();
  }

  #force(): void {
    const covered = this.#waiting;
    this.#waiting = [];
    this.#underWay = true;
    this.#log.force(() => {
      this.#underWay = false;
      if (this.#waiting.length > 0) this.#force();
      for (const then of covered) then();
    });
  }
}
