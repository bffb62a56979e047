import type { Subject } from '../documents/document.ts';
import { isSuite } from '../documents/suite.ts';

/**
 * Selects the scenarios in which to search for planted bugs: those without a planted bug or an
 * expected violation, narrowed to the tag `campaign` if any has it.
 */
export function selectBaseScenarios(subjects: readonly Subject[], protocol: string): Subject[] {
  const matching = subjects.filter(
    ({ document: { protocol: name, bug, properties, tags = [] } }) =>
      !isSuite({ tags }) &&
      name === protocol &&
      bug === undefined &&
      // These scenarios only show that the defaults pass. Bugs need scenarios with more features
      // enabled.
      !tags.includes('defaults') &&
      !tags.includes('playground') &&
      !Object.values(properties ?? {}).includes('violated'),
  );
  const tagged = matching.filter(isCampaign);
  return tagged.length > 0 ? tagged : matching;
}

export function isCampaign({ document }: Subject): boolean {
  return (document.tags ?? []).includes('campaign');
}
