import { closeSync, openSync, renameSync, writeSync } from 'node:fs';

import { removeTemporary, temporaryPath } from '../../search/campaign/atomic-write.ts';
import { CommandError, EXIT } from './exit-codes.ts';
import { fileProblem } from './file-error.ts';

const MAX_BUFFERED = 1 << 16;

/** Writes a file atomically from chunks, and returns its size in bytes. */
export function writePieces(path: string, pieces: Iterable<string>): number {
  const temporary = temporaryPath(path);
  const file = opened(temporary, path);
  let sizeBytes = 0;
  let text = '';
  const flush = (): void => {
    const bytes = Buffer.from(text);
    for (let at = 0; at < bytes.length;) at += writeSync(file, bytes, at);
    sizeBytes += bytes.length;
    text = '';
  };
  try {
    for (const piece of pieces) {
      text += piece;
      if (text.length > MAX_BUFFERED) flush();
    }
    flush();
    closeSync(file);
    renameSync(temporary, path);
  } catch (error) {
    removeTemporary(temporary);
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    throw cannotWrite(path, error);
  }
  return sizeBytes;
}

function opened(temporary: string, path: string): number {
  try {
    return openSync(temporary, 'w');
  } catch (error) {
    throw cannotWrite(path, error);
  }
}

function cannotWrite(path: string, error: unknown): CommandError {
  return new CommandError(
    `cannot write ${path}: ${fileProblem(path, error)}. Choose another path with -o, or free some space.`,
    EXIT.usage,
  );
}
