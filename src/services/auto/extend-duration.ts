import type { Fault } from '../../sim/index.ts';
import type { Scenario } from '../../scenario/model/scenario.ts';

const LEAD_US = 1_000;

/** Creates a fault that makes a run longer. It starts at the last moment, so it changes nothing earlier. */
export function createExtension(scenario: Scenario, extendByUs: number): Fault {
  return {
    id: findFreeId(scenario, 'longer-run'),
    start: { atUs: Math.max(0, scenario.durationUs - LEAD_US) },
    end: null,
    action: { kind: 'extend-duration', extendByUs },
  };
}

/** Returns an id that none of the scripted faults has. */
export function findFreeId(scenario: Scenario, wanted: string): string {
  const isTaken = scenario.faults.some(({ id }) => id === wanted);
  return isTaken ? findFreeId(scenario, `${wanted}-fault`) : wanted;
}
