// A suite may draw settings that are safe only under an assumption. It writes that assumption into
// the run, but only if its hints list it, and never for a setting that the user wrote.

import type { Assumption, CampaignHints, Risk } from '../../protocols/index.ts';

/** Returns the assumption that rules a risk out, or else the properties that must be let fail. */
export function listNeeds({ assumption, properties, isTraced }: Risk): readonly string[] {
  // A level that is not traced would not be checked at all, so only the strongest one is given up.
  return assumption === undefined ? properties.slice(0, isTraced ? Infinity : 1) : [assumption];
}

export function isAcceptedBySuite(
  risk: Risk,
  hints: CampaignHints | undefined,
  isWritten: (setting: string) => boolean,
): boolean {
  return (
    hints?.variantsAssume?.includes(listNeeds(risk)[0]!) === true && !risk.settings.some(isWritten)
  );
}

/** Returns what the accepted risks need, except what would also hide one of the others. */
export function grantNeeds(
  risks: readonly Risk[],
  isAccepted: (risk: Risk) => boolean,
): { assumes: Assumption[]; mayFail: string[] } {
  const accepted = risks.filter(isAccepted);
  const refused = risks
    .filter((risk) => !accepted.includes(risk))
    .flatMap((risk) => [...listNeeds(risk), ...risk.properties]);
  const keep = <Name extends string>(names: readonly Name[]): Name[] =>
    [...new Set(names)].filter((name) => !refused.includes(name));
  return {
    assumes: keep(accepted.flatMap(({ assumption }) => assumption ?? [])),
    mayFail: keep(
      accepted.flatMap((risk) => (risk.assumption === undefined ? listNeeds(risk) : [])),
    ),
  };
}
