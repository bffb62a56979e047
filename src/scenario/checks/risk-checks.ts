// Names the setting behind a violation, and the risks that a run with random faults did not expose.

import { because, fact, renderViolation, type Fact } from '../../checker/index.ts';
import { listExcludedFaults, type Risk } from '../../protocols/index.ts';
import { MAX_OUTLASTED_US, mayOutlast } from '../compile/outlasting-faults.ts';
import { listCheckedLevels } from '../model/consistency-levels.ts';
import { LIVENESS } from '../model/property-names.ts';
import { listOpenRisks } from '../model/open-risks.ts';
import { listTriggers, listUnassumedRisks, writeAcceptance } from '../model/risks.ts';
import type { Scenario } from '../model/scenario.ts';
import type { World } from '../run/world.ts';
import { writeDuration } from '../spec/units.ts';
import type { CheckResult, Findings } from './check-result.ts';

/** The `kind` of the reasons that name the cause of a violation, and the line that accepts it. */
export const ALLOWED_BY_SETTINGS = 'allowed by settings';

/** Adds to each undeclared violation why correct code can have it, and how to accept that. */
export function nameCauses(world: World, findings: Findings): Findings {
  const { declared, isEdited } = world.scenario;
  const unexpected = findings.flatMap(([name, result]) =>
    result?.anomaly !== undefined && declared[name] !== 'violated' ? [name] : [],
  );
  if (unexpected.length === 0) return findings;
  const causes = new Map(unexpected.map((name) => [name, findCause(world, name)]));
  const acceptance = isEdited === true ? null : describeAcceptance(world.scenario, causes);
  return findings.map(([name, result]) => {
    const cause = causes.get(name);
    if (cause === undefined || result?.anomaly === undefined) return [name, result];
    const added: Fact[] = cause.reasons.map((reason) =>
      because(ALLOWED_BY_SETTINGS, fact`Correct code can do this: ${reason}.`),
    );
    if (acceptance !== null && (added.length > 0 || runsCorrectCode(world.scenario)))
      added.push(because(ALLOWED_BY_SETTINGS, acceptance));
    return [
      name,
      { ...result, ...renderViolation(result.anomaly, [...added, ...(result.reasons ?? [])]) },
    ];
  });
}

interface Cause {
  readonly reasons: readonly string[];
  readonly risks: readonly Risk[];
}

function findCause({ scenario, exemptions }: World, property: string): Cause {
  const traced = exemptions.withheld.get(property);
  const risks = listUnassumedRisks(scenario).filter(({ properties }) =>
    properties.includes(property),
  );
  if (traced !== undefined)
    return { reasons: [traced], risks: risks.filter(({ isTraced }) => isTraced) };
  // A planted bug is the likelier cause of whatever the protocol cannot trace.
  const likely = (scenario.bug === null ? risks : []).filter(
    (risk) => risk.isTraced !== true && exemptions.hasOccurred(risk),
  );
  return { reasons: likely.map(({ reason }) => reason), risks: likely };
}

/** One line for the whole run and its other seeds, so that the user need not add properties one by one. */
function describeAcceptance(scenario: Scenario, causes: ReadonlyMap<string, Cause>): Fact {
  const all = [...causes];
  const explained = all.filter(([, { reasons }]) => reasons.length > 0);
  if (explained.length === 0) {
    const declarations = all.map(([name]) => `${name}: violated`).join(', ');
    return fact`If your settings are meant to allow this, add ${`\`properties: { ${declarations} }\``}.`;
  }
  const risks = explained.flatMap(([, cause]) => cause.risks);
  const names = [...explained.map(([name]) => name), ...listChecked(scenario, risks)];
  const accepting = writeAcceptance(scenario, [], names);
  const assumptions = risks.flatMap(({ assumption }) => assumption ?? []);
  const rest = listCheckedLevels({ ...scenario, mayFail: [...scenario.mayFail, ...names] });
  if (rest.length === 0 && listCheckedLevels(scenario).length > 0)
    return fact`Name the level that you expect, as in ${'`properties: { read-your-writes: holds }`'}. To check none, add ${accepting}.`;
  return assumptions.length === 0
    ? fact`To accept this, add ${accepting}.`
    : fact`To keep random faults from causing this, add ${writeAcceptance(scenario, assumptions, [])}. To accept it, add ${accepting}.`;
}

/** Lists the properties of these risks that the scenario checks and expects to hold. */
function listChecked(scenario: Scenario, risks: readonly Risk[]): string[] {
  const { subject, declared } = scenario;
  const checked = [
    LIVENESS,
    ...listCheckedLevels(scenario),
    ...subject.invariants.map(({ name }) => name),
  ];
  return risks
    .flatMap(({ properties }) => properties)
    .filter((name) => checked.includes(name) && declared[name] !== 'violated');
}

function runsCorrectCode({ subject, bug }: Scenario): boolean {
  return subject.isBuiltIn && bug === null;
}

/**
 * A run with random faults and no violation does not pass if its settings are known to allow one,
 * or if no fault can outlast one of their timeouts. Returns null otherwise.
 */
export function checkSettingsTried(scenario: Scenario): CheckResult | null {
  const { nemesis, declared, isEdited, assumes, writtenTimeouts } = scenario;
  if (nemesis === null || isEdited === true || Object.values(declared).includes('violated'))
    return null;
  const { isDefault = false, profile } = nemesis;
  const excluded = listExcludedFaults(assumes);
  const risks = listOpenRisks(scenario).filter((risk) => {
    if (risk.isRare === true) return false;
    if (risk.faults === undefined) return isDefault;
    return listTriggers(risk).some((kind) => profile.weights[kind] && !excluded.includes(kind));
  });
  const tooLong = mayOutlast(scenario)
    ? writtenTimeouts.find(({ us }) => us > MAX_OUTLASTED_US)
    : undefined;
  if (risks.length === 0 && tooLong === undefined) return null;
  const sentence =
    risks.length > 0
      ? `these settings are not safe, although no violation showed it: ${risks.map(({ reason }) => reason).join('; ')}. Run more seeds, or accept it with ${writeAcceptance(
          scenario,
          risks.flatMap(({ assumption }) => assumption ?? []),
          listChecked(
            scenario,
            risks.filter(({ assumption }) => assumption === undefined),
          ),
        )}.`
      : `${tooLong!.setting} is ${writeDuration(tooLong!.us)}, and no fault outlasts more than ${writeDuration(MAX_OUTLASTED_US)}. Shorten it, or accept that with ${writeAcceptance(scenario, ['no fault outlasts the run'], [])}.`;
  return { verdict: 'vacuous', sentence, procedure: 'none' };
}
