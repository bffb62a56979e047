/** The work budget that all trials share while a counterexample is minimized. */
export class CoreBudget {
  #left: number;

  /** `work` counts generated configurations, plus the operations scanned to prepare each trial. */
  constructor(work: number) {
    this.#left = work;
  }

  get left(): number {
    return Math.max(0, this.#left);
  }

  spend(work: number): void {
    this.#left -= work;
  }
}
