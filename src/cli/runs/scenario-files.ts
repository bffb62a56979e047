import { resolve } from 'node:path';

import {
  writeScenario,
  withProtocolFile,
  type ScenarioDocument,
  type ScenarioNotes,
} from '../../search/index.ts';
import { hasServices, markSelfContained } from '../../scenario/index.ts';
import { toSafeFileName } from '../../report/index.ts';
import { addSeal, maskYaml, OWN_FILE, writeOutput, type OutputKind } from '../../util/index.ts';
import { prepareOutputPath } from '../io/output-path.ts';

/** Writes a generated scenario and returns the file's path. */
export function writeResolved(document: ScenarioDocument): string {
  const seed = (document.seed ?? '1').replaceAll(/[^\w.-]/g, '_').slice(0, 40);
  const file = prepareOutputPath('resolved', `${toSafeFileName(document.name)}-${seed}.yaml`);
  writeScenarioFile(file, document, {});
  return file;
}

/** Writes a scenario file atomically, adding `protocolFile` if it runs user code. */
export function writeScenarioFile(
  file: string,
  document: Partial<ScenarioDocument>,
  notes: ScenarioNotes,
  kind: OutputKind = OWN_FILE,
): void {
  writeScenarioText(file, writeScenario(withProtocolFile(document, file), notes), kind);
  markSelfContained(resolve(file));
}

/** A copy of the user's services has references to its secrets, because a mask would change their runs. */
export function writeScenarioText(file: string, text: string, kind: OutputKind = OWN_FILE): void {
  const masked = hasServices(text) ? text : maskYaml(text);
  writeOutput(file, kind, kind.isSealed === true ? addSeal(masked) : masked, { mask: false });
}
