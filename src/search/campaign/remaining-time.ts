/** The number of seeds that this command had finished at some time. */
export interface Milestone {
  readonly done: number;
  readonly elapsedMs: number;
}

interface Budget {
  /** Infinity stands for no limit. */
  readonly seeds: number;
  readonly timeMs: number;
  readonly workers: number;
}

/** Returns the time until the seeds or the time run out, or undefined if it is not known yet. */
export function estimateRemainingMs(
  first: Milestone | null,
  now: Milestone,
  { seeds, timeMs, workers }: Budget,
): number | undefined {
  // The start-up is left out of the rate, once a worker has finished a seed without it.
  const since =
    first !== null && now.done >= first.done + workers ? first : { done: 0, elapsedMs: 0 };
  const msPerSeed = (now.elapsedMs - since.elapsedMs) / (now.done - since.done);
  const remainingMs = Math.min(msPerSeed * (seeds - now.done), timeMs - now.elapsedMs);
  return Number.isFinite(remainingMs) ? Math.max(0, remainingMs) : undefined;
}
