// The names of the checks of `services/resilience`, and the option `checks` that turns them on.

import { isAutoProfile } from '../../sim/index.ts';
import { listExperimentChecks } from './experiment-checks.ts';

export const REQUESTS_RECOVER = 'requests-recover';
export const WORKERS_RECOVER = 'workers-recover';
export const NO_RESOURCE_LEAKS = 'no-resource-leaks';
export const GRACEFUL_SHUTDOWN = 'graceful-shutdown';
export const WORKS_WITHOUT_FAULTS = 'works-without-faults';

/** The statement of each check. Of several failures in a run, an earlier one here is reported first. */
export const CHECK_STATEMENTS = {
  [REQUESTS_RECOVER]: 'A request that succeeds without faults succeeds again after recovery.',
  [WORKERS_RECOVER]: 'A process that takes work from a server does so again after recovery.',
  [NO_RESOURCE_LEAKS]: 'Connections, timers and open transactions do not grow without bound.',
  [GRACEFUL_SHUTDOWN]: 'A request that a process received before SIGTERM gets its response.',
  [WORKS_WITHOUT_FAULTS]: 'Without faults, no service responds with 5xx, exits or fails to listen.',
} as const;

export type CheckName = keyof typeof CHECK_STATEMENTS;

export const CHECK_NAMES = Object.keys(CHECK_STATEMENTS) as CheckName[];

/** The keys of a scenario that decide which checks are on. */
interface CheckSettings {
  readonly checks?: boolean | Partial<Record<CheckName, boolean | undefined>> | undefined;
  readonly nemesis?: Parameters<typeof isAutoProfile>[0];
}

export function isCheckName(name: string): name is CheckName {
  return Object.hasOwn(CHECK_STATEMENTS, name);
}

/** A check that `checks` does not mention is on only with the profile `auto`. */
export function listEnabledChecks({ checks, nemesis }: CheckSettings): CheckName[] {
  return CHECK_NAMES.filter(
    (name) => (typeof checks === 'object' ? checks[name] : checks) ?? isAutoProfile(nemesis),
  );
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

/** Writes the checks that `auto` implies into the document, so that they outlast the profile. */
export function withExplicitChecks<Document extends CheckSettings>(document: Document): Document {
  if (!isAutoProfile(document.nemesis) || typeof document.checks === 'boolean') return document;
  const enabled = listEnabledChecks(document);
  const named = listExperimentChecks(document.checks);
  const checks =
    (enabled.length === CHECK_NAMES.length && named.length === 0) ||
    Object.fromEntries([
      ...CHECK_NAMES.map((name) => [name, enabled.includes(name)] as const),
      ...named.map((name) => [name, true] as const),
    ]);
  return { ...document, checks };
}
