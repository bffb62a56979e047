import type { RunResult } from '../../scenario/index.ts';
import { compareText } from '../../util/index.ts';

/** How often runs with random faults reached the goals of their protocol. */
export interface GoalTally {
  /** The number of runs that reached each goal, by scenario and goal. */
  goals?: Record<string, Record<string, number>>;
}

export interface GoalCount {
  readonly scenario: string;
  readonly goal: string;
  readonly runs: number;
}

export function measureGoals(name: string, { scenario, world }: RunResult): GoalTally {
  const { goals = [] } = scenario.subject;
  const { monitor } = world;
  if (goals.length === 0 || scenario.nemesis === null || monitor === null) return {};
  const counts = goals.map((goal) => [goal.name, Number(goal.isReached(monitor))] as const);
  return { goals: { [name]: Object.fromEntries(counts) } };
}

export function mergeGoals(total: GoalTally, part: GoalTally): void {
  for (const { scenario, goal, runs } of listGoals(part)) {
    const counts = ((total.goals ??= {})[scenario] ??= {});
    counts[goal] = (counts[goal] ?? 0) + runs;
  }
}

/** Lists the counts, ordered by scenario. */
export function listGoals({ goals = {} }: GoalTally): GoalCount[] {
  return Object.entries(goals)
    .sort(([a], [b]) => compareText(a, b))
    .flatMap(([scenario, counts]) =>
      Object.entries(counts).map(([goal, runs]) => ({ scenario, goal, runs })),
    );
}
