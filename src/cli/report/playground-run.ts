import { createPlaygroundDocument, findOrigin } from '../../report/index.ts';
import { getProtocolFile, hasServices, PROTOCOLS } from '../../scenario/index.ts';
import type { ScenarioDocument } from '../../search/index.ts';
import type { OpenedRun } from '../runs/open-run.ts';

export function runsInBrowser({ scenario, scenarioText }: OpenedRun): boolean {
  return !hasServices(scenarioText) && Object.hasOwn(PROTOCOLS, scenario.subject.name) && getProtocolFile(scenario.subject.name) === null;
}

/** Returns the `--set` options with which a run was made. */
export function listOverrides({ scenario }: OpenedRun): readonly string[] {
  return findOrigin(scenario.file).overrides;
}

export function toPlaygroundDocument(opened: OpenedRun): ScenarioDocument {
  const { file, name } = opened.scenario;
  return createPlaygroundDocument(opened, file ?? name, listOverrides(opened));
}
