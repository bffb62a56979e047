import {
  CONSISTENCIES,
  findModelEntry,
  isConsistencyLevel,
  type Consistency,
  type Model,
} from '../../checker/index.ts';
import { getModel } from '../../protocols/index.ts';
import { LINEARIZABLE } from './property-names.ts';
import type { Scenario } from './scenario.ts';

/**
 * Unlike the other levels, convergence applies only to reads after the system has become quiescent.
 */
export const CONVERGENCE = 'quiescent-convergence';

const EVENTUAL_MODELS: readonly unknown[] = ['set-full', 'broadcast', 'eventual-counter'];

/** Whether the model allows stale reads, and requires the final reads to be complete. */
export function isEventualModel(model: string | Model | null): boolean {
  return typeof model === 'string' && EVENTUAL_MODELS.includes(findModelEntry(model)?.name);
}

/** Returns the consistency levels that the protocol guarantees with this configuration. */
export function listGuaranteedLevels({ subject, config }: Scenario): readonly Consistency[] {
  const isEventual = subject.kind === 'protocol' && isEventualModel(getModel(subject));
  return subject.promises?.(config) ?? [isEventual ? CONVERGENCE : LINEARIZABLE];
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
