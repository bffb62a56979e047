import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { yamlFiles } from '../../search/documents/yaml-files.ts';
import { hasProtocolFile, hasServices } from '../../scenario/compile/has-services.ts';
import { readTextFile } from '../../util/text/decode-text.ts';

export { OWN_SCENARIOS, yamlFiles } from '../../search/documents/yaml-files.ts';

/** The folder for generated scenarios. */
export const RESOLVED = join('.splitbrain', 'resolved');

/**
 * Lists the scenario files at a path that define services. Like modules, they must be loaded before
 * use.
 */
export function serviceFiles(word: string): string[] {
  return scenarioFilesWhere(word, hasServices);
}

/** Lists the scenario files at a path that have a `protocolFile`. */
export function scenariosWithProtocolFile(word: string): string[] {
  return scenarioFilesWhere(word, hasProtocolFile);
}

/** Returns true if any scenario file at a path needs code to be loaded. */
export function needsCode(word: string): boolean {
  return scenarioFilesWhere(word, (text) => hasServices(text) || hasProtocolFile(text)).length > 0;
}

function scenarioFilesWhere(word: string, matches: (text: string) => boolean): string[] {
  const stats = statSync(word, { throwIfNoEntry: false });
  const files = stats?.isDirectory() === true ? yamlFiles(word) : [word];
  return files.filter(
    (file) => /\.ya?ml$/i.test(file) && existsSync(file) && matches(readOrEmpty(file)),
  );
}

/** A file that is not text is reported later, by the command that selects it. */
function readOrEmpty(file: string): string {
  try {
    return readTextFile(file);
  } catch {
    return '';
  }
}
