import { existsSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';

import { getProtocolFile, hasServices } from '../../scenario/index.ts';
import type { ScenarioDocument } from './document.ts';
import {
  isInside,
  listAncestors,
  omit,
  readMemoryFile,
  readTextFile,
  realPath,
} from '../../util/index.ts';

/**
 * Sets `protocolFile` for a document that will be stored as `scenarioFile`, so that commands find
 * its code without `--protocol`. `code` is null for a built-in protocol.
 */
export function withProtocolFile<Document extends Partial<ScenarioDocument>>(
  document: Document,
  scenarioFile: string,
  code: string | null = getProtocolFile(document.protocol ?? ''),
): Omit<Document, 'protocolFile'> & Pick<ScenarioDocument, 'protocolFile'> {
  if (code === null) return omit(document, 'protocolFile');
  return { ...document, protocolFile: toStoredPath(code, scenarioFile).replaceAll(sep, '/') };
}

/**
 * Prefers a path from the working directory, which stays valid when the scenario file is copied to
 * another folder of the project.
 */
function toStoredPath(codeFile: string, scenarioFile: string): string {
  const [cwd, code, file] = [process.cwd(), realPath(codeFile), realPath(scenarioFile)];
  const fromCwd = relative(cwd, code);
  const fromFile = relative(dirname(file), code);
  const shared = listAncestors(dirname(file)).find((directory) => isInside(directory, code));
  const isElsewhereInProject = !isInside(cwd, file) && shared !== undefined && isProject(shared);
  if (isInside(cwd, code) && !isElsewhereInProject && findProtocolFile(fromCwd, file) === code)
    return fromCwd;
  return fromFile.startsWith(`..${sep}`) ? fromFile : `./${fromFile}`;
}

function isProject(directory: string): boolean {
  return ['package.json', '.git'].some((name) => existsSync(join(directory, name)));
}

/** Searches the scenario file's directory, then its ancestors, then the working directory. */
export function findProtocolFile(stored: string, scenarioFile: string): string | undefined {
  const above = listAncestors(dirname(realPath(scenarioFile)));
  const directories = /^\.\.?[\\/]/.test(stored) ? above.slice(0, 1) : [...above, process.cwd()];
  return directories.map((directory) => resolve(directory, stored)).find(definesProtocol);
}

/**
 * A YAML file counts only if it has services, because a corpus entry can have the same name as its
 * services file.
 */
function definesProtocol(file: string): boolean {
  const isFile = statSync(file, { throwIfNoEntry: false })?.isFile() === true;
  if (!isFile && readMemoryFile(file) === undefined) return false;
  return !/\.ya?ml$/i.test(file) || hasServices(readTextFile(file));
}
