// Compares what the settings of a built-in protocol give up with what its scenario accepts.
// Only the scenario's `assumes` and `properties` weaken a test. A risk explains a violation, aims the
// search, and keeps a run that did not expose it from passing.

import {
  listExcludedFaults,
  SCENARIO_ASSUMPTIONS,
  type Assumption,
  type Risk,
} from '../../protocols/index.ts';
import type { NemesisKind } from '../../sim/index.ts';
import { isBasedOnBuiltIn } from './registry.ts';
import type { Scenario } from './scenario.ts';
import type { RunSubject } from './subject.ts';

/** The declaration that accepts the violations which a setting or a broken assumption explains. */
export const MAY_FAIL = 'may-fail';

/** Returns the kinds of random fault that the subject cannot take, or that `assumes` rules out. */
export function listOmittedFaults(
  subject: Pick<RunSubject, 'fatalFaults' | 'listRisks'>,
  config: unknown,
  serverCount: number,
  assumes: readonly Assumption[] = [],
): string[] {
  const risks = assumes.length === 0 ? [] : (subject.listRisks?.(config, serverCount) ?? []);
  return [
    ...(subject.fatalFaults?.(config) ?? []),
    ...listExcludedFaults(assumes),
    // How short a pause must be, for example, depends on the lease.
    ...risks.flatMap((risk) => (isAssumed(risk, assumes) ? (risk.faults ?? []) : [])),
  ];
}

/** Returns the risks that no assumption rules out. */
export function listUnassumedRisks({ subject, config, servers, assumes }: Scenario): Risk[] {
  const risks = subject.listRisks?.(config, servers.length) ?? [];
  return risks.filter((risk) => !isAssumed(risk, assumes));
}

function isAssumed({ assumption }: Risk, assumes: readonly Assumption[]): boolean {
  return assumption !== undefined && assumes.includes(assumption);
}

/**
 * Returns the risk that allows every violation of a property, if the scenario accepts those.
 * @param hasOccurred Before a run, only a risk that needs no fault counts.
 */
export function findAcceptedRisk(
  scenario: Scenario,
  property: string,
  hasOccurred = ({ faults }: Risk): boolean => faults === undefined,
): Risk | undefined {
  if (!scenario.mayFail.includes(property)) return undefined;
  return listUnassumedRisks(scenario).find(
    (risk) => risk.properties.includes(property) && risk.isTraced !== true && hasOccurred(risk),
  );
}

export function listTriggers({ faults = [], alsoExposedBy = [] }: Risk): NemesisKind[] {
  return [...faults, ...alsoExposedBy];
}

/** Whether random faults stay within a bound on delay. A user's protocol states its own bounds. */
export function assumesBound(
  { subject, assumes }: Scenario,
  { types }: { readonly types?: readonly string[] },
): boolean {
  if (!isBasedOnBuiltIn(subject)) return true;
  return types === undefined
    ? assumes.includes('pauses are shorter than leases') ||
        assumes.includes('processes do not pause')
    : assumes.includes('messages arrive in time');
}

/** Returns the lines that a scenario needs to accept these risks, together with those that it has. */
export function writeAcceptance(
  { assumes }: Pick<Scenario, 'assumes'>,
  added: readonly Assumption[],
  properties: readonly string[],
): string {
  const declarations = [...new Set(properties)].map((name) => `${name}: ${MAY_FAIL}`);
  return [
    ...(added.length === 0
      ? []
      : [`assumes: [${[...new Set([...assumes, ...added])].join(', ')}]`]),
    ...(properties.length === 0 ? [] : [`properties: { ${declarations.join(', ')} }`]),
  ]
    .map((line) => `\`${line}\``)
    .join(' and ');
}

/** Lists a scenario's assumptions, and the properties that it lets fail. */
export function listWeakenings({
  assumes,
  mayFail,
}: Pick<Scenario, 'assumes' | 'mayFail'>): string[] {
  return [...assumes, ...mayFail];
}

/** Words the result of {@link listWeakenings} for the line beside a pass. */
export function describeWeakenings(names: readonly string[]): string {
  const isAssumption = (name: string): boolean => SCENARIO_ASSUMPTIONS.some((one) => one === name);
  const properties = names.filter((name) => !isAssumption(name)).join(', ');
  return [names.filter(isAssumption).join(', '), properties && `${properties} may fail`]
    .filter((part) => part !== '')
    .join('; ');
}
