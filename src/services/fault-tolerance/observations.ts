import { CallLog, type Simulation, type ContextKey } from '../../sim/index.ts';
import type { World } from '../../scenario/run/world.ts';
import { NO_RESOURCE_LEAKS } from '../../scenario/model/resilience-checks.ts';
import { TimerLevels } from './timer-levels.ts';

const TIMER_LEVELS: ContextKey<TimerLevels> = Symbol('timer levels');

/** Starts recording if any check is on. Call it before the first event. It never changes the run. */
export function observeForChecks({ simulation, scenario: { checks } }: World): void {
  if (checks === undefined) return;
  const timers = new TimerLevels(simulation);
  simulation.context.set(TIMER_LEVELS, timers);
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

/** Returns undefined unless a check is on. */
export function findTimerLevels(simulation: Simulation): TimerLevels | undefined {
  return simulation.context.get(TIMER_LEVELS);
}

/** Makes a run find the source line and the request of each call. It never changes the run. */
export function recordCallSites({ simulation }: World): void {
  CallLog.of(simulation, { sites: true });
}
