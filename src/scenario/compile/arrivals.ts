import type { ArrivalPlan } from '../../resilience/arrivals.ts';
import type { Problems } from '../spec/problems.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import { parseDurationUs } from '../spec/units.ts';

type WorkloadEntry = NonNullable<ScenarioFile['workload']>;

const PATH = ['workload', 'arrivals'];

/** Compiles `workload.arrivals`. Returns undefined for a closed-loop workload. */
export function compileArrivals(
  workload: WorkloadEntry,
  fromUs: number,
  problems: Problems,
): ArrivalPlan | undefined {
  const { arrivals } = workload;
  if (arrivals === undefined) return undefined;
  for (const key of ['think', 'operations'] as const)
    if (workload[key] !== undefined)
      problems.add(
        ['workload'],
        `"${key}" applies only to a closed-loop workload, and cannot be combined with arrivals`,
        `remove ${key} or arrivals`,
        key,
      );
  if ('at' in arrivals) {
    const atUs = arrivals.at.map((time) => fromUs + parseDurationUs(time));
    checkOrder(atUs, 'at', problems);
    return { kind: 'recorded', atUs };
  }
  const { perSecond, changes = [], spacing = 'random', burst = 1 } = arrivals;
  const steps = [
    { fromUs, perSecond },
    ...changes.map((step) => ({
      fromUs: fromUs + parseDurationUs(step.at),
      perSecond: step.perSecond,
    })),
  ];
  checkOrder(
    steps.map((step) => step.fromUs),
    'changes',
    problems,
  );
  return { kind: 'rate', steps, spacing, burst };
}

function checkOrder(timesUs: readonly number[], key: string, problems: Problems): void {
  if (timesUs.some((atUs, index) => atUs < (timesUs[index - 1] ?? 0)))
    problems.add(PATH, 'the times are not in ascending order', 'put the earliest first', key);
}
