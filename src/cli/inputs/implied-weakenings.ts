import { compileScenario, PROTOCOLS, type Scenario } from '../../scenario/index.ts';
import { isSuite } from '../../search/index.ts';
import type { Weakenings } from '../../upgrade/index.ts';
import { ScenarioError } from '../../util/index.ts';

/** Returns what the settings of a stored scenario used to imply. The command that runs it reports its errors. */
export function findImpliedWeakenings(text: string): Weakenings | null {
  try {
    const scenario = compileScenario(text, 'stored.yaml', PROTOCOLS);
    return isSuite(scenario) || scenario.isEdited === true ? null : listImplied(scenario);
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

function listImplied(scenario: Scenario): Weakenings {
  const {
    subject,
    config,
    servers,
    nemesis,
    declared,
    mayFail: written,
    writtenTimeouts,
    durationUs,
  } = scenario;
  const risks = subject.listRisks?.(config, servers.length) ?? [];
  const hasLongTimeout =
    subject.listRisks !== undefined && writtenTimeouts.some(({ us }) => 3 * us > 2 * durationUs);
  const assumes = [
    ...scenario.assumes,
    ...risks.flatMap(({ assumption }) => assumption ?? []),
    ...(hasLongTimeout ? ['no fault outlasts the run'] : []),
  ];
  const mayFail = risks.flatMap(({ assumption, properties, isTraced }) => {
    if (assumption !== undefined) return [];
    return isTraced === true
      ? properties
      : properties.filter((name) => name === subject.defaultLevel);
  });
  return {
    assumes: nemesis === null ? [] : [...new Set(assumes)],
    mayFail: [...new Set(mayFail)].filter(
      (name) => !Object.hasOwn(declared, name) && !written.includes(name),
    ),
  };
}
