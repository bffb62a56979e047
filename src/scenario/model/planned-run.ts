import type { Fault, FaultReport } from '../../sim/index.ts';

/** One run of a plan. It covers one fault point, which is a call site with one kind of fault. */
export interface PlannedRun {
  /** The position in the plan, from 1. */
  readonly number: number;
  /** The index of the call site. */
  readonly site: number;
  /** One or two faults, which are added to the scenario's scripted faults. */
  readonly faults: readonly Fault[];
  /** The action and place of each fault: "reset the connection after `commit` at orders.ts:41". */
  readonly descriptions: readonly string[];
  /** The `extend-duration` fault, if the others need a longer run. */
  readonly extension?: Fault;
}

export interface Plan {
  readonly runCount: number;
  readonly siteCount: number;
  /** @param number From 1 to `runCount`. */
  getRun(number: number): PlannedRun;
}

interface FinishedRun {
  readonly plannedRun?: PlannedRun;
  readonly faults: readonly Pick<FaultReport, 'id' | 'effect'>[];
}

/** Returns the ids of the planned faults that did not start, or that had no effect. */
export function listMissedFaults({ plannedRun, faults }: FinishedRun): string[] {
  return (plannedRun?.faults ?? [])
    .map(({ id }) => id)
    .filter((id) => !faults.some((report) => report.id === id && report.effect > 0));
}

/** Describes what a planned run injected. Returns null if nothing, or for another run. */
export function describeInjection(run: FinishedRun): string | null {
  if (run.plannedRun === undefined) return null;
  const { faults, descriptions } = run.plannedRun;
  const missed = listMissedFaults(run);
  const injected = descriptions.filter((_, index) => !missed.includes(faults[index]!.id));
  return injected.length === 0 ? null : injected.join(', then ');
}
