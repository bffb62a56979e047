/**
 * Limits on a linearizability search. They count work and bytes, never time, so running out is
 * reproducible.
 */
export interface Budget {
  /** The maximum total number of configurations (search states) to generate. */
  readonly configurations: number;
  /** The maximum memory that the search may hold at once, in bytes. */
  readonly bytes: number;
}

export const DEFAULT_BUDGET: Budget = { configurations: 20_000_000, bytes: 384 * 1024 * 1024 };
