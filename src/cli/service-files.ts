import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { hasProtocolFile, hasServices } from '../scenario/has-services.ts';
import { isFolder } from './file-error.ts';

/** Where people's own scenario files lie. */
export const OWN_SCENARIOS = 'scenarios';
/** Where scenarios are written that no person wrote as they are. */
export const RESOLVED = join('.splitbrain', 'resolved');

/** The scenario files below a folder. */
export function yamlFiles(folder: string): string[] {
  return existsSync(folder) ? yamlFilesBelow(folder).sort((a, b) => (a < b ? -1 : 1)) : [];
}

/** Node's own recursion asks for every file whether it is a folder, and enters node_modules. */
function yamlFilesBelow(folder: string): string[] {
  const before = join(folder, '-').slice(0, -1);
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = before + entry.name;
    if (entry.isDirectory() || (entry.isSymbolicLink() && isFolder(path)))
      return entry.name === 'node_modules' ? [] : yamlFilesBelow(path);
    return /\.ya?ml$/.test(entry.name) ? [path] : [];
  });
}

/** The scenario files with services that a word may mean: it is one, or a folder of such; these bring code, as a module does. */
export function serviceFiles(word: string): string[] {
  return scenarioFilesWhere(word, hasServices);
}

/** The scenario files at a path that name their code under `protocolFile`. */
export function scenariosWithProtocolFile(word: string): string[] {
  return scenarioFilesWhere(word, hasProtocolFile);
}

/** Whether a scenario file at a path needs code to be loaded. */
export function needsCode(word: string): boolean {
  return scenarioFilesWhere(word, (text) => hasServices(text) || hasProtocolFile(text)).length > 0;
}

function scenarioFilesWhere(word: string, matches: (text: string) => boolean): string[] {
  const stats = statSync(word, { throwIfNoEntry: false });
  const files = stats?.isDirectory() === true ? yamlFiles(word) : [word];
  return files.filter(
    (file) => /\.ya?ml$/.test(file) && existsSync(file) && matches(readFileSync(file, 'utf8')),
  );
}
