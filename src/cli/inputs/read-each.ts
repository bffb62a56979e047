import { exitForError } from '../io/exit-for-error.ts';

/** What could be read of several files, and the exit code of each that could not. */
export interface ReadFiles<T> {
  readonly read: readonly T[];
  readonly codes: readonly number[];
}

/** Reads them all: what is wrong in one is told, and the others do not wait for it. */
export function readEach<File, T>(
  files: readonly File[],
  readOne: (file: File) => T,
): ReadFiles<T> {
  const read: T[] = [];
  const codes: number[] = [];
  for (const file of files)
    try {
      read.push(readOne(file));
    } catch (error) {
      codes.push(exitForError(error));
    }
  return { read, codes };
}
