import { statSync } from 'node:fs';
import { join } from 'node:path';

import {
  listAncestors,
  readTextFile,
  TextError,
  toError,
  YamlSource,
  type Path,
} from '../../../util/index.ts';
import { recordInput } from '../../../sim/index.ts';
import { ProjectError, showPath } from './project-error.ts';
import type { Files } from './manifest.ts';

export const PROJECT_FILES: Files = { kind: getKind, read: readText };

/** Returns what is at a path, and records that the simulation depends on it. */
export function getKind(path: string): 'file' | 'folder' | null {
  recordInput('type', path);
  try {
    return statSync(path).isDirectory() ? 'folder' : 'file';
  } catch {
    return null;
  }
}

export function readText(file: string): string {
  if (getKind(file) !== 'file') throw createNotFoundError(file, 'Create it, or correct the path.');
  recordInput('content', file);
  try {
    return readTextFile(file).replaceAll(/\r\n?/g, '\n');
  } catch (error) {
    if (error instanceof TextError)
      throw new ProjectError(
        `${error.problem}; expected ${error.expected}`,
        error.fix,
        `${showPath(file)}:${error.line}`,
      );
    throw new ProjectError(toError(error).message, 'Save it as readable UTF-8.', showPath(file));
  }
}

/** Returns `file:line` for a value of a JSON or YAML file. */
export function locateValue(file: string, path: Path): string {
  try {
    return `${showPath(file)}:${new YamlSource(readText(file), file).locate(path).line}`;
  } catch {
    // JSON allows duplicate keys, but YAML does not.
    return showPath(file);
  }
}

/** Returns the nearest directory that has a `package.json`. */
export function findPackage(cwd: string): string | undefined {
  return listAncestors(cwd).find((folder) => getKind(join(folder, 'package.json')) === 'file');
}

export function checkFolder(path: string): string {
  if (getKind(path) === 'folder') return path;
  throw createNotFoundError(path, 'Correct the path.', 'directory');
}

export function createNotFoundError(path: string, fix: string, noun = 'file'): ProjectError {
  const error = new ProjectError(`${noun} not found: ${showPath(path)}`, fix);
  error.missingPath = path;
  return error;
}
