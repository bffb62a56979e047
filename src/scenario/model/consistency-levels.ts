import { CONSISTENCIES, isConsistencyLevel, type Consistency } from '../../checker/index.ts';
import { LINEARIZABLE } from './property-names.ts';
import type { Scenario } from './scenario.ts';

/**
 * Unlike the other levels, convergence applies only to reads after the system has become quiescent.
 */
export const CONVERGENCE = 'quiescent-convergence';

/** Returns the consistency levels that the protocol guarantees with this configuration. */
export function listGuaranteedLevels({ subject, config }: Scenario): readonly Consistency[] {
  return subject.promises?.(config) ?? [LINEARIZABLE];
}

/**
 * Returns the levels to check, strongest first: those guaranteed and those that the scenario
 * declares.
 */
export function listCheckedLevels(scenario: Scenario): readonly Consistency[] {
  const wanted = new Set<string>([
    ...listGuaranteedLevels(scenario),
    ...Object.keys(scenario.declared).filter((name) => isConsistencyLevel(name)),
  ]);
  return CONSISTENCIES.filter((level) => wanted.has(level));
}
