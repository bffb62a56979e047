// The names of the resilience checks, and the option `checks`, which also covers the experiments.

import { isAutoProfile } from '../../sim/index.ts';
import { EXPERIMENT_CHECKS, type ExperimentCheck } from './experiment-checks.ts';

export const REQUESTS_RECOVER = 'requests-recover';
export const WORKERS_RECOVER = 'workers-recover';
export const NO_RESOURCE_LEAKS = 'no-resource-leaks';
export const GRACEFUL_SHUTDOWN = 'graceful-shutdown';
export const WORKS_WITHOUT_FAULTS = 'works-without-faults';

/** The statement of each check. Of several failures in a run, an earlier one here is reported first. */
export const CHECK_STATEMENTS = {
  [REQUESTS_RECOVER]: 'A request that succeeds without faults succeeds again after recovery.',
  [WORKERS_RECOVER]: 'A process that takes work from a server does so again after recovery.',
  [NO_RESOURCE_LEAKS]:
    'Connections, timers, open files and open transactions do not grow without bound.',
  [GRACEFUL_SHUTDOWN]: 'A request that a process received before SIGTERM gets its response.',
  [WORKS_WITHOUT_FAULTS]: 'Without faults, no service responds with 5xx, exits or fails to listen.',
} as const;

export type CheckName = keyof typeof CHECK_STATEMENTS;

export const CHECK_NAMES = Object.keys(CHECK_STATEMENTS) as CheckName[];

/** The keys of the option `checks`. */
export const OPTIONAL_CHECKS: readonly string[] = [...CHECK_NAMES, ...EXPERIMENT_CHECKS];

/** The keys of a scenario that decide which checks are on. */
interface CheckSettings {
  readonly checks?: boolean | Readonly<Record<string, boolean | undefined>> | undefined;
  readonly nemesis?: Parameters<typeof isAutoProfile>[0];
}

export function isCheckName(name: string): name is CheckName {
  return Object.hasOwn(CHECK_STATEMENTS, name);
}

/** Whether the faults are drawn from a profile for services, and not all scheduled by the user. */
function drawsServiceFaults({ nemesis }: CheckSettings): boolean {
  const profile = typeof nemesis === 'string' ? nemesis : nemesis?.profile;
  return isAutoProfile(nemesis) || profile === 'services';
}

function isEnabled(name: string, settings: CheckSettings): boolean {
  const { checks } = settings;
  return (typeof checks === 'object' ? checks[name] : checks) ?? drawsServiceFaults(settings);
}

export function listEnabledChecks(settings: CheckSettings): CheckName[] {
  return CHECK_NAMES.filter((name) => isEnabled(name, settings));
}

export function listExperimentChecks(settings: CheckSettings): ExperimentCheck[] {
  return EXPERIMENT_CHECKS.filter((name) => isEnabled(name, settings));
}

/**
 * Turns on the checks of services for a scenario with faults, unless it turns some on by name.
 * @param off The checks that this kind of run leaves off.
 */
export function withDefaultChecks<Document extends CheckSettings>(
  document: Document,
  off: readonly string[] = [],
): Document {
  const { checks = {} } = document;
  if (drawsServiceFaults(document)) return document;
  if (typeof checks === 'boolean' || Object.values(checks).includes(true)) return document;
  const switches = OPTIONAL_CHECKS.map(
    (name) => [name, checks[name] ?? !off.includes(name)] as const,
  );
  return {
    ...document,
    checks: switches.every(([, isOn]) => isOn) || Object.fromEntries(switches),
  };
}

/** Lists the checks that are off although the user has not turned them off. */
export function listDormantChecks(settings: CheckSettings): string[] {
  const withProfile = { checks: settings.checks, nemesis: 'auto' };
  return OPTIONAL_CHECKS.filter(
    (name) => isEnabled(name, withProfile) && !isEnabled(name, settings),
  );
}

/** Lists the checks that the user has named, which need an experiment even if no request suits them. */
export function listRequiredExperimentChecks({ checks }: CheckSettings): ExperimentCheck[] {
  if (typeof checks !== 'object') return [];
  const isProfile =
    OPTIONAL_CHECKS.every((name) => checks[name] !== undefined) &&
    CHECK_NAMES.some((name) => checks[name] === true);
  return EXPERIMENT_CHECKS.filter((name) => !isProfile && checks[name] === true);
}

/**
 * Lists the checks that some run of a campaign must exercise. The others are on only where they
 * apply: not every service has a worker, or a request that lasts until a SIGTERM.
 */
export function listRequiredChecks({ checks }: CheckSettings, hasFaults: boolean): CheckName[] {
  if (typeof checks === 'object') {
    // A list of all checks is the written form of a profile, as in a shrunk scenario.
    const isWhole = CHECK_NAMES.every((name) => checks[name] !== undefined);
    return CHECK_NAMES.filter((name) => !isWhole && checks[name] === true);
  }
  // Without faults, it is the simulation and not the service that leaves recovery untested.
  return checks === true && !hasFaults ? [REQUESTS_RECOVER] : [];
}

/** Returns the sentence that tells the user how to accept a check that examines nothing. */
export function adviseOnTurningOff(check: string): string {
  return `If it does not apply, turn it off: \`checks: { '${check}': false }\`.`;
}

/** Writes the checks that a profile implies into the document, so that they outlast the profile. */
export function withExplicitChecks<Document extends CheckSettings>(document: Document): Document {
  if (!drawsServiceFaults(document) || typeof document.checks === 'boolean') return document;
  const switches = OPTIONAL_CHECKS.map((name) => [name, isEnabled(name, document)] as const);
  return {
    ...document,
    checks: switches.every(([, isOn]) => isOn) || Object.fromEntries(switches),
  };
}
