import type { RunResult } from '../../scenario/index.ts';
import { compareText } from '../../util/index.ts';
import { measureLevelGoal } from './level-goal.ts';

/** A goal that half of the runs reach is missed by this many with a probability below 1e-6. */
const DEFAULT_MIN_RUNS = 20;
/** The same for a goal that a sixth of the runs reach. */
const MIN_LEVEL_RUNS = 80;

/** How often runs with random faults reached the goals of their protocol. */
export interface GoalTally {
  /** The number of runs that reached each goal, by scenario and goal. */
  goals?: Record<string, Record<string, number>>;
  /** Indexed like `goals`. */
  goalChances?: Record<string, Record<string, GoalChances>>;
}

interface GoalChances {
  /** The number of runs that could have reached the goal. */
  readonly applicableRuns: number;
  readonly minRuns: number;
  /** Set if correct code need not reach the goal. The summary then only says that it was not shown. */
  readonly isOptional?: boolean;
}

export interface GoalCount extends GoalChances {
  readonly scenario: string;
  readonly goal: string;
  readonly runs: number;
}

export function measureGoals(name: string, result: RunResult): GoalTally {
  const { scenario, world } = result;
  const { goals = [] } = scenario.subject;
  const { monitor } = world;
  const tally: GoalTally = {};
  const level = scenario.workload === null ? null : measureLevelGoal(result);
  if (level !== null)
    addCount(tally, {
      scenario: name,
      goal: level.name,
      runs: Number(level.isReached),
      applicableRuns: Number(level.isReached || level.isApplicable),
      minRuns: MIN_LEVEL_RUNS,
      isOptional: level.isOptional,
    });
  if (scenario.nemesis === null || monitor === null) return tally;
  for (const goal of goals) {
    if (goal.existsIn?.(scenario.config as never) === false) continue;
    const isReached = goal.isReached(monitor);
    addCount(tally, {
      scenario: name,
      goal: goal.name,
      runs: Number(isReached),
      applicableRuns: Number(isReached || (goal.appliesTo?.(monitor) ?? true)),
      minRuns: goal.minRuns ?? DEFAULT_MIN_RUNS,
    });
  }
  return tally;
}

export function mergeGoals(total: GoalTally, part: GoalTally): void {
  for (const count of listGoals(part)) addCount(total, count);
}

function addCount(
  tally: GoalTally,
  { scenario, goal, runs, applicableRuns, minRuns, isOptional }: GoalCount,
): void {
  const counts = ((tally.goals ??= {})[scenario] ??= {});
  counts[goal] = (counts[goal] ?? 0) + runs;
  const chances = ((tally.goalChances ??= {})[scenario] ??= {});
  chances[goal] = {
    applicableRuns: (chances[goal]?.applicableRuns ?? 0) + applicableRuns,
    minRuns: Math.max(chances[goal]?.minRuns ?? 1, minRuns),
    ...(isOptional === true && { isOptional }),
  };
}

/** Returns whether too many runs failed to reach the goal for chance to explain it. */
export function isGoalMissed({ runs, applicableRuns, minRuns, isOptional }: GoalCount): boolean {
  return runs === 0 && applicableRuns >= minRuns && isOptional !== true;
}

/** Lists the counts, ordered by scenario. */
export function listGoals({ goals = {}, goalChances = {} }: GoalTally): GoalCount[] {
  return Object.entries(goals)
    .sort(([a], [b]) => compareText(a, b))
    .flatMap(([scenario, counts]) =>
      Object.entries(counts).map(([goal, runs]) => ({
        scenario,
        goal,
        runs,
        ...goalChances[scenario]![goal]!,
      })),
    );
}
