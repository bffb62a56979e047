import { randomBytes } from 'node:crypto';
import { renameSync, rmSync, writeFileSync } from 'node:fs';

/**
 * Returns a unique temporary path next to `path`. A process ID would not be unique, because threads
 * share one and containers reuse them.
 */
export function temporaryPath(path: string): string {
  return `${path}.${randomBytes(6).toString('hex')}.part`;
}

/**
 * Writes a file completely or not at all, even while other processes write the same file. @throws
 * an Error of node:fs
 */
export function writeAtomically(path: string, text: string): void {
  const temporary = temporaryPath(path);
  try {
    writeFileSync(temporary, text);
    renameSync(temporary, path);
  } catch (error) {
    removeTemporary(temporary);
    throw error;
  }
}

/** Never throws: the error that made the file useless is the one to report. */
export function removeTemporary(temporary: string): void {
  try {
    rmSync(temporary);
  } catch {
    // It was never created.
  }
}
