import { statSync } from 'node:fs';
import { join } from 'node:path';

import { listYamlFiles } from '../../search/index.ts';
import { hasProtocolFile, hasServices } from '../../scenario/index.ts';
import { readTextFile } from '../../util/index.ts';

export { PROJECT_SCENARIOS, listYamlFiles } from '../../search/index.ts';

/** The folder for generated scenarios. */
export const RESOLVED_FOLDER = join('.splitbrain', 'resolved');

/**
 * Lists the scenario files at a path that define services. Like modules, they must be loaded before
 * use.
 */
export function listServiceFiles(path: string): string[] {
  return filterScenarioFiles(path, hasServices);
}

/** Lists the scenario files at a path that have a `protocolFile`. */
export function listScenariosWithProtocolFile(path: string): string[] {
  return filterScenarioFiles(path, hasProtocolFile);
}

/** Returns true if any scenario file at a path needs code to be loaded. */
export function needsCode(path: string): boolean {
  return filterScenarioFiles(path, (text) => hasServices(text) || hasProtocolFile(text)).length > 0;
}

function filterScenarioFiles(path: string, matches: (text: string) => boolean): string[] {
  const stats = statSync(path, { throwIfNoEntry: false });
  const files = stats?.isDirectory() === true ? listYamlFiles(path) : [path];
  return files.filter((file) => /\.ya?ml$/i.test(file) && matches(readOrEmpty(file)));
}

/** A file that is missing or is not text is reported later, by the command that selects it. */
function readOrEmpty(file: string): string {
  try {
    return readTextFile(file);
  } catch {
    return '';
  }
}
