import { normalize } from 'node:path';

import { createPlaygroundDocument, findOrigin } from '../../report/index.ts';
import { getProtocolFile, hasServices, PROTOCOLS } from '../../scenario/index.ts';
import type { ScenarioDocument } from '../../search/index.ts';
import type { OpenedRun } from '../runs/open-run.ts';
import { RESOLVED_FOLDER } from '../runs/service-files.ts';

export function runsInBrowser({ scenario, scenarioText }: OpenedRun): boolean {
  return (
    !hasServices(scenarioText) &&
    Object.hasOwn(PROTOCOLS, scenario.subject.name) &&
    getProtocolFile(scenario.subject.name) === null
  );
}

/** Returns the `--set` options of a run. A recorded run has them only in its scenario's comment. */
export function listOverrides({ scenario, scenarioText }: OpenedRun): readonly string[] {
  const { file, overrides } = findOrigin(scenario.file);
  if (overrides.length > 0 || !normalize(file ?? '').includes(RESOLVED_FOLDER)) return overrides;
  return /^# .+? with (\S+=.*)$/m.exec(scenarioText)?.slice(1) ?? [];
}

export function toPlaygroundDocument(opened: OpenedRun): ScenarioDocument {
  const { file, name } = opened.scenario;
  return createPlaygroundDocument(opened, file ?? name, listOverrides(opened));
}
