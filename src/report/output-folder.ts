// Chooses the folder for the files that commands write unasked. Later commands read them, so a
// read-only project gets a fixed substitute.

import { createHash } from 'node:crypto';
import { accessSync, constants, existsSync, lstatSync, mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { isNoFiles, realPath } from '../util/index.ts';

export const OUTPUT_FOLDER = '.splitbrain';

/** Returns a path in `.splitbrain`, or in its substitute if it is read-only and there is one. */
export function outputPath(...names: readonly string[]): string {
  return join(findSubstituteFolder() ?? OUTPUT_FOLDER, ...names);
}

export function findSubstituteFolder(): string | undefined {
  if (isNoFiles() || isWritable(existsSync(OUTPUT_FOLDER) ? OUTPUT_FOLDER : '.')) return undefined;
  const key = createHash('sha256').update(`${process.getuid?.()} ${process.cwd()}`);
  const name = `splitbrain-${key.digest('hex').slice(0, 12)}`;
  // A container with a read-only root file system can still write to /dev/shm.
  const folder = [tmpdir(), '/dev/shm'].map((parent) => join(parent, name)).find(claimFolder);
  return folder && join(realPath(folder), OUTPUT_FOLDER);
}

export function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** A saved run names code to load, so a folder that another user has made must not be used. */
function claimFolder(folder: string): boolean {
  if (!isWritable(dirname(folder))) return false;
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const stats = lstatSync(folder);
    return stats.isDirectory() && stats.uid === (process.getuid?.() ?? stats.uid);
  } catch {
    return false;
  }
}
