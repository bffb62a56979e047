import { CallLog, type Simulation, type ContextKey } from '../../../sim/index.ts';
import type { World } from '../../run/world.ts';
import { NO_RESOURCE_LEAKS } from '../../model/resilience-checks.ts';
import { TimerLevels } from './timer-levels.ts';

/** The data that the checks record during a run, besides the call log. */
export interface Observations {
  readonly timers: TimerLevels;
}

const OBSERVATIONS: ContextKey<Observations> = Symbol('observations');

/** Starts recording if any check is on. Call it before the first event. It never changes the run. */
export function observeForChecks({ simulation, scenario: { checks } }: World): void {
  if (checks === undefined) return;
  const timers = new TimerLevels(simulation);
  simulation.context.set(OBSERVATIONS, { timers });
  if (!checks.includes(NO_RESOURCE_LEAKS)) return;
  const { observer } = simulation;
  simulation.observer = {
    ...observer,
    onEvent: (event) => {
      timers.onEvent();
      observer?.onEvent?.(event);
    },
  };
}

export function findObservations(simulation: Simulation): Observations | undefined {
  return simulation.context.get(OBSERVATIONS);
}

/** Makes a run find the source line and the request of each call. It never changes the run. */
export function recordCallSites({ simulation, scenario }: World): void {
  if (scenario.subject.kind === 'services') CallLog.of(simulation, { sites: true });
}
