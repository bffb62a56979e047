// Implements `--no-files`. A command reads some of its own files again, such as the copy of a
// scenario that `--set` has changed, so those stay in memory under their usual paths.

import { nodePath } from '../text/paths.ts';

/** Workers and the compiler's process inherit it, and they write the caches. */
const VARIABLE = 'SPLITBRAIN_INTERNAL_NO_FILES';

const memoryFiles = new Map<string, string>();

/** Stops or resumes writing the files that no option names. */
export function setNoFiles(isSet: boolean): void {
  memoryFiles.clear();
  if (isSet) process.env[VARIABLE] = '1';
  else Reflect.deleteProperty(process.env, VARIABLE);
}

export function isNoFiles(): boolean {
  return process.env[VARIABLE] !== undefined;
}

export function addMemoryFiles(files: Iterable<readonly [path: string, text: string]>): void {
  for (const [path, text] of files) memoryFiles.set(nodePath().resolve(path), text);
}

export function listMemoryFiles(): [path: string, text: string][] {
  return [...memoryFiles];
}

export function readMemoryFile(path: string): string | undefined {
  return memoryFiles.size === 0 ? undefined : memoryFiles.get(nodePath().resolve(path));
}
