/** Runs that resemble each other in one respect. Each one that is chosen devalues the others. */
export interface Group {
  readonly key: string;
  /** After `n` chosen runs, the weight of the others is divided by `1 + n * penalty`. */
  readonly penalty: number;
}

export interface Ranked {
  readonly weight: number;
  readonly groups: readonly Group[];
}

/** Choosing a run scans all the others, and the order of later runs matters little. */
const MAX_GREEDY_RUNS = 1_000;

/**
 * Orders runs by weight, but spreads them over their groups, so that any prefix of the plan is as
 * varied as possible. Equal runs keep their order.
 */
export function rankRuns<Run extends Ranked>(runs: readonly Run[]): Run[] {
  const divisors = new Map<string, { value: number; readonly penalty: number }>();
  const waiting = runs.map((run) => ({
    run,
    divisors: run.groups.map(({ key, penalty }) => {
      if (!divisors.has(key)) divisors.set(key, { value: 1, penalty });
      return divisors.get(key)!;
    }),
  }));
  const score = (entry: (typeof waiting)[number]): number =>
    entry.divisors.reduce((weight, { value }) => weight / value, entry.run.weight);
  const chosen: Run[] = [];
  while (waiting.length > 0 && chosen.length < MAX_GREEDY_RUNS) {
    const scores = waiting.map(score);
    const best = scores.reduce((max, value) => Math.max(max, value));
    const [entry] = waiting.splice(scores.indexOf(best), 1);
    for (const divisor of entry!.divisors) divisor.value += divisor.penalty;
    chosen.push(entry!.run);
  }
  return [...chosen, ...waiting.sort((a, b) => score(b) - score(a)).map(({ run }) => run)];
}
