import { recoverLog, type Disk } from '../../sim/index.ts';

/** Recovers a log whose checkpoint is the list of its records, none of which may be an array. */
export function recoverRecords<Entry>(disk: Disk, file: string): readonly Entry[] {
  return recoverLog<Entry | Entry[], Entry[]>(disk, file, (records) => records.flat() as Entry[]);
}
