import type { CoverageGoal, SkippedCheck } from '../../kit/protocol.ts';

/** Records the goals that a run had the opportunity to reach, and those that it reached. */
export class FeatureLog<Goal extends string> {
  readonly offered = new Set<Goal>();
  readonly reached = new Set<Goal>();

  /** Records an opportunity, and whether the feature took effect. */
  note(goal: Goal, isReached = false): void {
    this.offered.add(goal);
    if (isReached) this.reached.add(goal);
  }

  /** An invariant has not been checked until its feature has taken effect. */
  skipUnless(goal: Goal, property: string): SkippedCheck[] {
    return this.reached.has(goal) ? [] : [{ property, reason: `no ${goal} was checked` }];
  }
}

/** @param minRuns The `minRuns` of each goal, by name. */
export function createGoals<
  Goal extends string,
  Monitor extends { readonly features: FeatureLog<Goal> },
>(minRuns: Readonly<Record<Goal, number>>): CoverageGoal<Monitor>[] {
  return (Object.keys(minRuns) as Goal[]).map((name) => ({
    name,
    minRuns: minRuns[name],
    appliesTo: ({ features }) => features.offered.has(name),
    isReached: ({ features }) => features.reached.has(name),
  }));
}
