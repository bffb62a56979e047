import type { SystemTimes } from '../../sim/index.ts';
import { isMapping } from '../../util/index.ts';
import { assumesBound } from '../model/risks.ts';
import type { Scenario } from '../model/scenario.ts';

/** The timeout of a system that declares none. The times of a swarm run are written for it. */
export const USUAL_TIMEOUT_US = 300_000;

/** Returns the times that the long random faults of a scenario are scaled to. */
export function getSystemTimes(scenario: Scenario): SystemTimes {
  const { subject, config } = scenario;
  const bounds = (subject.listDelayBounds?.(config) ?? []).filter((bound) =>
    assumesBound(scenario, bound),
  );
  return {
    timeoutsUs: [...new Set(listDurationsUs(config, 2))],
    boundedDelays: bounds.flatMap(({ types, maxUs }) =>
      types === undefined ? [] : [{ types, maxUs }],
    ),
  };
}

/** A parsed configuration has its durations, and ranges of them, in fields that end in `Us`. */
function listDurationsUs(config: unknown, depth: number): number[] {
  if (depth === 0 || !isMapping(config)) return [];
  return Object.entries(config).flatMap(([key, value]) =>
    key.endsWith('Us')
      ? [value].flat().filter((us) => typeof us === 'number')
      : listDurationsUs(value, depth - 1),
  );
}
