/** How a process reports that it has reached the boundary of the simulation. */
export interface Boundary {
  readonly node: string;
  /** Makes the run inconclusive and throws. `advice`: the cause and what to do instead. */
  reject(feature: string, advice: string): never;
  /** Adds a caveat to the summary of this run, and of later runs that reuse the process. */
  note(kind: string, message: string): void;
}
