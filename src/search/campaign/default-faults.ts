// A campaign tests a system under faults, unless its scenario says otherwise.

import { hasAnyFault } from '../../scenario/index.ts';
import { getRunSubject, type ScenarioDocument, type Subject } from '../documents/document.ts';
import type { CampaignOutcome } from './campaign.ts';
import { countScenario } from './scenario-tally.ts';

/** The settings that a campaign adds to a scenario. */
interface CampaignDefaults {
  readonly faults?: 'auto' | 'default';
}

export function selectCampaignDefaults(subject: Subject): CampaignDefaults {
  const { document } = subject;
  const { planner, isTest = false } = getRunSubject(subject);
  // A seed of a test must give the same run as in its runner.
  if (isTest || isDescribed(document)) return {};
  if ((document.faults ?? document.nemesis) !== undefined) return {};
  return { faults: planner === undefined ? 'default' : 'auto' };
}

/** A scenario that describes its run, by `require` or an expected violation, has its own evidence. */
function isDescribed({ require, experiment, properties = {} }: ScenarioDocument): boolean {
  return (require ?? experiment) !== undefined || Object.values(properties).includes('violated');
}

/** Lists the scenarios in which no fault met the work of a client, with the reason and the fix. */
export function listUndisturbed({
  tally,
  subjects,
}: CampaignOutcome): { scenario: string; reason: string }[] {
  // A violation ends a run early.
  if (tally.failed > 0) return [];
  return subjects.flatMap(({ document }) => {
    const { runs, undisturbed, faults = 0 } = countScenario(tally, document.name);
    if (undisturbed !== runs || !hasAnyFault(document) || isDescribed(document)) return [];
    const cause =
      faults === 0
        ? 'no fault had an effect. Run more seeds, or change `faults`'
        : 'every fault fell before the first request or after the last. Move the faults, or let the clients work for longer';
    return {
      scenario: document.name,
      reason: `${document.name}: no fault met the work of a client in ${runs === 1 ? 'its only run' : `any of ${runs} runs`}, because ${cause}. To test without faults, set \`faults: none\``,
    };
  });
}
