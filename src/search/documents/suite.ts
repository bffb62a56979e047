import type { CampaignHints } from '../../protocols/index.ts';
import { SUITE_TAG, type RunSubject } from '../../scenario/index.ts';
import { omit } from '../../util/index.ts';
import type { ScenarioDocument } from './document.ts';

/**
 * A suite is a scenario from which each seed generates its own settings, as with `--swarm`. It is
 * not exercised unless its runs reach the goals of its protocol.
 */
export function isSuite({ tags }: { readonly tags?: readonly string[] | undefined }): boolean {
  return tags?.includes(SUITE_TAG) === true;
}

/** Returns the scenario that runs as it is written. */
export function withoutSuiteTag(document: ScenarioDocument): ScenarioDocument {
  if (!isSuite(document)) return document;
  const tags = document.tags!.filter((tag) => tag !== SUITE_TAG);
  return { ...omit(document, 'tags'), ...(tags.length > 0 && { tags }) };
}

/** Returns the settings, focuses and small runs of a protocol that fit this scenario. */
export function selectHints(
  document: ScenarioDocument,
  protocol: RunSubject | undefined,
): CampaignHints | undefined {
  const hints = protocol?.campaign;
  const { suiteLevel, config = {}, workload, script = [] } = document;
  const operations = [...Object.keys(workload?.mix ?? {}), ...script.map((step) => step.do)];
  return hints?.select?.({ isSuite: isSuite(document), suiteLevel, config, operations }) ?? hints;
}
