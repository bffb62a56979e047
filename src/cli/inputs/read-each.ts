import { exitForError } from '../io/exit-for-error.ts';

/** The files that were read, and an exit code for each file that could not be. */
export interface ReadFiles<File, T> {
  readonly read: readonly T[];
  readonly unread: readonly File[];
  readonly codes: readonly number[];
}

/** Reads every file. An invalid one is reported and skipped. */
export function readEach<File, T>(
  files: readonly File[],
  readOne: (file: File) => T,
): ReadFiles<File, T> {
  const read: T[] = [];
  const unread: File[] = [];
  const codes: number[] = [];
  for (const file of files)
    try {
      read.push(readOne(file));
    } catch (error) {
      unread.push(file);
      codes.push(exitForError(error));
    }
  return { read, unread, codes };
}
