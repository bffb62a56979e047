/** Lets a process report that it used something outside the simulation. */
export interface Boundary {
  readonly node: string;
  /** Makes the run inconclusive and throws. `advice` states the cause and an alternative. */
  reject(feature: string, advice: string): never;
  /** Adds a caveat to the summary of this run, and of later runs that reuse the process. */
  note(kind: string, message: string): void;
}
