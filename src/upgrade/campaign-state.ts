import { asList, asMapping, changeFields, ifMapping, withDefaults, type Data } from './data.ts';
import { hashOld, listOldDocuments, listOldPlans } from './old-digest.ts';
import { hasOldHandlers, upgradeHandlers, upgradeTally } from './tally.ts';
import { readVersion } from './version.ts';

export const CAMPAIGN_FORMAT = 'splitbrain-campaign/2';

/** The campaign that would resume from a state file. */
export interface CurrentCampaign {
  readonly documents: readonly object[];
  readonly plan: object;
  readonly digest: string;
  readonly scenarioDigests: readonly string[];
}

/**
 * Upgrades the lines of a state file. The first is its header, whose digests become those of
 * `current` if they stand for the same scenarios and plan.
 * @throws FormatError
 */
export function upgradeCampaignState(
  rows: readonly unknown[],
  current?: CurrentCampaign,
): readonly unknown[] {
  const [first, ...lines] = rows;
  if (readVersion(first, CAMPAIGN_FORMAT) === 2)
    return lines.some((line) => hasOldHandlers(asMapping(line)))
      ? [first, ...lines.map((line) => upgradeHandlers(asMapping(line)))]
      : rows;
  const header = withDefaults(asMapping(first), { scenarioDigests: null });
  const upgradeLine = ifMapping((line) =>
    withDefaults(changeFields(line, { tally: ifMapping(upgradeTally) }), { inputs: {} }),
  );
  return [
    { ...header, ...(current && upgradeDigests(header, current)), format: CAMPAIGN_FORMAT },
    ...lines.map((line) => upgradeLine(line)),
  ];
}

function upgradeDigests(header: Data, current: CurrentCampaign): Data {
  const stored = asList(header['scenarioDigests']);
  const forms = current.documents.map((document) => listOldDocuments(document as Data));
  const found = forms.map((all, index) => all.find((form) => hashOld(form) === stored[index]));
  // Without a digest for each scenario, there would be too many combinations of their forms.
  const lists =
    forms.length === 1
      ? forms[0]!.map((form) => [form])
      : [forms.map((all, index) => found[index] ?? all[0])];
  const isSame = listOldPlans(current.plan as Data).some((plan) =>
    lists.some((documents) => hashOld([documents, plan]) === header['digest']),
  );
  return {
    ...(isSame && { digest: current.digest }),
    ...(stored.length > 0 && {
      scenarioDigests: stored.map((old, index) =>
        found[index] === undefined ? old : current.scenarioDigests[index],
      ),
    }),
  };
}
