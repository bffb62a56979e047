import {
  CONSISTENCIES,
  findModelEntry,
  impliedBy,
  isConsistency,
  isConsistencyLevel,
  type Consistency,
  type Model,
} from '../../checker/index.ts';
import { getModel } from '../../protocols/index.ts';
import type { ContextKey } from '../../sim/index.ts';
import { LINEARIZABLE } from './property-names.ts';
import { findAcceptedRisk } from './risks.ts';
import type { Scenario } from './scenario.ts';
import type { Agreement } from './subject.ts';

/**
 * Unlike the other levels, convergence applies only to reads after the system has become quiescent.
 */
export const CONVERGENCE = 'quiescent-convergence';

/** The result of {@link listCheckedLevels} for the run. */
export const CHECKED_LEVELS: ContextKey<readonly Consistency[]> = Symbol('checked levels');

const EVENTUAL_MODELS: readonly unknown[] = ['set-full', 'broadcast', 'eventual-counter'];

/** Whether the model allows stale reads, and requires the final reads to be complete. */
export function isEventualModel(model: string | Model | null): boolean {
  return typeof model === 'string' && EVENTUAL_MODELS.includes(findModelEntry(model)?.name);
}

/** For each `suiteLevel`, the level that it checks and the next stronger one. */
export const SUITE_LEVELS = {
  sequential: { level: 'sequential', stronger: 'linearizable' },
  causal: { level: 'weak-causal', stronger: 'sequential' },
} as const;

/** Returns the consistency levels that the protocol guarantees with this configuration. */
function listGuaranteedLevels({ subject, config, suiteLevel }: Scenario): readonly Consistency[] {
  const isEventual = !subject.selfDriven && isEventualModel(getModel(subject));
  const own = subject.consistency?.(config) ?? (isEventual ? [CONVERGENCE] : undefined);
  if (suiteLevel === undefined) return own ?? [LINEARIZABLE];
  const { level } = SUITE_LEVELS[suiteLevel];
  // No setting or declaration may turn the suite's check off.
  const levels = new Set<Consistency>([level, ...(own ?? [])]);
  const isOurs = subject.isBuiltIn || subject.basedOn !== undefined;
  if (isOurs && own === undefined) levels.add(LINEARIZABLE);
  // The weaker levels also allow a store that never replicates.
  if (!isOurs && !levels.has(LINEARIZABLE)) levels.add(CONVERGENCE);
  return [...levels];
}

/**
 * Returns the levels to check, strongest first: those that the scenario names, or else the protocol's
 * default level. The configuration can only add to them.
 */
export function listCheckedLevels(scenario: Scenario): readonly Consistency[] {
  const { subject, declared, mayFail, suiteLevel } = scenario;
  // An invariant may have the name of an isolation level.
  const isLevel = (name: string): boolean =>
    isConsistency(name) &&
    (isConsistencyLevel(name) || subject.invariants.every((own) => own.name !== name));
  const named = Object.keys(declared).filter(isLevel);
  const namesLevel = named.length > 0 || suiteLevel !== undefined;
  const wanted = new Set<string | undefined>([
    ...listGuaranteedLevels(scenario),
    ...named,
    ...(namesLevel ? [] : [subject.defaultLevel]),
  ]);
  for (const level of mayFail) if (findAcceptedRisk(scenario, level)) wanted.delete(level);
  return CONSISTENCIES.filter((level) => wanted.has(level));
}

/** Some levels let each client order concurrent writes in its own way, for good. */
export function findAgreement(levels: readonly Consistency[]): Agreement {
  const has = (...names: Consistency[]): boolean =>
    levels.flatMap((level) => [level, ...impliedBy(level)]).some((level) => names.includes(level));
  if (has('causal-convergence', CONVERGENCE)) return 'latest value';
  return has('weak-causal', 'pram') ? 'next write' : 'any value';
}

/** Returns what the replicas of a user's store must agree on, or undefined for the strictest rule. */
export function getAgreement({
  subject,
  config,
  declared,
  suiteLevel,
}: Scenario): Agreement | undefined {
  if (declared[CONVERGENCE] !== undefined) return undefined;
  if (suiteLevel === undefined) return subject.agreement;
  const ofSuite = findAgreement([SUITE_LEVELS[suiteLevel].level]);
  if (subject.consistency === undefined) return ofSuite;
  const own = subject.agreement ?? findAgreement(subject.consistency(config));
  return own === 'latest value' ? own : ofSuite;
}
