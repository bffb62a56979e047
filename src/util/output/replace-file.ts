// Written by hand, because libraries for atomic writes take no chunks and install signal handlers.

import { randomBytes } from 'node:crypto';
import { closeSync, fchmodSync, openSync, renameSync, rmSync, writeSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { makeFolder } from './make-folder.ts';

/** A process ID would not be unique, because threads share one and containers reuse them. */
export function createTemporaryName(): string {
  return `.splitbrain-${randomBytes(6).toString('hex')}.part`;
}

/**
 * Writes a file completely or not at all, even while other processes write the same file.
 * @throws an error from `node:fs`, or from `chunks`.
 */
export function replaceFile(path: string, chunks: Iterable<Uint8Array>, mode?: number): void {
  makeFolder(dirname(path));
  const temporary = join(dirname(path), createTemporaryName());
  const descriptor = openSync(temporary, 'wx', mode);
  try {
    try {
      // `open` applies the umask.
      if (mode !== undefined) trySetMode(descriptor, mode);
      for (const chunk of chunks) writeAll(descriptor, chunk);
    } finally {
      closeSync(descriptor);
    }
    renameSync(temporary, path);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}

function trySetMode(descriptor: number, mode: number): void {
  try {
    fchmodSync(descriptor, mode);
  } catch {
    // The file system has no modes.
  }
}

/** If the reader of a pipe has gone (`| head`), the rest is dropped. */
export function writeAll(descriptor: number, bytes: Uint8Array): void {
  for (let offset = 0; offset < bytes.length;)
    try {
      offset += writeSync(descriptor, bytes, offset);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EPIPE') return;
      if (code !== 'EAGAIN') throw error;
    }
}
