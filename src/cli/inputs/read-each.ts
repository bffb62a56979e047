import { exitForError } from '../io/exit-for-error.ts';

/** The files that were read, and an exit code for each file that could not be. */
export interface ReadFiles<T> {
  readonly read: readonly T[];
  readonly codes: readonly number[];
}

/** Reads every file. An invalid one is reported and skipped. */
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
