import { mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

/**
 * Creates a folder and its parents.
 * @throws the file system's error for the first one that cannot be created.
 */
export function makeFolder(path: string): void {
  try {
    mkdirSync(path, { recursive: true });
  } catch (error) {
    // On a read-only file system, a recursive mkdir reports ENOENT. Repeat the failing step to get
    // the real error.
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') mkdirSync(findFirstMissing(path));
    throw error;
  }
}

function findFirstMissing(path: string): string {
  const parent = dirname(path);
  return parent === path || statSync(parent, { throwIfNoEntry: false }) !== undefined
    ? path
    : findFirstMissing(parent);
}

/** Returns false for a dangling or circular symbolic link. */
export function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}
